//! The `hello` handshake: authenticates the client and sends the messages it missed.

use deskbell_domain::team::bearer_token::{TokenHash, VisitorToken};
use deskbell_live::{CloseCode, Connection, Disconnect, Event, Frame, MessageCursor};
use deskbell_store::model::widget_state::LiveView;
use tokio::net::TcpStream;

use super::frame_encoder::state_frame;
use super::frames::{ClientFrame, ServerFrame};
use super::session::{Session, SessionContext, problem_frame};
use crate::background::business_hours::BusinessHours;
use crate::endpoints::list_messages::removed_up_to;
use crate::problems::run_query;

/// A connection that ended before the handshake completed.
pub(super) type HandshakeFailure = (Connection<TcpStream>, Disconnect);

struct Hello {
    token_hash: TokenHash,
    after_seq: i64,
    epoch: Option<String>,
}

impl Hello {
    fn parse(text: &str) -> Result<Self, HelloError> {
        let frame = serde_json::from_str(text).map_err(|error| HelloError::Invalid(error.to_string()))?;
        let ClientFrame::Hello { token, after_seq, epoch } = frame else {
            return Err(HelloError::Invalid("the first frame must be hello".to_owned()));
        };
        if after_seq < 0 {
            return Err(HelloError::Invalid("after_seq must be 0 or more".to_owned()));
        }

        let token = VisitorToken::parse(&token).map_err(|_| HelloError::Unauthorized)?;
        Ok(Self { token_hash: token.hash(), after_seq, epoch })
    }
}

enum HelloError {
    Invalid(String),
    Unauthorized,
}

/// Waits for `hello`, then sends `welcome` and the backlog. New events queue in the mailbox meanwhile.
#[expect(clippy::result_large_err, reason = "the caller needs the connection back to close it")]
pub(super) async fn perform_handshake(
    context: SessionContext,
    mut connection: Connection<TcpStream>,
) -> Result<Box<Session>, HandshakeFailure> {
    let hello = match connection.next().await {
        Event::Text(text) => Hello::parse(&text),
        Event::Disconnect(end) => return Err((connection, end)),
        Event::Frames(_) => unreachable!("connections receive no updates before subscribing"),
    };
    let hello = match hello {
        Ok(hello) => hello,
        Err(HelloError::Invalid(detail)) => {
            let error =
                ServerFrame::Error { code: "invalid_frame", client_message_id: None, detail: &detail };
            connection.send(Frame::json(&error));
            return Err((connection, Disconnect::Close(CloseCode::POLICY)));
        }
        Err(HelloError::Unauthorized) => {
            return Err((connection, Disconnect::Close(CloseCode::UNAUTHORIZED)));
        }
    };
    connection.guard().mark_greeted();

    // Subscribe before reading, so anything committed after the read reaches the mailbox.
    let subscription =
        context.state.live.rooms.subscribe(context.conversation_id, connection.guard().mailbox());
    let view =
        context.state.store.live_view(context.conversation_id, hello.token_hash, context.state.clock.now());
    let view = match run_query(view).await {
        Ok(Some(view)) => view,
        Ok(None) => return Err((connection, Disconnect::Close(CloseCode::UNAUTHORIZED))),
        Err(problem) => {
            connection.send(problem_frame(None, &problem));
            return Err((connection, Disconnect::Close(CloseCode::TRY_LATER)));
        }
    };
    let removed = match removed_up_to(&context.state, context.conversation_id, hello.after_seq).await {
        Ok(removed) => removed,
        Err(problem) => {
            connection.send(problem_frame(None, &problem));
            return Err((connection, Disconnect::Close(CloseCode::TRY_LATER)));
        }
    };
    let is_revocable = view.is_opened_by_link;

    let (view, state) = subscription.settle(view);
    let hours = BusinessHours::new(context.state.settings.clone(), context.state.clock.clone());
    let sent_seq = send_welcome(&context, &mut connection, &hello, &view);
    connection.send(state_frame(&state, &hours));
    for seq in removed.into_iter().filter(|seq| *seq <= sent_seq) {
        connection.send(Frame::json(&ServerFrame::Removed { seq }));
    }

    let token_hash = hello.token_hash;
    let mut cursor = MessageCursor::new(subscription, sent_seq);
    cursor.proven_after = view.proven_after;
    let mut session =
        Box::new(Session { context, connection, token_hash, is_revocable, typed_at: None, cursor });
    match session.send_up_to(view.last_seq).await {
        Ok(()) => Ok(session),
        Err(end) => Err((session.connection, end)),
    }
}

/// Sends `welcome` and returns the sequence number to resume after.
fn send_welcome(
    visit: &SessionContext,
    connection: &mut Connection<TcpStream>,
    hello: &Hello,
    view: &LiveView,
) -> i64 {
    let epoch = visit.state.live.rooms.epoch();
    connection.send(Frame::json(&ServerFrame::Welcome {
        last_seq: view.last_seq,
        epoch: &epoch,
        seen_by_agent: view.seen_by_agent,
        seen_by_visitor: view.seen_by_visitor,
    }));
    let is_same_epoch = hello.epoch.as_deref().is_none_or(|client_epoch| *client_epoch == *epoch);
    // A client that is ahead of the database has messages from before a restore, and starts over.
    if is_same_epoch && hello.after_seq <= view.last_seq { hello.after_seq } else { 0 }
}

//! A widget's connection, from `hello` to close.

use std::collections::VecDeque;
use std::time::Duration;

use actix_web::web::Data;
use bytes::Bytes;
use deskbell_domain::conversations::Author;
use deskbell_domain::team::bearer_token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_http::{NetworkKey, Problem, RequestTrace};
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{
    CloseCode, Connection, Disconnect, Event, Frame, Interrupted, MessageCursor, QueuedFrame, hint,
    reject_connection,
};
use tokio::net::TcpStream;
use tokio::time::Instant;

use super::frames::{ClientFrame, ServerFrame};
use super::handshake::perform_handshake;
use crate::intake::store_message::{Draft, Sender, StoredMessage, send};
use crate::problems::{run_query, store_problem};
use crate::state::AppState;

/// Minimum interval between forwarded typing indicators.
const TYPING_INTERVAL: Duration = Duration::from_secs(3);

pub(crate) struct SessionContext {
    pub(crate) state: Data<AppState>,
    pub(crate) conversation_id: ConversationId,
    pub(crate) network: NetworkKey,
    pub(crate) trace: RequestTrace,
    pub(crate) can_roll_over: bool,
}

/// A connection that has completed `hello`.
pub(super) struct Session {
    pub(super) context: SessionContext,
    pub(super) connection: Connection<TcpStream>,
    pub(super) token_hash: TokenHash,

    /// Whether the token came from a link.
    pub(super) is_revocable: bool,
    pub(super) typed_at: Option<Instant>,
    /// Holds the room subscription.
    pub(super) cursor: MessageCursor,
}

pub(crate) async fn serve_connection(context: SessionContext, stream: TcpStream, received: Bytes) {
    let guard = context.state.live.registry.register(context.network);
    match guard {
        Ok(guard) => {
            let connection = Connection::new(stream, &received, guard);
            // Boxed so that idle connections do not keep the memory of this future.
            let (connection, end) = match Box::pin(perform_handshake(context, connection)).await {
                Ok(session) => session.serve().await,
                Err(failure) => failure,
            };
            if let Disconnect::Close(code) = end {
                Box::pin(connection.close(code)).await;
            }
        }
        Err(code) => Box::pin(reject_connection(stream, code)).await,
    }
}

impl Session {
    async fn serve(mut self: Box<Self>) -> (Connection<TcpStream>, Disconnect) {
        self.record_visit();
        let end = loop {
            let result = match self.connection.next().await {
                Event::Frames(updates) => Box::pin(self.deliver(updates)).await,
                Event::Text(text) => Box::pin(self.handle_text(&text)).await,
                Event::Disconnect(end) => Err(end),
            };
            if let Err(end) = result {
                break end;
            }
        };
        self.record_visit();
        let Self { connection, cursor, .. } = *self;
        drop(cursor);
        (connection, end)
    }

    fn record_visit(&self) {
        self.context.state.record_visit(self.context.conversation_id);
    }

    /// Rechecks link tokens, which expire with their links, and are revoked when a mistyped number is corrected.
    async fn check_token(&mut self) -> Result<(), Disconnect> {
        if !self.is_revocable {
            return Ok(());
        }

        let SessionContext { state, conversation_id, .. } = &self.context;
        match run_query(state.store.live_view(*conversation_id, self.token_hash, state.clock.now())).await {
            Ok(Some(view)) => {
                self.cursor.proven_after = view.proven_after;
                Ok(())
            }
            Ok(None) => Err(Disconnect::Close(CloseCode::UNAUTHORIZED)),
            Err(problem) => {
                self.send_problem(None, &problem);
                Err(Disconnect::Close(CloseCode::TRY_LATER))
            }
        }
    }

    async fn deliver(&mut self, updates: VecDeque<QueuedFrame>) -> Result<(), Disconnect> {
        self.check_token().await?;

        for update in updates {
            let store = &self.context.state.store;
            let result = self.cursor.deliver(update, &mut self.connection, store).await;
            self.handle_send_result(result)?;
        }
        Ok(())
    }

    pub(super) async fn send_up_to(&mut self, seq: i64) -> Result<(), Disconnect> {
        let store = &self.context.state.store;
        let result = self.cursor.send_up_to(seq, &mut self.connection, store).await;
        self.handle_send_result(result)
    }

    fn handle_send_result(&mut self, result: Result<(), Interrupted>) -> Result<(), Disconnect> {
        match result {
            Ok(()) => Ok(()),
            Err(Interrupted::Disconnect(end)) => Err(end),
            Err(Interrupted::Store(error)) => {
                self.send_problem(None, &store_problem(error));
                Err(Disconnect::Close(CloseCode::TRY_LATER))
            }
        }
    }

    async fn handle_text(&mut self, text: &str) -> Result<(), Disconnect> {
        self.check_token().await?;

        match serde_json::from_str(text) {
            Ok(ClientFrame::Send { client_message_id, body, files, urgent, not_urgent }) => {
                self.store_message(Draft { client_message_id, body: &body, files, urgent, not_urgent }).await;
            }
            Ok(ClientFrame::Typing {}) => self.forward_typing(),
            Ok(ClientFrame::Seen { seq }) => self.record_seen(seq).await,
            Ok(ClientFrame::Hello { .. }) => {
                self.send_error("unexpected_frame", "hello is only allowed as the first frame");
            }
            Err(error) => self.send_error("invalid_frame", &error.to_string()),
        }
        Ok(())
    }

    async fn store_message(&mut self, draft: Draft<'_>) {
        let client_message_id = draft.client_message_id;
        let sender = Sender {
            conversation_id: self.context.conversation_id,
            token_hash: self.token_hash,
            network: self.context.network,
            trace: self.context.trace,
            can_roll_over: self.context.can_roll_over,
        };

        match send(&self.context.state, sender, draft).await {
            Ok(StoredMessage { message, .. }) => self.connection.send(Frame::json(&ServerFrame::Ack {
                client_message_id,
                id: message.id,
                seq: message.seq,
                created_at: message.created_at,
            })),
            Err(problem) => self.send_problem(Some(client_message_id), &problem),
        }
    }

    fn forward_typing(&mut self) {
        let now = Instant::now();
        if self.typed_at.is_none_or(|before| now - before >= TYPING_INTERVAL) {
            self.typed_at = Some(now);
            let typing = ConversationActivity::Typing { author: Author::Visitor, agent: None };
            hint::publish_activity(&self.context.state.bus, self.context.conversation_id, typing);
        }
    }

    async fn record_seen(&mut self, seq: i64) {
        let SessionContext { state, conversation_id, .. } = &self.context;
        if !state.live.rooms.is_new_read_receipt(*conversation_id, Author::Visitor, seq) {
            return;
        }

        match run_query(state.store.mark_seen_by_visitor(*conversation_id, seq, self.cursor.proven_after))
            .await
        {
            Ok(None) => {}
            // The hint also reaches this process, which updates the customer's other tabs.
            Ok(Some(seq)) => {
                hint::publish_activity(
                    &state.bus,
                    *conversation_id,
                    ConversationActivity::Seen { author: Author::Visitor, seq },
                );
            }
            Err(problem) => self.send_problem(None, &problem),
        }
    }

    fn send_error(&mut self, code: &str, detail: &str) {
        self.connection.send(Frame::json(&ServerFrame::Error { code, client_message_id: None, detail }));
    }

    fn send_problem(&mut self, client_message_id: Option<ClientMessageId>, problem: &Problem) {
        self.connection.send(problem_frame(client_message_id, problem));
    }
}

/// Omits the problem's internal cause.
pub(super) fn problem_frame(client_message_id: Option<ClientMessageId>, problem: &Problem) -> Frame {
    Frame::json(&ServerFrame::Error { code: problem.code(), client_message_id, detail: problem.detail() })
}

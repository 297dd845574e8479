//! One panel's WebSocket connection.

mod subscriptions;

use std::collections::{HashMap, VecDeque};

use actix_web::web::Data;
use bytes::Bytes;
use deskbell_domain::ConversationId;
use deskbell_http::{NetworkKey, Problem};
use deskbell_live::{CloseCode, Connection, Disconnect, Event, Frame, QueuedFrame, hint, reject_connection};
use subscriptions::FollowedConversation;
use tokio::net::TcpStream;

use crate::live::connected_panels::PanelGuard;
use crate::live::frame_encoder::error_frame;
use crate::live::frames::{ClientFrame, ServerFrame};
use crate::principal::CurrentUser;
use crate::state::AppState;
use crate::view::user::Person;

/// Captured during the WebSocket handshake.
pub(crate) struct SessionContext {
    pub(crate) state: Data<AppState>,
    pub(crate) user: CurrentUser,
    pub(crate) network: NetworkKey,
}

struct Session {
    context: SessionContext,
    connection: Connection<TcpStream>,
    followed: HashMap<ConversationId, FollowedConversation>,
    panel: PanelGuard,
}

pub(crate) async fn serve_connection(context: SessionContext, stream: TcpStream, received: Bytes) {
    let guard = match context.state.live.registry.register(context.network) {
        Ok(guard) => guard,
        Err(code) => return reject_connection(stream, code).await,
    };

    let mut connection = Connection::new(stream, &received, guard);
    let end = match await_hello(&mut connection).await {
        Ok(()) => {
            let mut session = Session::open(context, connection).await;
            let end = session.serve().await;
            connection = session.connection;
            end
        }
        Err(end) => end,
    };

    if let Disconnect::Close(code) = end {
        connection.close(code).await;
    }
}

async fn await_hello(connection: &mut Connection<TcpStream>) -> Result<(), Disconnect> {
    match connection.next().await {
        Event::Text(text) => match serde_json::from_str(&text) {
            Ok(ClientFrame::Hello {}) => {
                connection.guard().mark_greeted();
                Ok(())
            }
            _ => Err(Disconnect::Close(CloseCode::POLICY)),
        },
        Event::Disconnect(end) => Err(end),
        Event::Frames(_) => unreachable!("panels receive no updates before registering"),
    }
}

impl Session {
    async fn open(context: SessionContext, mut connection: Connection<TcpStream>) -> Self {
        let live = &context.state.live;
        let me = Person { id: context.user.id, name: context.user.name.clone() };
        if !live.name_cache.names().has_user(me.id) {
            // New user: reload the name cache so teammates see their name.
            if let Err(error) = live.name_cache.refresh().await {
                tracing::warn!(name: "retry", error = %error, "failed to load names; retrying");
            }
            hint::publish_team_changed(&context.state.bus);
        }
        connection.send(Frame::json(&ServerFrame::Welcome { me: &me, epoch: &live.rooms.epoch() }));
        let panel = live.panels.open(connection.guard().mailbox(), &context.user);
        Self { context, connection, followed: HashMap::new(), panel }
    }

    async fn serve(&mut self) -> Disconnect {
        loop {
            let result = match self.connection.next().await {
                Event::Frames(updates) => self.deliver(updates).await,
                Event::Text(text) => self.handle_text(&text).await,
                Event::Disconnect(end) => Err(end),
            };
            if let Err(end) = result {
                return end;
            }
        }
    }

    async fn deliver(&mut self, updates: VecDeque<QueuedFrame>) -> Result<(), Disconnect> {
        for update in updates {
            match update.room {
                None => self.connection.send(update.frame),
                Some(id) => self.deliver_from(id, update).await?,
            }
        }
        Ok(())
    }

    async fn handle_text(&mut self, text: &str) -> Result<(), Disconnect> {
        match serde_json::from_str(text) {
            Ok(ClientFrame::Follow { conversation_id, after_seq }) => {
                return self.follow(conversation_id, after_seq).await;
            }
            Ok(ClientFrame::Unfollow { conversation_id }) => {
                self.followed.remove(&conversation_id);
            }
            Ok(ClientFrame::Typing { conversation_id }) => self.forward_typing(conversation_id),
            Ok(ClientFrame::Seen { conversation_id, seq }) => self.record_seen(conversation_id, seq).await,
            Ok(ClientFrame::Looking { conversation_id }) => self.panel.set_viewing(conversation_id),
            Ok(ClientFrame::Hello {}) => {
                self.send_error("unexpected_frame", "hello is only allowed as the first frame", None);
            }
            Err(error) => self.send_error("invalid_frame", &error.to_string(), None),
        }

        Ok(())
    }

    fn send_error(&mut self, code: &str, detail: &str, conversation_id: Option<ConversationId>) {
        self.connection.send(error_frame(code, detail, conversation_id));
    }

    fn send_problem(&mut self, problem: &Problem, conversation_id: ConversationId) {
        self.send_error(problem.code(), problem.detail(), Some(conversation_id));
    }
}

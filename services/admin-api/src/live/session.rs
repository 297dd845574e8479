//! One panel's WebSocket connection.

mod following;

use std::collections::{HashMap, VecDeque};

use actix_web::web::Data;
use bytes::Bytes;
use deskbell_domain::ConversationId;
use deskbell_http::{NetworkKey, Problem};
use deskbell_live::{CloseCode, Connection, End, Event, Frame, Mail, hint, reject_connection};
use tokio::net::TcpStream;

use super::encoder::error_frame;
use super::frames::{ClientFrame, ServerFrame};
use super::panels::PanelGuard;
use crate::access::CurrentUser;
use crate::problems::store_problem;
use crate::state::AppState;
use crate::view::user::Person;
use following::Followed;

/// Captured during the WebSocket handshake.
pub(crate) struct Visit {
    pub(crate) state: Data<AppState>,
    pub(crate) user: CurrentUser,
    pub(crate) network: NetworkKey,
}

struct Session {
    visit: Visit,
    connection: Connection<TcpStream>,
    followed: HashMap<ConversationId, Followed>,
    entry: PanelGuard,
}

pub(crate) async fn visit(visit: Visit, stream: TcpStream, received: Bytes) {
    let guard = match visit.state.live.registry.register(visit.network) {
        Ok(guard) => guard,
        Err(code) => return reject_connection(stream, code).await,
    };
    let mut connection = Connection::new(stream, &received, guard);
    let end = match greeting(&mut connection).await {
        Ok(()) => {
            let mut session = Session::open(visit, connection).await;
            let end = session.serve().await;
            connection = session.connection;
            end
        }
        Err(end) => end,
    };
    if let End::Close(code) = end {
        connection.close(code).await;
    }
}

async fn greeting(connection: &mut Connection<TcpStream>) -> Result<(), End> {
    match connection.next().await {
        Event::Text(text) => match serde_json::from_str(&text) {
            Ok(ClientFrame::Hello {}) => {
                connection.guard().greet();
                Ok(())
            }
            _ => Err(End::Close(CloseCode::POLICY)),
        },
        Event::End(end) => Err(end),
        Event::Mail(_) => unreachable!("panels receive no updates before registering"),
    }
}

impl Session {
    async fn open(visit: Visit, mut connection: Connection<TcpStream>) -> Self {
        let live = &visit.state.live;
        let me = Person { id: visit.user.id, name: visit.user.name.clone() };
        if !live.people.names().knows(me.id) {
            // New user: reload the name cache so teammates see their name.
            if let Err(error) = live.people.refresh().await {
                tracing::warn!(name: "retry", error = %error, "failed to load names; retrying");
            }
            hint::publish_people_changed(&visit.state.bus);
        }
        connection.send(Frame::json(&ServerFrame::Welcome { me: &me, epoch: &live.rooms.epoch() }));
        let entry = live.panels.open(connection.guard().mailbox(), &visit.user);
        Self { visit, connection, followed: HashMap::new(), entry }
    }

    async fn serve(&mut self) -> End {
        loop {
            let done = match self.connection.next().await {
                Event::Mail(mail) => self.deliver(mail).await,
                Event::Text(text) => self.handle_text(&text).await,
                Event::End(end) => Err(end),
            };
            if let Err(end) = done {
                return end;
            }
        }
    }

    async fn deliver(&mut self, mail: VecDeque<Mail>) -> Result<(), End> {
        for mail in mail {
            match mail.room {
                None => self.connection.send(mail.frame),
                Some(id) => self.deliver_from(id, mail).await?,
            }
        }
        Ok(())
    }

    async fn handle_text(&mut self, text: &str) -> Result<(), End> {
        match serde_json::from_str(text) {
            Ok(ClientFrame::Follow { conversation_id, after_seq }) => {
                return self.follow(conversation_id, after_seq).await;
            }
            Ok(ClientFrame::Unfollow { conversation_id }) => {
                self.followed.remove(&conversation_id);
            }
            Ok(ClientFrame::Typing { conversation_id }) => self.pass_on_typing(conversation_id),
            Ok(ClientFrame::Seen { conversation_id, seq }) => self.note_seen(conversation_id, seq).await,
            Ok(ClientFrame::Looking { conversation_id }) => self.entry.look_at(conversation_id),
            Ok(ClientFrame::Hello {}) => {
                self.refuse("unexpected_frame", "hello is only allowed as the first frame", None);
            }
            Err(error) => self.refuse("invalid_frame", &error.to_string(), None),
        }
        Ok(())
    }

    fn refuse(&mut self, code: &str, detail: &str, conversation_id: Option<ConversationId>) {
        self.connection.send(error_frame(code, detail, conversation_id));
    }

    fn report(&mut self, problem: &Problem, conversation_id: ConversationId) {
        self.refuse(problem.code(), problem.detail(), Some(conversation_id));
    }
}

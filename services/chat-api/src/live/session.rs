//! A widget's connection, from `hello` to close.

use std::collections::VecDeque;
use std::time::Duration;

use actix_web::web::Data;
use bytes::Bytes;
use deskbell_domain::conversations::Author;
use deskbell_domain::people::token::TokenHash;
use deskbell_domain::{ClientMessageId, ConversationId};
use deskbell_http::{NetworkKey, Problem, RequestTrace};
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{
    CloseCode, Connection, End, Event, Frame, Interrupted, Mail, Transcript, hint, reject_connection,
};
use tokio::net::TcpStream;
use tokio::time::Instant;

use super::frames::{ClientFrame, ServerFrame};
use super::hello::greeted;
use crate::problems::{read, unreadable};
use crate::state::AppState;
use crate::store_message::{Draft, Sender, Stored, send};

/// Minimum interval between forwarded typing indicators.
const TYPING_GAP: Duration = Duration::from_secs(3);

pub(crate) struct Visit {
    pub(crate) state: Data<AppState>,
    pub(crate) conversation_id: ConversationId,
    pub(crate) network: NetworkKey,
    pub(crate) trace: RequestTrace,
}

/// A connection that has completed `hello`.
pub(super) struct Session {
    pub(super) visit: Visit,
    pub(super) connection: Connection<TcpStream>,
    pub(super) token_hash: TokenHash,

    /// Whether the token came from a link.
    pub(super) is_revocable: bool,
    pub(super) typed_at: Option<Instant>,
    /// Holds the room subscription.
    pub(super) transcript: Transcript,
}

pub(crate) async fn visit(visit: Visit, stream: TcpStream, received: Bytes) {
    let guard = visit.state.live.registry.register(visit.network);
    match guard {
        Ok(guard) => {
            let connection = Connection::new(stream, &received, guard);
            // Boxed so that idle connections do not keep the memory of this future.
            let (connection, end) = match Box::pin(greeted(visit, connection)).await {
                Ok(session) => session.serve().await,
                Err(ended) => ended,
            };
            if let End::Close(code) = end {
                Box::pin(connection.close(code)).await;
            }
        }
        Err(code) => Box::pin(reject_connection(stream, code)).await,
    }
}

impl Session {
    async fn serve(mut self: Box<Self>) -> (Connection<TcpStream>, End) {
        self.note_visit();
        let end = loop {
            let done = match self.connection.next().await {
                Event::Mail(mail) => Box::pin(self.deliver(mail)).await,
                Event::Text(text) => Box::pin(self.handle_text(&text)).await,
                Event::End(end) => Err(end),
            };
            if let Err(end) = done {
                break end;
            }
        };
        self.note_visit();
        let Self { connection, transcript, .. } = *self;
        drop(transcript);
        (connection, end)
    }

    fn note_visit(&self) {
        self.visit.state.note_visit(self.visit.conversation_id);
    }

    /// Rechecks link tokens: a link sent to a mistyped number is revoked when the number is corrected.
    async fn check_token(&mut self) -> Result<(), End> {
        if !self.is_revocable {
            return Ok(());
        }
        match read(self.visit.state.store.live_view(self.visit.conversation_id, self.token_hash)).await {
            Ok(Some(view)) => {
                self.transcript.proven_after = view.proven_after;
                Ok(())
            }
            Ok(None) => Err(End::Close(CloseCode::UNAUTHORIZED)),
            Err(problem) => {
                self.report(None, &problem);
                Err(End::Close(CloseCode::TRY_LATER))
            }
        }
    }

    async fn deliver(&mut self, mail: VecDeque<Mail>) -> Result<(), End> {
        self.check_token().await?;

        for mail in mail {
            let store = &self.visit.state.store;
            let sent = self.transcript.deliver(mail, &mut self.connection, store).await;
            self.sent(sent)?;
        }
        Ok(())
    }

    pub(super) async fn send_up_to(&mut self, seq: i64) -> Result<(), End> {
        let store = &self.visit.state.store;
        let sent = self.transcript.send_up_to(seq, &mut self.connection, store).await;
        self.sent(sent)
    }

    fn sent(&mut self, sent: Result<(), Interrupted>) -> Result<(), End> {
        match sent {
            Ok(()) => Ok(()),
            Err(Interrupted::End(end)) => Err(end),
            Err(Interrupted::Store(error)) => {
                self.report(None, &unreadable(error));
                Err(End::Close(CloseCode::TRY_LATER))
            }
        }
    }

    async fn handle_text(&mut self, text: &str) -> Result<(), End> {
        self.check_token().await?;

        match serde_json::from_str(text) {
            Ok(ClientFrame::Send { client_message_id, body, files, urgent }) => {
                self.store(Draft { client_message_id, body: &body, files, urgent }).await;
            }
            Ok(ClientFrame::Typing {}) => self.pass_on_typing(),
            Ok(ClientFrame::Seen { seq }) => self.note_seen(seq).await,
            Ok(ClientFrame::Hello { .. }) => {
                self.refuse("unexpected_frame", "hello is only allowed as the first frame");
            }
            Err(error) => self.refuse("invalid_frame", &error.to_string()),
        }
        Ok(())
    }

    async fn store(&mut self, draft: Draft<'_>) {
        let client_message_id = draft.client_message_id;
        let sender = Sender {
            conversation_id: self.visit.conversation_id,
            token_hash: self.token_hash,
            network: self.visit.network,
            trace: self.visit.trace,
        };
        match send(&self.visit.state, sender, draft).await {
            Ok(Stored { message, .. }) => self.connection.send(Frame::json(&ServerFrame::Ack {
                client_message_id,
                id: message.id,
                seq: message.seq,
                created_at: message.created_at,
            })),
            Err(problem) => self.report(Some(client_message_id), &problem),
        }
    }

    fn pass_on_typing(&mut self) {
        let now = Instant::now();
        if self.typed_at.is_none_or(|before| now - before >= TYPING_GAP) {
            self.typed_at = Some(now);
            let typing = ConversationActivity::Typing { author: Author::Visitor, agent: None };
            hint::publish_activity(&self.visit.state.bus, self.visit.conversation_id, typing);
        }
    }

    async fn note_seen(&mut self, seq: i64) {
        let Visit { state, conversation_id, .. } = &self.visit;
        if !state.live.rooms.is_new_seen(*conversation_id, Author::Visitor, seq) {
            return;
        }
        match read(state.store.mark_seen_by_visitor(*conversation_id, seq, self.transcript.proven_after))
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
            Err(problem) => self.report(None, &problem),
        }
    }

    fn refuse(&mut self, code: &str, detail: &str) {
        self.connection.send(Frame::json(&ServerFrame::Error { code, client_message_id: None, detail }));
    }

    fn report(&mut self, client_message_id: Option<ClientMessageId>, problem: &Problem) {
        self.connection.send(problem_frame(client_message_id, problem));
    }
}

/// Omits the problem's internal cause.
pub(super) fn problem_frame(client_message_id: Option<ClientMessageId>, problem: &Problem) -> Frame {
    Frame::json(&ServerFrame::Error { code: problem.code(), client_message_id, detail: problem.detail() })
}

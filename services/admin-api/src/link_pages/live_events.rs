//! `GET /r/chat/{id}/live`: the WebSocket of a chat that was opened by the link in an SMS.
//!
//! The page uses frames only as a signal to reload, or to show that the customer is typing. Any text frame from
//! the page means that the recipient is typing.

use std::time::Duration;

use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use bytes::Bytes;
use deskbell_bus::Hint;
use deskbell_domain::ConversationId;
use deskbell_domain::conversations::Author;
use deskbell_http::{ClientIp, NetworkKey, Problem};
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{CloseCode, Connection, Disconnect, Event, Frame, QueuedFrame, hint, reject_connection};
use serde_json::json;
use tokio::net::TcpStream;
use tokio::sync::broadcast;
use tokio::sync::broadcast::error::RecvError;
use tokio::time::Instant;

use crate::access::{find_link_holder, require_same_origin};
use crate::principal::LinkHolder;
use crate::state::AppState;

/// Minimum time between typing hints.
const TYPING_INTERVAL: Duration = Duration::from_secs(3);

struct PageConnection {
    state: Data<AppState>,
    holder: LinkHolder,
    network: NetworkKey,
}

pub(crate) async fn handle(
    state: Data<AppState>,
    holder: LinkHolder,
    client: ClientIp,
    request: HttpRequest,
) -> Result<HttpResponse, Problem> {
    deskbell_live::verify(&request)?;
    require_same_origin(&request, &state.site)?;
    let page = PageConnection { state, holder, network: client.network() };
    deskbell_live::accept(&request, move |stream, received| page.serve(stream, received))
}

impl PageConnection {
    async fn serve(self, stream: TcpStream, received: Bytes) {
        let live = &self.state.live;
        let guard = match live.registry.register(self.network) {
            Ok(guard) => guard,
            Err(code) => return reject_connection(stream, code).await,
        };
        guard.mark_greeted();
        let mut connection = Connection::new(stream, &received, guard);
        if let Disconnect::Close(code) = self.follow(&mut connection).await {
            connection.close(code).await;
        }
    }

    async fn follow(&self, connection: &mut Connection<TcpStream>) -> Disconnect {
        let id = self.holder.conversation_id;
        let mut hints = self.state.bus.hints();
        let subscription = self.state.live.rooms.subscribe(id, connection.guard().mailbox());
        match self.state.store.live_views(&[id]).await {
            Ok(mut views) => match views.pop() {
                Some(view) => drop(subscription.settle(view)),
                None => return Disconnect::Close(CloseCode::UNAUTHORIZED),
            },
            Err(_) => return Disconnect::Close(CloseCode::TRY_LATER),
        }

        let mut typed_at: Option<Instant> = None;
        loop {
            let event = tokio::select! {
                event = connection.next() => event,
                () = chat_changed(&mut hints, id) => {
                    let frame = Frame::json(&json!({ "type": "changed" }));
                    connection.guard().mailbox().post(QueuedFrame { room: Some(id), seq: 0, frame });
                    continue;
                }
            };

            match event {
                Event::Frames(frames) => {
                    // The link may have been revoked since the page connected.
                    match self.has_access().await {
                        Ok(true) => frames.into_iter().for_each(|queued| connection.send(queued.frame)),
                        Ok(false) => return Disconnect::Close(CloseCode::UNAUTHORIZED),
                        Err(_) => return Disconnect::Close(CloseCode::TRY_LATER),
                    }
                }
                Event::Text(_) if typed_at.is_none_or(|before| before.elapsed() >= TYPING_INTERVAL) => {
                    typed_at = Some(Instant::now());
                    let typing = ConversationActivity::Typing { author: Author::Agent, agent: None };
                    hint::publish_activity(&self.state.bus, id, typing);
                }
                Event::Text(_) => {}
                Event::Disconnect(end) => return end,
            }
        }
    }

    async fn has_access(&self) -> Result<bool, Problem> {
        let LinkHolder { browser, conversation_id, .. } = self.holder;
        Ok(find_link_holder(&self.state, browser, conversation_id).await? == Some(self.holder))
    }
}

/// Waits for a change that the chat's room doesn't report, such as a claim.
async fn chat_changed(hints: &mut broadcast::Receiver<Hint>, id: ConversationId) {
    loop {
        let received = match hints.recv().await {
            Ok(received) => received,
            Err(RecvError::Lagged(_)) => return,
            Err(RecvError::Closed) => std::future::pending().await,
        };

        let Some(about) = hint::parse_conversation(&received) else { continue };
        let is_change = matches!(about.what, ConversationActivity::Changed | ConversationActivity::Noted);
        if about.conversation_id == id && is_change {
            return;
        }
    }
}

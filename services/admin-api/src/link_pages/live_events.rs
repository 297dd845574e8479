//! `GET /r/chat/{id}/live`: the WebSocket of a chat that was opened by the link in an SMS.
//!
//! The page uses frames only as a signal to reload, or to show that the customer is typing. Any text frame from
//! the page means that the recipient is typing.

use std::time::Duration;

use actix_web::web::Data;
use actix_web::{HttpRequest, HttpResponse};
use bytes::Bytes;
use deskbell_domain::conversations::Author;
use deskbell_http::{ClientIp, NetworkKey, Problem};
use deskbell_live::hint::ConversationActivity;
use deskbell_live::{CloseCode, Connection, Disconnect, Event, hint, reject_connection};
use tokio::net::TcpStream;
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
            match connection.next().await {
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

use std::cell::RefCell;
use std::net::SocketAddr;
use std::rc::Rc;

use anyhow::{Result, ensure};
use tokio::task::spawn_local;

use crate::http_client::Connection;
use crate::stack::Stack;

const CONNECTIONS: usize = 32;

#[derive(Debug, Clone)]
pub struct Chat {
    pub id: String,
    /// Empty if the stack doesn't use visitor tokens.
    pub token: String,
}

/// Starts `count` conversations, each with a first message.
pub async fn start_many(stack: &Stack, server: SocketAddr, count: u64) -> Result<Vec<Chat>> {
    let request = stack.request(server);
    let pending: Vec<(u64, String)> = (0..count).map(|number| (number, request(number))).collect();
    let pending = Rc::new(RefCell::new(pending));

    let workers: Vec<_> = (0..CONNECTIONS)
        .map(|_| {
            let pending = Rc::clone(&pending);
            spawn_local(async move {
                let mut connection = Connection::open(server).await?;
                let mut responses = Vec::new();
                loop {
                    let next = pending.borrow_mut().pop();
                    let Some((number, request)) = next else { return anyhow::Ok(responses) };
                    let response = connection.exchange(request.as_bytes()).await?;
                    ensure!(response.status == 201, "starting a chat returned {}", response.head);
                    responses.push((number, response.body.to_vec()));
                }
            })
        })
        .collect();

    let mut chats = Vec::new();
    for worker in workers {
        for (number, response) in worker.await?? {
            chats.push(stack.parse_chat(number, &response)?);
        }
    }
    Ok(chats)
}

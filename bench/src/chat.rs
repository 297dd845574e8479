use std::cell::RefCell;
use std::net::SocketAddr;
use std::rc::Rc;

use anyhow::{Result, ensure};
use tokio::task::spawn_local;

use crate::http::Connection;
use crate::stack::Stack;

const CONNECTIONS: usize = 32;

#[derive(Debug, Clone)]
pub struct Chat {
    pub id: String,
    /// Empty if the stack doesn't use visitor tokens.
    pub token: String,
}

/// Starts `count` conversations, each with a first message.
pub async fn begin(stack: &Stack, server: SocketAddr, count: u64) -> Result<Vec<Chat>> {
    let waiting: Vec<(u64, String)> =
        (0..count).map(|number| (number, stack.beginning(server, number))).collect();
    let waiting = Rc::new(RefCell::new(waiting));
    let asking: Vec<_> = (0..CONNECTIONS)
        .map(|_| {
            let waiting = Rc::clone(&waiting);
            spawn_local(async move {
                let mut connection = Connection::open(server).await?;
                let mut answers = Vec::new();
                loop {
                    let next = waiting.borrow_mut().pop();
                    let Some((number, request)) = next else { return anyhow::Ok(answers) };
                    let answer = connection.exchange(request.as_bytes()).await?;
                    ensure!(answer.status == 201, "starting a chat returned {}", answer.head);
                    answers.push((number, answer.body.to_vec()));
                }
            })
        })
        .collect();
    let mut chats = Vec::new();
    for asking in asking {
        for (number, answer) in asking.await?? {
            chats.push(stack.begun(number, &answer)?);
        }
    }
    Ok(chats)
}

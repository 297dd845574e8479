//! Reads "Everything" back. The whole file is checked before anything is written, and what is there already is passed over.

mod chat;
mod company;
mod file;

use std::path::Path;

use anyhow::{Context as _, ensure};
use deskbell_domain::{Clock, Timestamp};
use deskbell_store::Store;
use deskbell_store::model::export::WholeChat;
use serde_json::json;

use super::format::Line;
use crate::audit::{self, Actor};
use company::People;

/// In one transaction, which a running Deskbell on SQLite waits for.
const MESSAGES_AT_ONCE: usize = 500;

#[derive(Clone, Copy, Debug)]
pub struct ImportOptions {
    pub is_dry_run: bool,
    /// Also replaces the settings, adds who is texted, and lets the users log in once they have a password.
    pub with_settings: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Imported {
    pub chats: usize,
    pub passed_over: usize,
    pub users: usize,
    pub recipients: usize,
    pub sections: usize,
    /// The last message of the chat that has been silent for longest.
    pub oldest: Option<Timestamp>,
}

pub async fn import(
    store: &Store,
    clock: &dyn Clock,
    path: &Path,
    options: ImportOptions,
) -> anyhow::Result<Imported> {
    ensure!(store.count_users().await? > 0, "set Deskbell up first: start it, and make its first user");
    let checked = run(store, clock, path, ImportOptions { is_dry_run: true, ..options })
        .await
        .context("nothing was imported")?;
    if options.is_dry_run {
        return Ok(checked);
    }
    let done = run(store, clock, path, options)
        .await
        .context("the import broke off; run it again, which doubles nothing")?;
    if done.chats + done.users + done.recipients + done.sections > 0 {
        let detail = json!({ "chats": done.chats, "users": done.users, "recipients": done.recipients, "settings": done.sections });
        store
            .write_audit(&audit::entry(
                clock,
                &Actor::system("command line"),
                "export.import",
                "export",
                detail,
            ))
            .await?;
    }
    Ok(done)
}

async fn run(
    store: &Store,
    clock: &dyn Clock,
    path: &Path,
    options: ImportOptions,
) -> anyhow::Result<Imported> {
    let (mut file, mut people) = (file::Lines::open(path)?, People::new(store, clock, options));
    let (mut done, mut chats, mut messages) = (Imported::default(), Vec::new(), 0);
    while let Some(line) = file.next_line()? {
        let place = || format!("line {}", file.number());
        match line {
            Line::User(user) => done.users += usize::from(people.add_user(user).await.with_context(place)?),
            Line::Recipient(person) => {
                done.recipients += usize::from(people.add_recipient(*person).await.with_context(place)?);
            }
            Line::Settings { section, value } => {
                done.sections +=
                    usize::from(people.replace_section(&section, &value).await.with_context(place)?);
            }
            Line::Chat(chat) => {
                messages += chat.messages.len();
                chats.push(chat::whole(*chat, &people, clock.now()).with_context(place)?);
            }
            Line::Deskbell { .. } | Line::Delivery(_) | Line::End { .. } => {}
        }
        if messages >= MESSAGES_AT_ONCE {
            done.add(store, &std::mem::take(&mut chats), options, clock).await?;
            messages = 0;
        }
    }
    done.add(store, &chats, options, clock).await?;
    Ok(done)
}

impl Imported {
    async fn add(
        &mut self,
        store: &Store,
        chats: &[WholeChat],
        options: ImportOptions,
        clock: &dyn Clock,
    ) -> anyhow::Result<()> {
        let new = if options.is_dry_run {
            let ids: Vec<_> = chats.iter().map(|chat| chat.conversation.id).collect();
            chats.len() - store.conversations_of(&ids).await?.len()
        } else {
            store.import_chats(chats, clock.now()).await?
        };
        (self.chats, self.passed_over) = (self.chats + new, self.passed_over + chats.len() - new);
        self.oldest = chats.iter().map(|chat| chat.conversation.last_message_at).chain(self.oldest).min();
        Ok(())
    }
}

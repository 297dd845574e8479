//! Imports a full export. Validates the whole file before writing anything, and skips records that already
//! exist.

mod business;
mod chat;
mod reader;
mod throttle;

use std::path::Path;
use std::time::{Duration, Instant};

use anyhow::{Context as _, ensure};
use deskbell_domain::phone::PhoneNumber;
use deskbell_domain::{Clock, Timestamp};
use deskbell_store::Store;
use deskbell_store::model::export::FullConversation;
use deskbell_store::model::offline_reply::OptOutReason;
use serde_json::json;

use super::format::{Line, OPTED_IN, contact_address};
use crate::audit::{self, Actor};
use business::BusinessImporter;
use throttle::{MESSAGE_BATCH_SIZE, throttled};

const PROGRESS_INTERVAL: Duration = Duration::from_secs(2);

#[derive(Clone, Copy, Debug)]
pub struct ImportOptions {
    pub is_dry_run: bool,
    /// Also replaces the settings, adds recipients, and lets users log in once they set a password.
    pub with_settings: bool,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ImportSummary {
    pub chats: usize,
    pub skipped: usize,
    pub users: usize,
    pub recipients: usize,
    pub sections: usize,
    /// Opt-outs and blocked numbers in the file, new or not.
    pub opt_outs: usize,
    /// The time of the last message in the least recently active chat.
    pub oldest: Option<Timestamp>,
}

/// Logs progress and warnings. Safe to cancel and run again.
pub async fn import(
    store: &Store,
    clock: &dyn Clock,
    path: &Path,
    options: ImportOptions,
) -> anyhow::Result<ImportSummary> {
    ensure!(store.count_users().await? > 0, "start Deskbell and create the first user before importing");

    let checked = run(store, clock, path, ImportOptions { is_dry_run: true, ..options })
        .await
        .context("nothing was imported")?;
    if options.is_dry_run {
        return Ok(checked);
    }

    let summary = run(store, clock, path, options)
        .await
        .context("the import was interrupted; you can run it again without creating duplicates")?;

    let has_changes = summary.chats + summary.users + summary.recipients + summary.sections > 0;
    if has_changes {
        let detail = json!({ "chats": summary.chats, "users": summary.users, "recipients": summary.recipients, "settings": summary.sections });
        let entry = audit::entry(clock, &Actor::system("command line"), "export.import", "export", detail);
        store.write_audit(&entry).await?;
    }

    Ok(summary)
}

async fn run(
    store: &Store,
    clock: &dyn Clock,
    path: &Path,
    options: ImportOptions,
) -> anyhow::Result<ImportSummary> {
    let mut file = reader::LineReader::open(path, options.is_dry_run)?;
    let mut pass = Pass {
        store,
        clock,
        options,
        importer: BusinessImporter::new(store, clock, options),
        exported_at: Timestamp::default(),
        chats: Vec::new(),
        summary: ImportSummary::default(),
    };

    let mut reported_at = Instant::now();
    while let Some(line) = file.next_line()? {
        pass.add(line).await.with_context(|| format!("line {}", file.number()))?;

        if reported_at.elapsed() >= PROGRESS_INTERVAL {
            reported_at = Instant::now();
            let action = if options.is_dry_run { "checked" } else { "imported" };
            tracing::info!(
                "{action} {} chats ({}% of the file)",
                pass.summary.chats + pass.summary.skipped,
                file.percent()
            );
        }

        // Lines that need no query would otherwise never notice a cancellation.
        tokio::task::yield_now().await;
    }

    pass.flush_chats().await?;
    Ok(pass.summary)
}

fn check_times(times: impl IntoIterator<Item = Timestamp>) -> anyhow::Result<()> {
    ensure!(times.into_iter().all(|at| at >= Timestamp::default()), "timestamps can't be earlier than 1970");
    Ok(())
}

/// One pass over the file, which either checks or writes.
struct Pass<'a> {
    store: &'a Store,
    clock: &'a dyn Clock,
    options: ImportOptions,
    importer: BusinessImporter<'a>,
    exported_at: Timestamp,
    /// The next batch.
    chats: Vec<FullConversation>,
    summary: ImportSummary,
}

impl Pass<'_> {
    async fn add(&mut self, line: Line) -> anyhow::Result<()> {
        let Self { importer, summary, .. } = self;
        match line {
            Line::Deskbell { exported_at, .. } => self.exported_at = exported_at.unwrap_or_default(),
            Line::User(user) => summary.users += usize::from(importer.add_user(user).await?),
            Line::Recipient(person) => {
                summary.recipients += usize::from(importer.add_recipient(*person, self.exported_at).await?);
            }
            Line::TimeOff(time_off) => importer.add_time_off(time_off).await?,
            Line::Settings { section, value } => {
                summary.sections += usize::from(importer.replace_section(&section, &value).await?);
            }
            Line::OptOut { address, reason, at } => self.add_opt_out(&address, reason.as_deref(), at).await?,
            Line::BlockedNumber { phone, at } => self.add_blocked_number(&phone, at).await?,
            Line::Chat(chat) => self.chats.push(chat::to_rows(*chat, importer, self.clock.now())?),
            Line::Delivery(_) | Line::End { .. } => {}
        }

        let pending_messages: usize = self.chats.iter().map(|chat| chat.messages.len()).sum();
        if pending_messages >= MESSAGE_BATCH_SIZE {
            self.flush_chats().await?;
        }
        Ok(())
    }

    async fn add_opt_out(
        &mut self,
        address: &str,
        reason: Option<&str>,
        at: Timestamp,
    ) -> anyhow::Result<()> {
        let reason = match reason {
            None => Some(OptOutReason::Stopped),
            Some(OPTED_IN) => None,
            Some(reason) => Some(reason.parse().context("reason")?),
        };
        let address = contact_address(address)
            .context("address: expected an email address or a number like +14155550101")?;
        check_times([at])?;

        self.summary.opt_outs += usize::from(reason.is_some());
        if !self.options.is_dry_run {
            throttled(async || self.store.import_opt_out(&address, reason, at).await).await?;
        }
        Ok(())
    }

    async fn add_blocked_number(&mut self, phone: &str, at: Timestamp) -> anyhow::Result<()> {
        PhoneNumber::from_e164_stored(phone).context("phone")?;
        check_times([at])?;
        self.summary.opt_outs += 1;
        if !self.options.is_dry_run {
            throttled(async || self.store.import_blocked_number(phone, at).await).await?;
        }
        Ok(())
    }

    async fn flush_chats(&mut self) -> anyhow::Result<()> {
        let chats = std::mem::take(&mut self.chats);
        let summary = &mut self.summary;
        let count = chats.len();
        summary.oldest =
            chats.iter().map(|chat| chat.conversation.last_message_at).chain(summary.oldest).min();
        let new = if self.options.is_dry_run {
            let ids: Vec<_> = chats.iter().map(|chat| chat.conversation.id).collect();
            count - self.store.conversations_by_ids(&ids).await?.len()
        } else {
            throttle::write_chats(self.store, chats, self.clock.now()).await?
        };
        summary.chats += new;
        summary.skipped += count - new;
        Ok(())
    }
}

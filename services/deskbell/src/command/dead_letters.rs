use anyhow::{Context as _, anyhow};
use clap::Subcommand;
use deskbell_domain::{DeadLetterId, SystemClock};
use deskbell_runtime::Settings;
use deskbell_store::Store;
use deskbell_store::model::event::{DeadLetter, OutboxEvent};
use deskbell_store::model::settings_and_audit::AuditEntry;
use tokio_util::sync::CancellationToken;

use super::{open_database, print_line};

/// Maximum dead letters listed or replayed per run.
const PAGE_SIZE: i64 = 1_000;

/// List and replay failed events.
#[derive(Debug, Subcommand)]
pub(super) enum DeadLettersCommand {
    /// List failed events, newest first.
    List,
    /// Replay one or all failed events.
    Replay {
        /// The ID shown by `list`. Omit to replay all.
        id: Option<DeadLetterId>,
    },
}

pub(super) async fn execute(
    command: DeadLettersCommand,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let store = open_database::open(settings, shutdown).await?;
    let letters = store.dead_letters(PAGE_SIZE).await?;

    match command {
        DeadLettersCommand::List if letters.is_empty() => print_line("No failed events."),
        DeadLettersCommand::List => letters.iter().try_for_each(print_letter),
        DeadLettersCommand::Replay { id: Some(id) } => {
            let letter = letters.iter().find(|letter| letter.id == id);
            let letter =
                letter.with_context(|| format!("failed event {id} wasn't found or was already replayed"))?;
            let event = letter.to_replay().map_err(|reason| anyhow!("can't replay {id}: {reason}"))?;
            replay(&store, letter, &event).await.map(drop)
        }
        DeadLettersCommand::Replay { id: None } => {
            let mut replayed = 0;
            for letter in &letters {
                match letter.to_replay() {
                    Ok(event) => replayed += usize::from(replay(&store, letter, &event).await?),
                    Err(reason) => print_line(format_args!("{} skipped: {reason}", letter.id))?,
                }
            }
            print_line(format_args!("Replayed {replayed} of {} failed events.", letters.len()))
        }
    }
}

fn print_letter(letter: &DeadLetter) -> anyhow::Result<()> {
    let DeadLetter { id, received_at, name, reason, payload, .. } = letter;
    print_line(format_args!("{id}  {received_at}  {name}  {} bytes  {reason}", payload.len()))
}

/// Returns whether the letter was replayed.
async fn replay(store: &Store, letter: &DeadLetter, event: &OutboxEvent) -> anyhow::Result<bool> {
    let target = format!("dead_letter:{}", letter.id);
    let entry =
        AuditEntry { target, ..AuditEntry::new(&SystemClock, "the command line", "dead_letter.replay") };
    let replayed = store.replay_dead_letter(letter, event, &entry).await?;

    let outcome = if replayed { "replayed" } else { "already replayed" };
    print_line(format_args!("{} {outcome}", letter.id))?;
    Ok(replayed)
}

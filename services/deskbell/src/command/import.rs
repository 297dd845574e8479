use std::path::PathBuf;
use std::time::Duration;

use anyhow::Context as _;
use clap::Args;
use deskbell_admin_api::{EXCLUDED, ImportOptions, ImportSummary, import};
use deskbell_domain::{Clock as _, SystemClock};
use deskbell_runtime::Settings;
use tokio_util::sync::CancellationToken;

use super::{open_database, print_line};

#[derive(Debug, Args)]
pub(super) struct ImportArgs {
    file: PathBuf,
    /// Validate the file and preview the import without making changes.
    #[arg(long)]
    dry_run: bool,
    /// Also replace settings and add notification recipients.
    #[arg(long)]
    settings: bool,
}

pub(super) async fn execute(
    command: ImportArgs,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let store = open_database::open(settings, shutdown).await?;
    let options = ImportOptions { is_dry_run: command.dry_run, with_settings: command.settings };
    let result =
        shutdown.run_until_cancelled(Box::pin(import(&store, &SystemClock, &command.file, options))).await;
    let ImportSummary { chats, skipped, users, recipients, sections, opt_outs, oldest } = result.context(
        "the import was stopped. Run the same command again to finish it; nothing is duplicated",
    )??;

    print_line(if command.dry_run { "The file is valid. Nothing was changed." } else { "Imported." })?;
    print_line(format_args!("New chats: {chats}. Existing chats skipped: {skipped}. New users: {users}."))?;
    print_line(format_args!("Opt-outs and blocked numbers in the file: {opt_outs}."))?;
    if opt_outs == 0 {
        print_line(
            "Exports from older releases don't include those. If any customer has opted out, upgrade the \
             old server and export again.",
        )?;
    }

    if command.settings {
        print_line(format_args!("New recipients: {recipients}. Settings sections changed: {sections}."))?;
        if skipped > 0 {
            print_line(
                "Existing users and chats are unchanged. Check for disabled users in Settings > Team.",
            )?;
        }
    } else {
        print_line("Settings, recipients, and time off are unchanged, and new users are disabled.")?;
        if command.dry_run {
            print_line("To include them, use --settings the first time you import.")?;
        }
    }
    if command.settings && users > 0 {
        print_line("New users don't have passwords yet. Send them a reset link from Settings > Team.")?;
    }

    let days = settings.retention.conversations_days;
    let has_expired_chats =
        days > 0 && oldest.is_some_and(|at| SystemClock.now().since(at) > Duration::from_secs(86_400) * days);
    if has_expired_chats {
        print_line(format_args!(
            "Some chats are older than {days} days, so Deskbell will delete them within an hour. \
             To keep them, raise DESKBELL__RETENTION__CONVERSATIONS_DAYS, restart, and import again."
        ))?;
    }

    print_line("\nAn import doesn't include:")?;
    EXCLUDED.iter().try_for_each(|(item, _)| print_line(format_args!("- {item}")))
}

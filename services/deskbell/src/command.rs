mod admin;
mod api_token;
mod backup;
mod dead_letters;
mod demo;
mod doctor;
mod healthcheck;
mod import;
mod migrate;
mod move_to_postgres;
mod open_database;
mod restore;
mod run;
mod setup;

use std::io::Write as _;

use clap::{Parser, Subcommand};
use deskbell_runtime::Settings;
use deskbell_sms_notifier::fault_injection::Faults;
use tokio_util::sync::CancellationToken;

/// Deskbell: website chat that texts your team.
///
/// Reads settings from environment variables, and from .env and deskbell.toml in the current folder.
/// Set DESKBELL_CONFIG to use a different file.
#[derive(Debug, Parser)]
#[command(name = "deskbell", version = env!("DESKBELL_BUILD"))]
pub(crate) struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run chat-api, admin-api, and sms-notifier in a single process (default).
    Run,
    /// Configure HTTPS for your domain and print the setup link (safe to rerun).
    Setup(setup::SetupArgs),
    /// Run only the chat widget service (requires PostgreSQL and RabbitMQ).
    ChatApi,
    /// Run only the admin panel service (requires PostgreSQL and RabbitMQ).
    AdminApi,
    /// Run only the notification service (requires PostgreSQL and RabbitMQ).
    SmsNotifier,
    /// Check that local services are responding (for container health checks).
    Healthcheck,
    /// Check the settings for unknown names and invalid values, without connecting to anything.
    CheckSettings,
    /// Apply pending database migrations.
    Migrate,
    /// Back up to a file or to your S3 bucket (safe while Deskbell is running).
    Backup(backup::BackupArgs),
    /// Back up PostgreSQL to DESKBELL__BACKUP__FOLDER every night (requires pg_dump, pg_restore, and psql).
    NightlyBackups,
    /// Restore the SQLite database from a file or an S3 bucket (stop Deskbell first).
    Restore(restore::RestoreArgs),
    /// Copy all data from SQLite to PostgreSQL (safe to rerun until you start Deskbell on PostgreSQL).
    Move {
        /// URL of an empty database: postgres://user:password@host/database
        #[arg(long, value_name = "URL")]
        to: String,
    },
    /// Import chats from a full admin panel export (safe to rerun).
    Import(import::ImportArgs),
    /// Manage users and API tokens.
    #[command(subcommand)]
    Admin(admin::AdminCommand),
    /// List and replay failed events.
    #[command(subcommand)]
    DeadLetters(dead_letters::DeadLettersCommand),
    /// Check this installation for problems and suggest fixes.
    Doctor(doctor::DoctorArgs),
    /// Run a demo with sample data and no real texts (requires an empty database).
    Demo,
}

pub(crate) async fn execute(
    arguments: Arguments,
    settings: Settings,
    shutdown: CancellationToken,
) -> anyhow::Result<()> {
    match arguments.command.unwrap_or(Command::Run) {
        Command::Run => run::execute(&settings, shutdown).await,
        Command::Setup(args) => setup::execute(args, &settings, &shutdown).await,
        Command::ChatApi => deskbell_chat_api::run(settings, shutdown).await,
        Command::AdminApi => deskbell_admin_api::run(settings, shutdown).await,
        Command::SmsNotifier => deskbell_sms_notifier::run(settings, Faults::none(), shutdown).await,
        Command::Healthcheck => healthcheck::execute(&settings).await,
        Command::CheckSettings => check_settings(&settings).await,
        Command::Migrate => migrate::execute(&settings, &shutdown).await,
        Command::Backup(args) => backup::execute(args, &settings, &shutdown).await,
        Command::NightlyBackups => deskbell::run_postgres_backups(&settings, shutdown).await,
        Command::Restore(args) => restore::execute(args, &settings, &shutdown).await,
        Command::Move { to } => move_to_postgres::execute(&settings, to, &shutdown).await,
        Command::Import(command) => import::execute(command, &settings, &shutdown).await,
        Command::Admin(command) => admin::execute(command, &settings, &shutdown).await,
        Command::DeadLetters(command) => dead_letters::execute(command, &settings, &shutdown).await,
        Command::Doctor(args) => doctor::execute(args, &settings, &shutdown).await,
        Command::Demo => demo::execute(&settings, shutdown).await,
    }
}

/// Most invalid settings stop every command before it runs. This reports the rest.
async fn check_settings(settings: &Settings) -> anyhow::Result<()> {
    settings.reject_stray_variables()?;
    deskbell_admin_api::check_first_start(settings).await?;
    settings.log_warnings();
    print_line("The settings are valid.")
}

fn print_line(line: impl std::fmt::Display) -> anyhow::Result<()> {
    writeln!(std::io::stdout(), "{line}")?;
    Ok(())
}

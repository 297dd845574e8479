mod admin;
mod backup;
mod database;
mod dead_letters;
mod demo;
mod doctor;
mod healthcheck;
mod import;
mod migrate;
mod move_to_postgres;
mod run;

use std::io::Write as _;
use std::path::PathBuf;

use clap::{Parser, Subcommand};
use deskbell_runtime::Settings;
use deskbell_sms_notifier::faults::Faults;
use tokio_util::sync::CancellationToken;

/// Deskbell: a customer's chat rings the owner's phone.
///
/// Settings come from .env and deskbell.toml in this folder, or the file that DESKBELL_CONFIG names, and from the environment.
#[derive(Debug, Parser)]
#[command(name = "deskbell", version = env!("DESKBELL_BUILD"))]
pub(crate) struct Arguments {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Debug, Subcommand)]
enum Command {
    /// Run chat-api, admin-api and sms-notifier in this one process (the default).
    Run,
    /// Run only chat-api, which visitors' browsers talk to; needs PostgreSQL and RabbitMQ.
    ChatApi,
    /// Run only admin-api, the panel; needs PostgreSQL and RabbitMQ.
    AdminApi,
    /// Run only sms-notifier, which texts; needs PostgreSQL and RabbitMQ.
    SmsNotifier,
    /// Ask the services that run here whether they are alive: for containers.
    Healthcheck,
    /// Bring the database's schema up to date.
    Migrate,
    /// Copy the SQLite database to a file; Deskbell may go on running.
    Backup { file: PathBuf },
    /// Put a backup in the place of the SQLite database; stop Deskbell first.
    Restore { file: PathBuf },
    /// Copy everything from SQLite to PostgreSQL; can be repeated until Deskbell has run there.
    Move {
        /// An empty database: postgres://user:password@host/database
        #[arg(long, value_name = "URL")]
        to: String,
    },
    /// Read chats from a file of "Everything", as the panel exports it; can be repeated.
    Import(import::Import),
    /// Users of the panel.
    #[command(subcommand)]
    Admin(admin::AdminCommand),
    /// Messages that could not be handled.
    #[command(subcommand)]
    DeadLetters(dead_letters::DeadLettersCommand),
    /// Check everything an installation needs, and say how to mend what is missing.
    Doctor,
    /// Run with a company that has had a busy day, on an empty database and with nobody texted.
    Demo,
}

pub(crate) async fn execute(
    arguments: Arguments,
    settings: Settings,
    shutdown: CancellationToken,
) -> anyhow::Result<()> {
    match arguments.command.unwrap_or(Command::Run) {
        Command::Run => run::execute(&settings, shutdown).await,
        Command::ChatApi => deskbell_chat_api::run(settings, shutdown).await,
        Command::AdminApi => deskbell_admin_api::run(settings, shutdown).await,
        Command::SmsNotifier => deskbell_sms_notifier::run(settings, Faults::none(), shutdown).await,
        Command::Healthcheck => healthcheck::execute(&settings).await,
        Command::Migrate => migrate::execute(&settings, &shutdown).await,
        Command::Backup { file } => backup::back_up(&settings, &file),
        Command::Restore { file } => backup::restore(&settings, &file),
        Command::Move { to } => move_to_postgres::execute(&settings, to, &shutdown).await,
        Command::Import(command) => import::execute(command, &settings, &shutdown).await,
        Command::Admin(command) => admin::execute(command, &settings, &shutdown).await,
        Command::DeadLetters(command) => dead_letters::execute(command, &settings, &shutdown).await,
        Command::Doctor => doctor::execute(&settings, &shutdown).await,
        Command::Demo => demo::execute(&settings, shutdown).await,
    }
}

fn say(line: impl std::fmt::Display) -> anyhow::Result<()> {
    writeln!(std::io::stdout(), "{line}")?;
    Ok(())
}

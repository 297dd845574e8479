mod admin;
mod dead_letters;
mod demo;
mod doctor;
mod healthcheck;
mod migrate;
mod run;

use std::io::Write as _;

use clap::{Parser, Subcommand};
use deskbell_runtime::Settings;
use deskbell_sms_notifier::faults::Faults;
use tokio_util::sync::CancellationToken;

/// Deskbell: a customer's chat rings the owner's phone.
///
/// Settings come from deskbell.toml and from environment variables; see README.md.
#[derive(Debug, Parser)]
#[command(name = "deskbell", version)]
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

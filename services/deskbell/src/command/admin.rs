use clap::Subcommand;
use deskbell_admin_api::{PasswordReset, create_admin, generate_password, reset_link};
use deskbell_domain::SystemClock;
use deskbell_runtime::Settings;
use deskbell_store::Store;
use secrecy::ExposeSecret as _;
use tokio_util::sync::CancellationToken;

use super::api_token::{self, TokenCommand};
use super::{open_database, print_line};

/// Manage users and API tokens.
#[derive(Debug, Subcommand)]
pub(super) enum AdminCommand {
    /// Create an admin. Uses ADMIN_PASSWORD if set; otherwise generates a password and shows it once.
    Create {
        /// The new admin's email address.
        email: String,
    },
    /// Print a password reset link, and disable the user's password, passkeys, and API tokens.
    Reset {
        /// The user's email address.
        email: String,
    },
    /// Create, list, or revoke API tokens.
    #[command(subcommand)]
    Token(TokenCommand),
}

pub(super) async fn execute(
    command: AdminCommand,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let store = open_database::open(settings, shutdown).await?;
    match command {
        AdminCommand::Create { email } => create(settings, &store, &email).await,
        AdminCommand::Token(command) => api_token::execute(command, &store).await,
        AdminCommand::Reset { email } => reset(settings, &store, &email).await,
    }
}

async fn reset(settings: &Settings, store: &Store, email: &str) -> anyhow::Result<()> {
    let PasswordReset { url, revoked_tokens, .. } = reset_link(settings, store, &SystemClock, email).await?;
    print_line(format_args!(
        "{url}\n\n{email} is now logged out everywhere. Their password, passkeys, and chat links no longer \
         work. This link sets a new password and turns off two-factor authentication. It works once and \
         expires in 24 hours."
    ))?;

    if revoked_tokens.is_empty() {
        return Ok(());
    }
    print_line(format_args!("\nThese API tokens were revoked:\n  {}", revoked_tokens.join("\n  ")))
}

async fn create(settings: &Settings, store: &Store, email: &str) -> anyhow::Result<()> {
    let configured = settings.admin.password.clone();
    let password = configured.clone().unwrap_or_else(|| generate_password().into());
    create_admin(store, &SystemClock, email, password.clone()).await?;
    if configured.is_some() {
        return print_line(format_args!("Added {email} with the password in ADMIN_PASSWORD."));
    }
    print_line(format_args!("Added {email}. Password (shown only once): {}", password.expose_secret()))
}

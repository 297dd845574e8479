use clap::Subcommand;
use deskbell_admin_api::{create_admin, generated_password, reset_link};
use deskbell_domain::SystemClock;
use deskbell_runtime::Settings;
use deskbell_store::Store;
use secrecy::ExposeSecret as _;
use tokio_util::sync::CancellationToken;

use super::{database, say};

/// What can be done about users.
#[derive(Debug, Subcommand)]
pub(super) enum AdminCommand {
    /// Add an admin. The password is ADMIN_PASSWORD, or one that is made up and shown once.
    Create {
        /// The mail address to log in with.
        email: String,
    },
    /// Show a link with which a user who is locked out chooses a new password.
    Reset {
        /// The mail address they log in with.
        email: String,
    },
}

pub(super) async fn execute(
    command: AdminCommand,
    settings: &Settings,
    shutdown: &CancellationToken,
) -> anyhow::Result<()> {
    let store = database::open(settings, shutdown).await?;
    match command {
        AdminCommand::Create { email } => create(settings, &store, &email).await,
        AdminCommand::Reset { email } => {
            let link = reset_link(settings, &store, &SystemClock, &email).await?;
            say(format_args!(
                "{link}\n\nThis link works once, within a day. It sets a new password for {email}, and removes their \
                 authenticator app and passkeys."
            ))
        }
    }
}

async fn create(settings: &Settings, store: &Store, email: &str) -> anyhow::Result<()> {
    let given = settings.admin.password.clone();
    let password = given.clone().unwrap_or_else(|| generated_password().into());
    create_admin(store, &SystemClock, email, password.clone()).await?;
    if given.is_some() {
        return say(format_args!("Added {email} with the password in ADMIN_PASSWORD."));
    }
    say(format_args!("Added {email}. Password, shown this once: {}", password.expose_secret()))
}

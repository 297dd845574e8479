//! `deskbell admin token`: API tokens, without a browser.

use anyhow::{Context as _, anyhow, bail};
use clap::{Args, Subcommand};
use deskbell_admin_api::Actor;
use deskbell_admin_api::api_tokens::{self, NewApiToken};
use deskbell_domain::SystemClock;
use deskbell_domain::team::user::UserRole;
use deskbell_store::Store;
use deskbell_store::model::user::User;

use super::print_line;

/// More than a team can have.
const USERS_MAX: i64 = 10_000;

#[derive(Debug, Subcommand)]
pub(super) enum TokenCommand {
    /// Create a token and print it. It can't be shown again.
    Create(CreateArgs),
    /// List the tokens, without their secrets.
    List,
    /// Revoke a token.
    Revoke {
        /// The token's name, or the ID shown by `list`.
        token: String,
    },
}

#[derive(Debug, Args)]
pub(super) struct CreateArgs {
    /// The app that will use the token. Appears in the audit log.
    name: String,
    /// The admin that the token acts as. Required if there are several.
    #[arg(long, value_name = "EMAIL")]
    user: Option<String>,
    /// What the token may do: admin or agent.
    #[arg(long, default_value = "admin")]
    role: UserRole,
    /// Days until the token expires.
    #[arg(long, default_value_t = NewApiToken::default_days())]
    days: u32,
    /// Allow only GET and HEAD requests.
    #[arg(long)]
    read_only: bool,
    /// People write the token's replies, so a reply ends the customer's wait and stops reminders.
    #[arg(long)]
    human_replies: bool,
}

pub(super) async fn execute(command: TokenCommand, store: &Store) -> anyhow::Result<()> {
    match command {
        TokenCommand::Create(args) => create(store, args).await,
        TokenCommand::List => list(store).await,
        TokenCommand::Revoke { token } => revoke(store, &token).await,
    }
}

/// Prints only the token, so that a script can capture it.
async fn create(store: &Store, args: CreateArgs) -> anyhow::Result<()> {
    let CreateArgs { name, user, role, days, read_only, human_replies } = args;
    let admin = choose_admin(store, user.as_deref()).await?;

    let request = NewApiToken { name, role, days, read_only, automatic_replies: !human_replies };
    let created = api_tokens::create(store, &SystemClock, &Actor::command_line(), admin.id, request).await;
    // The detail names a field by its JSON pointer.
    let created = created.map_err(|problem| anyhow!("{}", problem.detail().trim_start_matches('/')))?;

    tracing::info!("created a token that acts as {} until {}", admin.email, created.expires_at);
    print_line(created.token)
}

async fn choose_admin(store: &Store, email: Option<&str>) -> anyhow::Result<User> {
    let mut admins = store.users(USERS_MAX).await?;
    admins.retain(|user| user.role == UserRole::Admin && user.disabled_at.is_none());
    let choices = Vec::from_iter(admins.iter().map(|admin| admin.email.as_str())).join(", ");

    match (email, admins.len()) {
        (_, 0) => bail!("a token acts as an admin, so create one first: `deskbell admin create EMAIL`"),
        (None, 1) => Ok(admins.remove(0)),
        (None, _) => bail!("choose the admin that the token acts as, with --user and one of: {choices}"),
        (Some(email), _) => admins
            .into_iter()
            .find(|admin| admin.email.eq_ignore_ascii_case(email.trim()))
            .with_context(|| format!("{email} isn't an active admin; use one of: {choices}")),
    }
}

async fn list(store: &Store) -> anyhow::Result<()> {
    let tokens = store.api_tokens().await?;
    if tokens.is_empty() {
        return print_line("No API tokens.");
    }

    for token in tokens {
        let user = store.user(token.user_id).await?.map_or_default(|user| user.email);
        let role = token.role.as_str();
        let access = if token.is_read_only { ", read-only" } else { "" };
        let replies = if token.has_automatic_replies { "" } else { ", human replies" };
        print_line(format_args!(
            "{}  {}  {user}  {role}{access}{replies}  until {}",
            token.id, token.name, token.expires_at
        ))?;
    }
    Ok(())
}

async fn revoke(store: &Store, name_or_id: &str) -> anyhow::Result<()> {
    let mut tokens = store.api_tokens().await?;
    tokens.retain(|token| token.name == name_or_id || token.id.to_string() == name_or_id);

    match &tokens[..] {
        // Not repeated, in case it's the secret itself.
        [] => bail!("no token has that name or ID; see `deskbell admin token list`"),
        [token] => {
            api_tokens::revoke(store, &SystemClock, &Actor::command_line(), token).await?;
            print_line(format_args!("Revoked {}.", token.name))
        }
        _ => bail!("several tokens have that name; use an ID from `deskbell admin token list`"),
    }
}

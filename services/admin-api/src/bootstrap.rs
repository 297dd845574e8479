//! Seeds an empty database with settings, recipients, and the first user or a setup code. After that, only a
//! change to the configured numbers or types applies ([`reconfigure`]). Safe when several processes start concurrently.

mod configured_recipients;
mod reconfigure;
mod reseed;

use anyhow::{Context as _, anyhow, bail, ensure};
use deskbell_domain::conversations::quick_reply::QuickReplies;
use deskbell_domain::settings::NotificationSettings;
use deskbell_domain::team::bearer_token::SetupCode;
use deskbell_domain::team::recipient::{Recipient, RecipientRole};
use deskbell_domain::team::user::UserRole;
use deskbell_domain::{Clock, UserId};
use deskbell_runtime::Settings;
use deskbell_runtime::settings::{FirstStartSettings, SeedRecipients};
use deskbell_store::model::user::User;
use deskbell_store::{Store, StoreResult};
use rand::seq::IndexedRandom as _;
use secrecy::SecretString;
use serde_json::json;

use self::configured_recipients::{OWNER_PLACEHOLDER, RecipientChanges};
use crate::audit;
use crate::audit::Actor;
use crate::credentials::email_and_name::EmailAddress;
use crate::credentials::passwords::{NewPassword, Passwords};

const DEFAULT_EMAIL: &str = "admin@localhost";
/// Excludes look-alike characters. A 20-character password has 115 bits of entropy.
const PASSWORD_ALPHABET: &[u8] = b"abcdefghjkmnpqrstuvwxyzABCDEFGHJKMNPQRSTUVWXYZ23456789";
const PASSWORD_GROUPS: usize = 4;
const PASSWORD_GROUP_CHARS: usize = 5;

pub(crate) async fn run(
    settings: &Settings,
    store: &Store,
    clock: &dyn Clock,
    passwords: &Passwords,
) -> anyhow::Result<()> {
    seed_database(settings, store, clock).await?;
    reconfigure::run(settings, store, clock).await?;
    if !store.recipients().await?.iter().any(Recipient::is_textable) {
        tracing::warn!(
            "no one will be texted about new chats; add or confirm a number in Mobile Notifications > Recipients"
        );
    }
    ensure_first_user(settings, store, clock, passwords).await.context("couldn't create the first user")
}

/// Fails on the values that load, but that would stop a first start or leave a phone untexted.
pub async fn check_first_start(settings: &Settings) -> anyhow::Result<()> {
    let own_numbers = settings.sms_provider()?.own_numbers();
    for (phone, role) in settings.notifications.seed_recipients()?.listed() {
        ensure!(
            !own_numbers.iter().any(|own| own == phone.as_e164()),
            "{}: this is your business's Twilio number; enter the mobile number that should get the texts",
            SeedRecipients::variable_for(role)
        );
    }

    initial_settings(&settings.notifications)?;
    if let Some(password) = &settings.admin.password {
        let (_, password) = first_login(settings, password)?;
        Passwords::new().hash(password, "ADMIN_PASSWORD").await?;
    }
    Ok(())
}

/// Adds an admin from the command line. Fails if the address or password is invalid, or the address is taken.
pub async fn create_admin(
    store: &Store,
    clock: &dyn Clock,
    email: &str,
    password: SecretString,
) -> anyhow::Result<()> {
    let email =
        EmailAddress::parse(email).with_context(|| format!("{email:?} is not a valid email address"))?;
    let password = NewPassword::try_from(password).context("invalid password")?;

    let added =
        add_admin(store, clock, &Passwords::new(), &email, password, "command line", "the password").await?;
    if added.is_none() {
        bail!(
            "user {0} already exists; run `deskbell admin reset {0}` to reset their password",
            email.as_str()
        );
    }

    Ok(())
}

/// With ADMIN_PASSWORD, creates the first user now; otherwise logs a setup code for use in the panel.
async fn ensure_first_user(
    settings: &Settings,
    store: &Store,
    clock: &dyn Clock,
    passwords: &Passwords,
) -> anyhow::Result<()> {
    if store.count_users().await? > 0 {
        return Ok(());
    }
    let Some(password) = &settings.admin.password else {
        return log_setup_code(settings, store, clock).await;
    };

    let (email, password) = first_login(settings, password)?;
    if let Some(admin) =
        add_admin(store, clock, passwords, &email, password, "first start", "ADMIN_PASSWORD").await?
    {
        link_owner_phone(store, clock, admin).await?;
        tracing::info!(
            user.email = email.as_str(),
            "created the first user with the password from ADMIN_PASSWORD"
        );
    }
    Ok(())
}

fn first_login(settings: &Settings, password: &SecretString) -> anyhow::Result<(EmailAddress, NewPassword)> {
    let email = settings.admin.email.as_deref().unwrap_or(DEFAULT_EMAIL);
    Ok((
        EmailAddress::parse(email).context("ADMIN_EMAIL")?,
        NewPassword::try_from(password.clone()).context("ADMIN_PASSWORD")?,
    ))
}

/// Links the owner's recipient record to the first admin.
pub(crate) async fn link_owner_phone(store: &Store, clock: &dyn Clock, admin: UserId) -> StoreResult<()> {
    let is_unlinked_owner =
        |recipient: &Recipient| recipient.role == RecipientRole::Owner && recipient.user_id.is_none();
    let Some(owner) = store.recipients().await?.into_iter().find(is_unlinked_owner) else { return Ok(()) };

    let link = |recipient: &mut Recipient| {
        let detail = json!({ "user_id": { "from": recipient.user_id.replace(admin), "to": admin } });
        audit::entry(
            clock,
            &Actor::system("first start"),
            "recipient.update",
            format!("recipient:{}", recipient.id),
            detail,
        )
    };
    store.edit_recipient(owner.id, &link, clock.now()).await?;

    tracing::info!(
        "linked the owner's phone to the first admin; to undo this, edit the recipient under Mobile Notifications"
    );
    Ok(())
}

/// Replaces the placeholder name of a user's phone, so that they don't appear as two people.
pub(crate) async fn name_owner_phone(store: &Store, clock: &dyn Clock, user: &User) -> StoreResult<()> {
    let phone = store.recipient_for_user(user.id).await?;
    let Some(phone) = phone.filter(|phone| phone.name == OWNER_PLACEHOLDER) else { return Ok(()) };
    let rename = |recipient: &mut Recipient| {
        recipient.name.clone_from(&user.name);
        let detail = json!({ "name": { "from": OWNER_PLACEHOLDER, "to": user.name } });
        let target = format!("recipient:{}", recipient.id);
        audit::entry(clock, &Actor::user(user.id, &user.email), "recipient.update", target, detail)
    };
    store.edit_recipient(phone.id, &rename, clock.now()).await.map(drop)
}

/// Creates a link for setting up the first admin. It works only while there are no users.
pub async fn setup_link(settings: &Settings, store: &Store, clock: &dyn Clock) -> StoreResult<String> {
    let code = SetupCode::generate(&mut rand::rng());
    store.add_setup_code(code.hash(), clock.now()).await?;
    let panel = settings.public.admin_url.as_str().trim_end_matches('/');
    Ok(format!("{panel}/setup#{}", code.reveal()))
}

/// Each process logs its own code. All recent codes are valid until one is used, so any process's log will do.
async fn log_setup_code(settings: &Settings, store: &Store, clock: &dyn Clock) -> anyhow::Result<()> {
    let link = setup_link(settings, store, clock).await?;
    tracing::warn!(
        "no users yet. Anyone with this link can create the first admin account:\n\
         \n    {link}\n\
         \n    A link is logged on every start until then. Or set ADMIN_EMAIL and ADMIN_PASSWORD.\n"
    );
    Ok(())
}

async fn add_admin(
    store: &Store,
    clock: &dyn Clock,
    passwords: &Passwords,
    email: &EmailAddress,
    password: NewPassword,
    actor_name: &str,
    field: &'static str,
) -> anyhow::Result<Option<UserId>> {
    let user = User {
        id: UserId::mint(clock),
        email: email.as_str().to_owned(),
        name: email.name().to_owned(),
        role: UserRole::Admin,
        password_hash: passwords.hash(password, field).await?,
        created_at: clock.now(),
        disabled_at: None,
    };

    let target = audit::user_target(user.id);
    let detail = audit::user_detail(&user);
    let entry = audit::entry(clock, &Actor::system(actor_name), "user.create", target, detail);
    Ok(store.add_user(&user, &entry).await?.then_some(user.id))
}

pub fn generate_password() -> String {
    let mut rng = rand::rng();
    let mut group = || -> String {
        (0..PASSWORD_GROUP_CHARS)
            .map(|_| char::from(*PASSWORD_ALPHABET.choose(&mut rng).expect("the alphabet is not empty")))
            .collect()
    };
    (0..PASSWORD_GROUPS).map(|_| group()).collect::<Vec<_>>().join("-")
}

async fn seed_database(settings: &Settings, store: &Store, clock: &dyn Clock) -> anyhow::Result<()> {
    let stored = store.settings().await?;
    if stored.version > 0 {
        return reseed::run(&settings.notifications, &stored, store, clock).await;
    }
    let config = &settings.notifications;
    let content = initial_settings(config)?;
    let people = RecipientChanges::for_first_start(&config.seed_recipients()?, clock).added;
    store.seed_quick_replies(&QuickReplies::defaults(clock)).await?;
    if store.seed_settings(&content, &people, clock.now()).await? {
        tracing::info!(recipients = people.len(), "saved the initial settings");
    }
    Ok(())
}

fn initial_settings(config: &FirstStartSettings) -> anyhow::Result<NotificationSettings> {
    let content = NotificationSettings {
        business_name: config.business_name.trim().to_owned(),
        country: Some(config.default_country()),
        time_zone: config.time_zone.clone(),
        types: config.notice_types(),
        require_text_consent: true,
        ..NotificationSettings::default()
    };
    content.validate().map_err(|error| {
        let variable =
            if error.field == "business_name" { "BUSINESS_NAME" } else { "SMS_NOTIFICATION_TYPES" };
        anyhow!("{variable}: expected {}", error.expected)
    })?;
    Ok(content)
}

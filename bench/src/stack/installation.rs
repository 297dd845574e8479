//! A complete Deskbell installation, as three services on PostgreSQL or one process on SQLite.

use std::net::SocketAddr;
use std::path::PathBuf;

use anyhow::{Result, bail};
use deskbell_store::{Store, StoreOptions};
use diesel::connection::SimpleConnection as _;
use diesel::{Connection as _, SqliteConnection};
use tempfile::TempDir;

use super::Stack;
use super::deskbell::{ADMIN_EMAIL, ADMIN_PASSWORD, Deskbell, lift_text_limits, prepare, use_twilio_stub};
use super::service::{Service, free_address};
use crate::servers::{Sandbox, Servers};
use crate::twilio_stub::SmsSink;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Deployment {
    Postgres,
    Sqlite,
}

impl Deployment {
    pub const ALL: [Self; 2] = [Self::Postgres, Self::Sqlite];
}

/// Its data is deleted on drop.
#[derive(Debug)]
pub struct Installation {
    pub deployment: Deployment,
    /// The address that browsers use for the admin panel, if it's behind a proxy.
    pub admin_proxy: Option<SocketAddr>,
    /// Whether the notifier has a public URL, which it needs to accept Twilio's webhooks.
    pub receives_webhooks: bool,
    /// Whether the notifier paces and combines texts as it does by default, instead of sending each at once.
    pub limits_texts: bool,
    build: Deskbell,
    sandbox: Sandbox,
    folder: TempDir,
}

/// Killed on drop.
#[derive(Debug)]
pub struct Running {
    pub chat: SocketAddr,
    pub admin: SocketAddr,
    pub notifier: SocketAddr,
    pub twilio: SmsSink,
    services: Vec<Service>,
}

impl Installation {
    /// Creates the schema and one owner who gets every notice.
    pub async fn create(servers: &Servers, stack: &Stack, deployment: Deployment) -> Result<Self> {
        let Stack::Deskbell(build) = stack else { bail!("only Deskbell has a complete installation") };
        let sandbox = servers.sandbox()?;
        let folder = tempfile::tempdir()?;
        let installation = Self {
            deployment,
            admin_proxy: None,
            receives_webhooks: false,
            limits_texts: false,
            build: build.clone(),
            sandbox,
            folder,
        };
        prepare(&installation.database_url()).await?;
        Ok(installation)
    }

    pub fn sqlite_file(&self) -> PathBuf {
        self.folder.path().join("deskbell.sqlite")
    }

    fn database_url(&self) -> String {
        match self.deployment {
            Deployment::Postgres => self.sandbox.database.url().to_owned(),
            Deployment::Sqlite => format!("sqlite://{}", self.sqlite_file().display()),
        }
    }

    /// Only for [`Deployment::Postgres`].
    pub async fn connect_to_postgres(&self) -> Result<tokio_postgres::Client> {
        let (client, connection) =
            tokio_postgres::connect(self.sandbox.database.url(), tokio_postgres::NoTls).await?;
        tokio::spawn(connection);
        Ok(client)
    }

    /// Runs SQL that inserts test data, then leaves the database as its background maintenance would.
    pub async fn seed(&self, statements: &[String]) -> Result<()> {
        self.execute(statements)?;
        let store = Store::open(&StoreOptions::new(self.database_url()))?;
        while !store.update_search_index().await? {}
        self.execute(&[])
    }

    fn execute(&self, statements: &[String]) -> Result<()> {
        if self.deployment == Deployment::Sqlite {
            let mut connection = SqliteConnection::establish(&self.sqlite_file().display().to_string())?;
            return Ok(connection.batch_execute(&statements.join(";"))?);
        }
        let mut statements = statements.iter().map(String::as_str).chain(["VACUUM ANALYZE", "CHECKPOINT"]);
        statements.try_for_each(|statement| self.sandbox.database.execute(statement))
    }

    /// The first start also creates the admin account.
    pub async fn start(&self) -> Result<Running> {
        let twilio = SmsSink::listen().await?;
        let chat = free_address();
        let notifier = free_address();
        let admin = free_address();
        let programs: &[_] = match self.deployment {
            Deployment::Postgres => &[("admin-api", admin), ("sms-notifier", notifier), ("chat-api", chat)],
            Deployment::Sqlite => &[("deskbell", chat)],
        };

        let mut services = Vec::new();
        for &(name, address) in programs {
            let mut launch = self.build.launch(&self.sandbox, name, "CHAT_API_BIND");
            launch.address = address;
            use_twilio_stub(&mut launch.command, twilio.address);
            launch
                .command
                .env("CHAT_API_BIND", chat.to_string())
                .env("SMS_NOTIFIER_BIND", notifier.to_string())
                .env("ADMIN_API_BIND", admin.to_string())
                .env("PUBLIC_ADMIN_URL", format!("http://{}", self.admin_proxy.unwrap_or(admin)))
                .env("ADMIN_EMAIL", ADMIN_EMAIL)
                .env("ADMIN_PASSWORD", ADMIN_PASSWORD)
                .env("DATABASE_URL", self.database_url())
                .env("DESKBELL__FILES__STORE", self.folder.path().join("files"))
                .env("DESKBELL__BACKUP__DAYS", "0");
            if self.deployment == Deployment::Sqlite {
                launch.command.env("AMQP_URL", "memory:");
            }
            if !self.limits_texts {
                lift_text_limits(&mut launch.command);
            }
            if self.receives_webhooks {
                launch.command.env("PUBLIC_NOTIFIER_URL", format!("http://{notifier}"));
            }
            services.push(launch.start().await?);
        }

        Service::wait_until_ready("admin-api", admin).await;
        Ok(Running { chat, admin, notifier, twilio, services })
    }
}

impl Running {
    pub fn pids(&self) -> impl Iterator<Item = u32> {
        self.services.iter().map(Service::pid)
    }

    pub fn stop(self) {
        self.services.into_iter().for_each(Service::stop);
    }
}

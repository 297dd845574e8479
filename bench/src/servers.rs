//! The PostgreSQL and RabbitMQ servers that all stacks share.

use std::time::Duration;

use anyhow::Result;
use deskbell_testkit::{PostgresServer, RabbitServer, TestDatabase, TestVhost};

/// Tuned as on a dedicated machine: the data fits in memory, and no checkpoint falls within a run.
const POSTGRES_SETTINGS: &[(&str, &str)] = &[
    ("shared_buffers", "1GB"),
    ("max_wal_size", "8GB"),
    ("checkpoint_timeout", "30min"),
    // Lets query plans follow table growth within seconds instead of the usual minutes.
    ("autovacuum_naptime", "2s"),
];

/// Long enough for all PostgreSQL processes to reload their settings.
const RELOAD_DELAY: Duration = Duration::from_millis(500);

#[derive(Debug)]
pub struct Servers {
    postgres: PostgresServer,
    rabbit: RabbitServer,
}

/// An empty database and virtual host, deleted on drop.
#[derive(Debug)]
pub struct Sandbox {
    pub database: TestDatabase,
    pub vhost: TestVhost,
}

impl Servers {
    /// PostgreSQL runs with `fsync` on.
    pub fn start() -> Result<Self> {
        let mut postgres = PostgresServer::start_durable()?;
        for (setting, value) in POSTGRES_SETTINGS {
            postgres.server().execute(&format!("ALTER SYSTEM SET {setting} = '{value}'"))?;
        }
        postgres.stop()?;
        postgres.start_again()?;
        Ok(Self { postgres, rabbit: RabbitServer::start()? })
    }

    /// Checkpoints, so that the previous run leaves no pending writes.
    pub fn sandbox(&self) -> Result<Sandbox> {
        let sandbox = Sandbox {
            database: self.postgres.server().create_test_database()?,
            vhost: self.rabbit.broker().create_test_vhost()?,
        };
        self.postgres.server().execute("CHECKPOINT")?;
        Ok(sandbox)
    }

    pub async fn set_fsync(&self, is_on: bool) -> Result<()> {
        let server = self.postgres.server();
        server.execute(&format!("ALTER SYSTEM SET fsync = {is_on}"))?;
        server.execute("DO $$ BEGIN PERFORM pg_reload_conf(); END $$")?;
        tokio::time::sleep(RELOAD_DELAY).await;
        Ok(())
    }

    pub fn postgres_pid(&self) -> Option<u32> {
        self.postgres.id()
    }
}

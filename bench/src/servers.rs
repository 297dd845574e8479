//! The PostgreSQL and RabbitMQ servers that all stacks share.

use anyhow::Result;
use deskbell_testkit::{PostgresServer, RabbitServer, TestDatabase, TestVhost};

/// Tuned as on a dedicated machine: the data fits in memory, and no checkpoint falls within a run.
pub const NO_CHECKPOINTS: &[(&str, &str)] = &[
    ("shared_buffers", "1GB"),
    ("max_wal_size", "8GB"),
    ("checkpoint_timeout", "30min"),
    // Lets query plans follow table growth within seconds instead of the usual minutes.
    ("autovacuum_naptime", "2s"),
];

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
    pub fn start(postgres_settings: &[(&str, &str)]) -> Result<Self> {
        let mut postgres = PostgresServer::start_durable()?;
        for (setting, value) in postgres_settings {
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

    pub fn postgres_pid(&self) -> Option<u32> {
        self.postgres.id()
    }
}

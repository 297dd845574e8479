//! Servers shared by all tests in a run.
//!
//! `with-servers` starts them once and passes their URLs through the environment. Without it, each test
//! process starts its own on first use, which is slower.

use std::fs;
use std::path::Path;
use std::sync::LazyLock;

use tempfile::NamedTempFile;
use url::Url;

use crate::{Broker, Postgres, PostgresServer, RabbitServer, TestDatabase, TestVhost};

/// Holds the shared PostgreSQL server's maintenance database URL.
pub const POSTGRES_VARIABLE: &str = "DESKBELL_TEST_POSTGRES_URL";
/// Holds the shared RabbitMQ server's default virtual host URL.
pub const AMQP_VARIABLE: &str = "DESKBELL_TEST_AMQP_URL";
pub const MANAGEMENT_VARIABLE: &str = "DESKBELL_TEST_AMQP_MANAGEMENT_URL";
/// Holds the folder for SQLite templates, which lasts for one run.
pub const TEMPLATES_VARIABLE: &str = "DESKBELL_TEST_TEMPLATES";

pub fn postgres() -> Postgres {
    static FALLBACK: LazyLock<PostgresServer> =
        LazyLock::new(|| PostgresServer::start().expect("PostgreSQL starts"));
    env_var(POSTGRES_VARIABLE).map_or_else(|| FALLBACK.server(), Postgres::new)
}

pub fn rabbit() -> Broker {
    static FALLBACK: LazyLock<RabbitServer> =
        LazyLock::new(|| RabbitServer::start().expect("RabbitMQ starts"));
    match (env_var(AMQP_VARIABLE), env_var(MANAGEMENT_VARIABLE)) {
        (Some(amqp), Some(management)) => Broker::new(port_of(&amqp), port_of(&management)),
        _ => FALLBACK.broker(),
    }
}

/// A new, empty database.
pub fn database() -> TestDatabase {
    postgres().create_test_database().expect("failed to create a test database")
}

/// Copies the named template, calling `prepare` to populate it on first use.
pub async fn database_from_template(template: &str, prepare: impl AsyncFnOnce(&str)) -> TestDatabase {
    postgres().create_from_template(template, prepare).await.expect("failed to copy the template database")
}

/// Creates a SQLite database at `file`. Only a run's first tests call `migrate`, and the others copy the result.
pub fn create_sqlite(file: &Path, migrate: impl FnOnce(&Path)) {
    let Some(folder) = env_var(TEMPLATES_VARIABLE) else { return migrate(file) };
    let template = Path::new(&folder).join("migrated.sqlite");
    if !template.exists() {
        // Migrate under a temporary name, so parallel tests never copy a half-built template.
        let draft = NamedTempFile::new_in(&folder).expect("failed to create the template");
        migrate(draft.path());
        draft.persist(&template).expect("failed to rename the template");
    }
    fs::copy(template, file).expect("failed to copy the template");
}

/// A new, empty virtual host.
pub fn vhost() -> TestVhost {
    rabbit().create_test_vhost().expect("failed to create a test virtual host")
}

fn port_of(url: &str) -> u16 {
    let port = Url::parse(url).ok().and_then(|url| url.port());
    port.unwrap_or_else(|| panic!("expected a URL with a port: {url}"))
}

#[expect(clippy::disallowed_methods, reason = "with-servers passes server URLs through the environment")]
fn env_var(name: &str) -> Option<String> {
    std::env::var(name).ok()
}

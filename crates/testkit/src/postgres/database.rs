//! Test databases, and SQL for setting them up. A test's own queries go through the code under test.

use std::net::TcpStream;
use std::path::Path;
use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::{Context, Result, ensure};
use url::Url;

use crate::server_binaries::postgres_program;

#[derive(Debug, Clone)]
pub struct Postgres {
    url: String,
}

/// A database for one test, dropped with this value.
#[derive(Debug)]
pub struct TestDatabase {
    server: Postgres,
    name: String,
    url: String,
}

impl Postgres {
    pub(crate) fn new(url: String) -> Self {
        Self { url }
    }

    /// The URL of the maintenance database.
    pub fn url(&self) -> &str {
        &self.url
    }

    /// Creates a database with a unique name.
    pub fn create_test_database(&self) -> Result<TestDatabase> {
        self.create_database(&unique_name())
    }

    pub fn create_database(&self, name: &str) -> Result<TestDatabase> {
        self.copy("template1", name)
    }

    /// Copies the database `template`. If it doesn't exist yet, creates it and calls `prepare` with its URL.
    pub async fn create_from_template(
        &self,
        template: &str,
        prepare: impl AsyncFnOnce(&str),
    ) -> Result<TestDatabase> {
        if let Ok(copy) = self.copy(template, &unique_name()) {
            return Ok(copy);
        }

        // Prepare under a temporary name, so parallel tests never copy a half-built template.
        let draft = self.create_test_database()?;
        prepare(draft.url()).await;
        let name = draft.name();
        self.execute(&format!(
            "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = '{name}'"
        ))?;

        // Losing this race to another test is fine.
        let renamed = self.execute(&format!("ALTER DATABASE \"{name}\" RENAME TO \"{template}\""));
        self.copy(template, &unique_name()).with_context(|| format!("after renaming {name}: {renamed:?}"))
    }

    fn copy(&self, template: &str, name: &str) -> Result<TestDatabase> {
        // The default strategy also writes every page to the log.
        self.execute(&format!("CREATE DATABASE \"{name}\" TEMPLATE \"{template}\" STRATEGY FILE_COPY"))?;
        let mut url = Url::parse(&self.url)?;
        url.set_path(name);
        Ok(TestDatabase { server: self.clone(), name: name.to_owned(), url: url.into() })
    }

    /// Runs SQL in the maintenance database.
    pub fn execute(&self, sql: &str) -> Result<()> {
        execute(&self.url, sql)
    }

    pub(super) fn is_ready(&self) -> bool {
        let Ok(url) = Url::parse(&self.url) else { return false };
        let address = (url.host_str().unwrap_or_default(), url.port().unwrap_or(5432));
        TcpStream::connect(address).is_ok() && self.execute("SELECT 1").is_ok()
    }
}

impl TestDatabase {
    pub fn url(&self) -> &str {
        &self.url
    }

    pub fn name(&self) -> &str {
        &self.name
    }

    pub fn execute(&self, sql: &str) -> Result<()> {
        execute(&self.url, sql)
    }

    pub fn execute_file(&self, file: &Path) -> Result<()> {
        psql(&self.url, &format!("--file={}", file.display()))
    }
}

impl Drop for TestDatabase {
    fn drop(&mut self) {
        // Fails if the server is down; the database is then removed with the server's folder.
        let _ = self.server.execute(&format!("DROP DATABASE IF EXISTS \"{}\" WITH (FORCE)", self.name));
    }
}

fn unique_name() -> String {
    static COUNT: AtomicU32 = AtomicU32::new(0);
    format!("test_{}_{}", std::process::id(), COUNT.fetch_add(1, Ordering::Relaxed))
}

fn execute(url: &str, sql: &str) -> Result<()> {
    psql(url, &format!("--command={sql}"))
}

fn psql(url: &str, argument: &str) -> Result<()> {
    let output = postgres_program("psql")?
        .args(["--no-psqlrc", "--quiet", "--set=ON_ERROR_STOP=1", "--dbname", url, argument])
        .output()
        .context("cannot run psql")?;
    ensure!(output.status.success(), "psql: {}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(())
}

//! Locates server binaries. Prefers `target/servers`, where `make setup` installs the versions from
//! docker-compose.yml, and falls back to Debian's packages.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

const SERVERS_DIR: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../target/servers");

/// Resolves the symlink, which an unprivileged server may not be able to follow.
fn servers_dir() -> Option<PathBuf> {
    Path::new(SERVERS_DIR).canonicalize().ok()
}

/// Builds a command for a PostgreSQL binary, such as `psql`.
pub fn postgres_program(name: &str) -> Result<Command> {
    let newest_debian_version = || {
        let versions = fs::read_dir("/usr/lib/postgresql").ok()?.filter_map(|entry| Some(entry.ok()?.path()));
        let version = |path: &PathBuf| path.file_name()?.to_str()?.parse::<u32>().ok();
        versions.filter(|path| path.join("bin/postgres").is_file()).max_by_key(version)
    };
    let folder = servers_dir()
        .or_else(newest_debian_version)
        .context("PostgreSQL is not installed: run `make setup`")?;
    Ok(Command::new(folder.join("bin").join(name)))
}

/// Builds a command for a RabbitMQ or Erlang binary. Avoids Debian's `/usr/sbin` wrappers, which switch
/// users.
pub(crate) fn rabbit_program(name: &str) -> Result<Command> {
    let (scripts, erlang) = servers_dir().map_or_else(
        || ("/usr/lib/rabbitmq/bin".into(), "/usr/bin".into()),
        |servers| (servers.join("lib/rabbitmq/sbin"), servers.join("bin")),
    );
    ensure!(scripts.is_dir(), "RabbitMQ is not installed: run `make setup`");
    let mut command = Command::new(name);
    command.env("PATH", format!("{}:{}:/usr/bin:/bin", scripts.display(), erlang.display()));
    Ok(command)
}

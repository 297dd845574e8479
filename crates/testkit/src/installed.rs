//! Where the servers' programs are: in `target/servers`, if `make setup` has put the versions of docker-compose.yml there,
//! or else in Debian's packages.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use anyhow::{Context, Result, ensure};

const CURRENT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../target/servers");

/// Without the link, which an unprivileged server may not be able to follow.
fn current() -> Option<PathBuf> {
    Path::new(CURRENT).canonicalize().ok()
}

/// One of PostgreSQL's programs, such as `psql`.
pub fn postgres_program(name: &str) -> Result<Command> {
    let newest_of_debian = || {
        let versions = fs::read_dir("/usr/lib/postgresql").ok()?.filter_map(|entry| Some(entry.ok()?.path()));
        let version = |path: &PathBuf| path.file_name()?.to_str()?.parse::<u32>().ok();
        versions.filter(|path| path.join("bin/postgres").is_file()).max_by_key(version)
    };
    let folder =
        current().or_else(newest_of_debian).context("PostgreSQL is not installed: run `make setup`")?;
    Ok(Command::new(folder.join("bin").join(name)))
}

/// One of RabbitMQ's or Erlang's programs. Not Debian's wrappers in `/usr/sbin`, which would switch users.
pub(crate) fn rabbit_program(name: &str) -> Result<Command> {
    let (scripts, erlang) = current().map_or_else(
        || ("/usr/lib/rabbitmq/bin".into(), "/usr/bin".into()),
        |servers| (servers.join("lib/rabbitmq/sbin"), servers.join("bin")),
    );
    ensure!(scripts.is_dir(), "RabbitMQ is not installed: run `make setup`");
    let mut command = Command::new(name);
    command.env("PATH", format!("{}:{}:/usr/bin:/bin", scripts.display(), erlang.display()));
    Ok(command)
}

//! Runs the system's programs and replaces its files.

use std::fs::Permissions;
use std::io::Write as _;
use std::os::unix::fs::{MetadataExt as _, PermissionsExt as _, fchown};
use std::path::PathBuf;
use std::process::Stdio;
use std::time::Duration;

use anyhow::{Context as _, ensure};
use tempfile::NamedTempFile;
use tokio::process::Command;

/// Long enough to install a package over a slow connection.
const COMMAND_TIMEOUT: Duration = Duration::from_mins(10);

/// Output is shown only on failure.
pub(super) async fn run(program: &str, arguments: &[&str]) -> anyhow::Result<()> {
    let line = format!("`{program} {}`", arguments.join(" "));
    let mut command = Command::new(program);
    command.args(arguments).env("DEBIAN_FRONTEND", "noninteractive").stdin(Stdio::null());
    let output = tokio::time::timeout(COMMAND_TIMEOUT, command.output())
        .await
        .with_context(|| format!("{line} timed out"))?
        .with_context(|| format!("couldn't run {line}"))?;
    ensure!(output.status.success(), "{line} failed:\n{}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(())
}

pub(super) async fn is_active(unit: &str) -> bool {
    run("systemctl", &["is-active", unit]).await.is_ok()
}

/// Writes atomically, keeping an existing file's owner and permissions.
pub(super) fn replace_file(path: &str, text: &str) -> anyhow::Result<()> {
    let write = || {
        let target = std::fs::canonicalize(path).unwrap_or_else(|_| PathBuf::from(path));
        let mut file = NamedTempFile::new_in(target.parent().context("it has no folder")?)?;
        let mut permissions = Permissions::from_mode(0o644);
        if let Ok(existing) = target.metadata() {
            fchown(&file, Some(existing.uid()), Some(existing.gid()))?;
            permissions = existing.permissions();
        }
        file.as_file().set_permissions(permissions)?;
        file.write_all(text.as_bytes())?;
        file.as_file().sync_all()?;
        file.persist(&target)?;
        anyhow::Ok(())
    };
    write().with_context(|| format!("couldn't write {path}"))
}

//! Dumps a PostgreSQL database with PostgreSQL's own programs, which must be on the `PATH`.

use std::collections::HashSet;
use std::fs::{self, File};
use std::io::{self, Seek as _};
use std::path::Path;
use std::process::{Command, Output, Stdio};
use std::thread;

use anyhow::{Context as _, ensure};
use deskbell_runtime::disk_space::SpaceCheckedWriter;
use percent_encoding::percent_decode_str;
use secrecy::{ExposeSecret as _, SecretString};
use url::Url;

use crate::attachments::{FileCounts, REFERENCED_FILES, Transfer, files_dir, object_names, sync_files};
use crate::{create_private, write_atomically};

/// One name for every night, so that a killed backup leaves nothing behind for long.
const UNFINISHED: &str = "unfinished.dump";
/// Names the dump that was made last, for `deploy/restore.sh`. Dates can't tell, because the clock may have been wrong.
const LATEST: &str = "latest";

#[derive(Clone, Debug)]
pub struct PostgresDatabase {
    /// Has no password, because anyone on the machine can read a program's arguments.
    url: Url,
    password: SecretString,
}

impl PostgresDatabase {
    pub fn new(url: &SecretString) -> anyhow::Result<Self> {
        let mut url = Url::parse(url.expose_secret()).context("DATABASE_URL")?;
        let password = percent_decode_str(url.password().unwrap_or_default()).decode_utf8()?.as_ref().into();
        let _may_have_no_host = url.set_password(None);
        Ok(Self { url, password })
    }

    /// Writes a dump to an empty file and reads it back. The file is left at its start.
    pub fn dump_to(&self, mut file: &File) -> anyhow::Result<()> {
        let mut dump = self.client("pg_dump");
        dump.args(["--format=custom", "--no-privileges", "--lock-wait-timeout=5min"]);
        let mut dump =
            dump.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().context("couldn't run pg_dump")?;
        let mut contents = dump.stdout.take().expect("it's piped");

        // Both pipes are read at once, so that neither can fill up. If the disk does, closing the pipe stops pg_dump.
        let (copied, output) = thread::scope(|scope| {
            let copy = scope.spawn(move || io::copy(&mut contents, &mut SpaceCheckedWriter(file)));
            let output = dump.wait_with_output();
            (copy.join().expect("copying doesn't panic"), output)
        });
        copied?;
        check("pg_dump", &output?)?;

        // Converting the dump to SQL decompresses every table, which checks each one's checksum.
        file.rewind()?;
        run(Command::new("pg_restore").arg("--file=/dev/null").stdin(file.try_clone()?))?;
        Ok(file.rewind()?)
    }

    /// Like [`SqliteFile::back_up`](crate::SqliteFile::back_up). Only one may run at a time in a folder.
    pub(crate) fn back_up(
        &self,
        to: &Path,
        files: &[&Path],
    ) -> anyhow::Result<(u64, anyhow::Result<FileCounts>)> {
        let unfinished = to.with_file_name(UNFINISHED);
        let _may_not_exist = fs::remove_file(&unfinished);
        let file = create_private(&unfinished)?;
        self.dump_to(&file).inspect_err(|_| drop(fs::remove_file(&unfinished)))?;
        file.sync_all()?;

        // The dump goes first, so that every attachment it lists already exists.
        let counts = match files {
            [] => Ok(FileCounts::default()),
            _ => self
                .file_names()
                .and_then(|names| sync_files(&names, files, &files_dir(to), Transfer::Link, |_| {})),
        };

        fs::rename(&unfinished, to)?;
        write_atomically(&to.with_file_name(LATEST), &to.file_name().unwrap_or_default().to_string_lossy())?;
        File::open(to.parent().unwrap_or(to))?.sync_all()?;
        Ok((file.metadata()?.len(), counts))
    }

    /// More than a dump takes, since that's compressed and has no indexes.
    pub(crate) fn total_bytes(&self) -> anyhow::Result<u64> {
        Ok(self.query("SELECT pg_database_size(current_database())")?.trim().parse()?)
    }

    fn file_names(&self) -> anyhow::Result<HashSet<String>> {
        let parse = |row: &str| {
            let (key, thumbnail_bytes) = row.split_once('|')?;
            Some((key.parse().ok()?, thumbnail_bytes.parse().ok()?))
        };
        let rows: Option<Vec<_>> = self.query(REFERENCED_FILES)?.lines().map(parse).collect();
        Ok(object_names(&rows.context("couldn't read the list of attachments")?))
    }

    pub(crate) fn query(&self, sql: &str) -> anyhow::Result<String> {
        run(self.client("psql").args(["--no-psqlrc", "--no-align", "--tuples-only", "--command", sql]))
    }

    fn client(&self, program: &str) -> Command {
        let mut command = Command::new(program);
        command.args(["--no-password", "--dbname", self.url.as_str()]).stdin(Stdio::null());
        command.env("PGPASSWORD", self.password.expose_secret()).env("PGCONNECT_TIMEOUT", "30");
        command
    }
}

/// Returns the program's output.
fn run(command: &mut Command) -> anyhow::Result<String> {
    let program = command.get_program().display().to_string();
    let output = command.output().with_context(|| format!("couldn't run {program}"))?;
    check(&program, &output)?;
    Ok(String::from_utf8(output.stdout)?)
}

fn check(program: &str, output: &Output) -> anyhow::Result<()> {
    // A program that's killed prints nothing, so its status is the only clue.
    let errors = String::from_utf8_lossy(&output.stderr);
    let reason = if errors.trim().is_empty() { output.status.to_string() } else { errors.trim().to_owned() };
    ensure!(output.status.success(), "{program} failed: {reason}");
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn killed_program_has_a_reason() {
        let error = run(Command::new("sh").args(["-c", "kill -KILL $$"])).unwrap_err();
        assert_eq!(error.to_string(), "sh failed: signal: 9 (SIGKILL)");
    }
}

//! What an upload reads.

use std::fs::File;
use std::io::Read as _;
use std::path::PathBuf;

use anyhow::{Context as _, ensure};
use deskbell_backup::{PostgresDatabase, SqliteFile};
use deskbell_files::Storage;
use deskbell_store::Store;

use crate::manifest::Format;

const PG_DUMP_MAGIC: [u8; 5] = *b"PGDMP";

#[derive(Clone, Debug)]
pub struct Source {
    pub store: Store,
    pub files: Option<Storage>,
    pub database: SourceDatabase,
}

#[derive(Clone, Debug)]
pub enum SourceDatabase {
    /// The live file. Temporary files go in its folder.
    Sqlite(PathBuf),
    /// A fresh dump. Temporary files go in its folder.
    PgDump(PathBuf),
    Postgres {
        server: PostgresDatabase,
        temp_folder: PathBuf,
    },
}

impl SourceDatabase {
    pub(crate) const fn format(&self) -> Format {
        match self {
            Self::Sqlite(_) => Format::Sqlite,
            Self::PgDump(_) | Self::Postgres { .. } => Format::PgDump,
        }
    }

    pub(crate) fn temp_folder(&self) -> anyhow::Result<PathBuf> {
        match self {
            Self::Sqlite(file) | Self::PgDump(file) => {
                Ok(std::path::absolute(file)?.parent().context("the database must be a file")?.to_owned())
            }
            Self::Postgres { temp_folder, .. } => Ok(temp_folder.clone()),
        }
    }

    /// Opens a copy that won't change. Blocks.
    pub(crate) fn open_copy(&self) -> anyhow::Result<File> {
        match self {
            Self::Sqlite(path) => {
                let live = SqliteFile::new(path);
                Ok(File::open(live.snapshot_next_to(&live)?.path())?)
            }
            Self::PgDump(path) => {
                let mut magic = [0; PG_DUMP_MAGIC.len()];
                let read = File::open(path).and_then(|mut dump| dump.read_exact(&mut magic));
                ensure!(
                    read.is_ok() && magic == PG_DUMP_MAGIC,
                    "{} isn't a readable file from `pg_dump --format=custom`",
                    path.display()
                );
                Ok(File::open(path)?)
            }
            Self::Postgres { server, temp_folder } => {
                let dump = tempfile::tempfile_in(temp_folder)?;
                server.dump_to(&dump)?;
                Ok(dump)
            }
        }
    }
}

//! Backups in an S3 bucket.
//!
//! ```text
//! deskbell-3f2a9c41d07e/                One database. A new or restored one gets a new folder.
//!   files/ID.full                       Attachments never change, so the backups share them.
//!   databases/000042-2027-01-31.gz      A SQLite file or a PostgreSQL dump.
//!   manifests/000042-2027-01-31.json    Sizes and checksums. Written last: without it, there is no backup.
//! ```
//!
//! A database only ever deletes from its own folder, and only after reading its new backup back.

mod attachments;
mod catalog;
mod download;
mod manifest;
mod prune;
mod source;
mod transfer;
mod upload;

pub use catalog::{Backup, Catalog};
pub use download::PendingAttachments;
pub use manifest::Format;
pub use source::{Source, SourceDatabase};
pub use upload::Uploaded;

use std::{fmt, io};

use anyhow::{Context as _, ensure};
use deskbell_domain::{FileId, SystemClock};
use deskbell_files::{Storage, with_retries};
use deskbell_runtime::settings::{Bucket, FileLocation};

/// Backups are kept for this many of the days that have any.
pub const DAYS_KEPT: u16 = 30;

#[derive(Clone, Debug)]
pub struct OffsiteBackups {
    bucket: Storage,
}

impl OffsiteBackups {
    /// Performs no I/O.
    pub fn open(bucket: Bucket) -> anyhow::Result<Self> {
        Ok(Self { bucket: Storage::open(FileLocation::Bucket(Box::new(bucket)))? })
    }

    /// Tests each permission that backups need.
    pub async fn probe(&self) -> anyhow::Result<()> {
        let name = FileId::mint(&SystemClock).to_string();
        let key = format!("probes/{name}");
        self.write(&key, &[0]).await.context("couldn't write")?;
        let listed = self.bucket.list("probes/").await.context("couldn't list");
        let read = transfer::read_to_memory(&self.bucket, &key, 1).await.context("couldn't read");
        self.delete(&key).await.context("couldn't delete")?;
        ensure!(listed?.sizes.contains_key(&name) && read? == [0], "a test file went missing");
        Ok(())
    }

    async fn write(&self, key: &str, bytes: &[u8]) -> io::Result<()> {
        with_retries(|| self.bucket.write(key, bytes.to_vec())).await
    }

    async fn delete(&self, key: &str) -> io::Result<()> {
        with_retries(|| self.bucket.delete(key)).await
    }
}

impl fmt::Display for OffsiteBackups {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.bucket.fmt(f)
    }
}

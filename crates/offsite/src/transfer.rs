//! Moves objects in constant memory, with checksums.

use std::fs::File;
use std::io::{self, ErrorKind, Seek as _, Write};

use anyhow::ensure;
use deskbell_files::{Storage, with_retries};
use deskbell_runtime::disk_space::SpaceCheckedWriter;
use flate2::Compression;
use flate2::write::GzEncoder;
use futures_util::TryStreamExt as _;
use sha2::{Digest as _, Sha256};

use crate::manifest::Checksum;

/// An object's contents in an unnamed temporary file, which a killed process can't leave behind.
pub(crate) struct Staged {
    pub(crate) file: File,
    pub(crate) checksum: Checksum,
}

impl Staged {
    /// `None` if the object is missing or too short.
    pub(crate) async fn fetch(
        from: &Storage,
        name: &str,
        bytes: u64,
        mut file: File,
    ) -> io::Result<Option<Self>> {
        let download = || async {
            (&file).rewind()?;
            read(from, name, bytes, SpaceCheckedWriter(&file)).await
        };
        let checksum = with_retries(download).await?;
        file.rewind()?;
        Ok(checksum.map(|checksum| Self { file, checksum }))
    }

    /// Blocks.
    pub(crate) fn compress(mut source: File, mut file: File) -> io::Result<Self> {
        let mut encoder =
            GzEncoder::new(HashingWriter::new(SpaceCheckedWriter(&file)), Compression::default());
        io::copy(&mut source, &mut encoder)?;
        let checksum = encoder.finish()?.finish();
        file.rewind()?;
        Ok(Self { file, checksum })
    }

    /// Writes the object and reads it back.
    pub(crate) async fn store(self, to: &Storage, name: &str) -> anyhow::Result<Checksum> {
        let upload = || async {
            (&self.file).rewind()?;
            to.copy(name, self.file.try_clone()?, self.checksum.bytes).await
        };
        with_retries(upload).await?;
        ensure!(is_intact(to, name, &self.checksum).await?, "{name} was damaged while being stored");
        Ok(self.checksum)
    }
}

pub(crate) async fn is_intact(storage: &Storage, name: &str, expected: &Checksum) -> io::Result<bool> {
    Ok(with_retries(|| read(storage, name, expected.bytes, io::sink())).await?.as_ref() == Some(expected))
}

/// Reads a small object. It's incomplete if it's missing or too short.
pub(crate) async fn read_to_memory(from: &Storage, name: &str, bytes: u64) -> io::Result<Vec<u8>> {
    let download = || async {
        let mut contents = Vec::new();
        read(from, name, bytes, &mut contents).await?;
        Ok(contents)
    };
    with_retries(download).await
}

/// Whether the object is damaged or archived, so that trying again later won't help.
pub(crate) fn is_permanent(error: &io::Error) -> bool {
    error.kind() == ErrorKind::InvalidData
}

/// Explains why one object can't be read. Fails instead if the disk is full or the whole bucket is unavailable.
pub(crate) async fn reason_to_skip(bucket: &Storage, name: &str, error: io::Error) -> io::Result<String> {
    if error.kind() == ErrorKind::StorageFull || bucket.list("").await.is_err() {
        return Err(error);
    }
    Ok(format!("{name} ({error})"))
}

/// `None` if the object is missing or too short.
async fn read(from: &Storage, name: &str, bytes: u64, to: impl Write) -> io::Result<Option<Checksum>> {
    if bytes == 0 {
        return Ok(None);
    }

    let mut writer = HashingWriter::new(to);
    let copy = async {
        let mut chunks = from.read(name, 0..bytes).await?;
        while writer.bytes <= bytes
            && let Some(chunk) = chunks.try_next().await?
        {
            writer.write_all(&chunk)?;
        }
        io::Result::Ok(())
    };

    match copy.await {
        Ok(()) => Ok((writer.bytes == bytes).then(|| writer.finish())),
        Err(error) if matches!(error.kind(), ErrorKind::NotFound | ErrorKind::UnexpectedEof) => Ok(None),
        Err(error) => Err(error),
    }
}

struct HashingWriter<W> {
    inner: W,
    hasher: Sha256,
    bytes: u64,
}

impl<W> HashingWriter<W> {
    fn new(inner: W) -> Self {
        Self { inner, hasher: Sha256::new(), bytes: 0 }
    }

    fn finish(self) -> Checksum {
        let sha256 = self.hasher.finalize().iter().map(|byte| format!("{byte:02x}")).collect();
        Checksum { bytes: self.bytes, sha256 }
    }
}

impl<W: Write> Write for HashingWriter<W> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        let written = self.inner.write(bytes)?;
        self.hasher.update(&bytes[..written]);
        self.bytes += written as u64;
        Ok(written)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.inner.flush()
    }
}

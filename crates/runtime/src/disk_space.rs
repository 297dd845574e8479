//! Reserves part of each disk for the database, so that attachments, backups, and imports can't stop chats.

use std::fs::File;
use std::io::{self, Write};
use std::path::Path;

use rustix::fs::{StatVfs, fstatvfs, statvfs};

const MB: u64 = 1_000_000;
/// The reserve is a tenth of the disk, within these limits.
const RESERVE_BYTES_MIN: u64 = 50 * MB;
const RESERVE_BYTES_MAX: u64 = 2_000 * MB;

#[derive(Clone, Copy, Debug)]
pub struct DiskSpace {
    pub free_bytes: u64,
    pub reserve_bytes: u64,
}

impl DiskSpace {
    pub fn at(path: &Path) -> io::Result<Self> {
        Ok(Self::new(&statvfs(path)?))
    }

    fn new(disk: &StatVfs) -> Self {
        let [total, free] = [disk.f_blocks, disk.f_bavail].map(|blocks| blocks.saturating_mul(disk.f_frsize));
        Self {
            // Some network file systems report no size.
            free_bytes: if total == 0 { u64::MAX } else { free },
            reserve_bytes: (total / 10).clamp(RESERVE_BYTES_MIN, RESERVE_BYTES_MAX),
        }
    }

    /// Fails with [`io::ErrorKind::StorageFull`] if writing this much would use the reserve.
    pub fn require(self, bytes: u64) -> io::Result<()> {
        if self.free_bytes.saturating_sub(bytes) >= self.reserve_bytes {
            return Ok(());
        }
        let needed = bytes.div_ceil(MB);
        let reserve = self.reserve_bytes.div_ceil(MB);
        let free = self.free_bytes / MB;
        let message = format!(
            "not enough disk space: this needs {needed} MB plus a reserve of {reserve} MB, and {free} MB is free"
        );
        Err(io::Error::new(io::ErrorKind::StorageFull, message))
    }
}

/// Writes to a file without using the reserve. It asks the file system before each write, so everything that other
/// uploads and processes have written so far counts.
pub struct SpaceCheckedWriter<'a>(pub &'a File);

impl Write for SpaceCheckedWriter<'_> {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        DiskSpace::new(&fstatvfs(self.0)?).require(bytes.len() as u64)?;
        self.0.write(bytes)
    }

    fn flush(&mut self) -> io::Result<()> {
        self.0.flush()
    }
}

//! Checks the free space on the disks that hold the SQLite database and the attachments.

use std::path::PathBuf;

use deskbell_runtime::Settings;
use deskbell_runtime::disk_space::DiskSpace;

use crate::{Check, Doctor, Subject};

/// Uploads to a bucket are buffered in the temporary folder.
pub(crate) fn watched_paths(settings: &Settings) -> Vec<PathBuf> {
    let files = settings.file_location().map(|_| settings.file_folder().unwrap_or_else(std::env::temp_dir));
    settings.database.file().map(PathBuf::from).into_iter().chain(files).collect()
}

impl Doctor {
    /// Reports the disk that's closest to its reserve. `None` if nothing is stored on this machine.
    pub fn check_disk(&self) -> Option<Check> {
        let disks = self.disk_paths.iter().filter_map(|path| Some((path, DiskSpace::at(path).ok()?)));
        let (path, disk) = disks.min_by_key(|(_, disk)| disk.free_bytes / disk.reserve_bytes)?;

        let [free, reserve] = [disk.free_bytes, disk.reserve_bytes].map(format_size);
        let remedy = format!("Free up or add space on the disk that holds {}.", path.display());
        let check = match disk.free_bytes / disk.reserve_bytes {
            0 => Check::failed(
                Subject::Disk,
                format!(
                    "only {free} is free, so new attachments and backups are paused to leave room for chats"
                ),
            ),
            1 => Check::warning(
                Subject::Disk,
                format!("only {free} is free, and new attachments and backups will pause at {reserve}"),
            ),
            _ => return Some(Check::ok(Subject::Disk, format!("{free} is free"))),
        };
        Some(check.with_remedy(remedy))
    }
}

fn format_size(bytes: u64) -> String {
    match bytes / 1_000_000 {
        megabytes @ ..1_000 => format!("{megabytes} MB"),
        megabytes => format!("{:.1} GB", megabytes as f64 / 1_000.0),
    }
}

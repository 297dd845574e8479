//! Deletes expired backups. Manifests go first, so an interruption never leaves one without its objects.

use std::collections::BTreeSet;
use std::io;

use crate::catalog::Entry;
use crate::manifest::{BackupName, is_attachment};
use crate::{DAYS_KEPT, OffsiteBackups};

impl OffsiteBackups {
    /// `unused` names the attachments that `newest` doesn't list.
    pub(crate) async fn prune(
        &self,
        newest: &Entry,
        earlier: &[Entry],
        mut unused: Vec<String>,
        skipped: &mut Vec<String>,
    ) -> io::Result<()> {
        let folder = &newest.folder;
        let (expired, kept) = earlier.split_at(count_expired(newest, earlier));
        for entry in expired {
            self.delete(&folder.manifest(&entry.name)).await?;
        }

        for object in self.bucket.list(&folder.databases()).await?.sizes.keys() {
            if let Some(name) = BackupName::parse(object, ".gz")
                && name < newest.name
                && kept.iter().all(|entry| entry.name != name)
            {
                self.delete(&folder.database(&name)).await?;
            }
        }

        unused.retain(|name| is_attachment(name));
        for entry in kept {
            if unused.is_empty() {
                break;
            }
            // An unreadable manifest may list any of them.
            let Some(manifest) = self.manifest_or_skip(entry, skipped).await? else { return Ok(()) };
            unused.retain(|name| !manifest.files.contains_key(name));
        }

        for name in unused {
            self.delete(&(folder.files() + &name)).await?;
        }
        Ok(())
    }
}

/// Counts dates, so that neither many backups in one day nor a long gap can use up the history.
fn count_expired(newest: &Entry, earlier: &[Entry]) -> usize {
    let mut dates = BTreeSet::from([&newest.name.date]);
    let last_expired = earlier.iter().rposition(|entry| {
        dates.insert(&entry.name.date);
        dates.len() > usize::from(DAYS_KEPT)
    });
    last_expired.map_or(0, |index| index + 1)
}

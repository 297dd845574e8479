use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, Write as _};
use std::ops::Range;
use std::os::unix::fs::{DirBuilderExt as _, FileExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use futures_util::{StreamExt as _, stream};

use super::{Pieces, blocking};

const PIECE_BYTES: usize = 64 * 1024;

pub(super) fn make(folder: &Path) -> io::Result<()> {
    DirBuilder::new().recursive(true).mode(0o700).create(folder).map_err(|error| named(folder, &error))
}

pub(super) fn named(folder: &Path, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", folder.display()))
}

/// No temporary name is needed, since files aren't read until the database marks them as stored.
pub(super) async fn write(path: PathBuf, bytes: Vec<u8>) -> io::Result<()> {
    blocking(move || {
        let mut file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&path)?;
        file.write_all(&bytes)?;
        file.sync_all()?;
        let _not_on_every_disk = path.parent().map(|folder| File::open(folder)?.sync_all());
        Ok(())
    })
    .await
}

pub(super) async fn read(path: PathBuf, range: Range<u64>) -> io::Result<Pieces> {
    let (file, end) = (Arc::new(blocking(move || File::open(path)).await?), range.end);
    let pieces = stream::iter(range.step_by(PIECE_BYTES)).then(move |at| {
        let file = Arc::clone(&file);
        blocking(move || {
            let mut piece = vec![0; PIECE_BYTES.min((end - at) as usize)];
            file.read_exact_at(&mut piece, at).map(|()| piece.into())
        })
    });
    Ok(pieces.boxed())
}

pub(super) async fn delete(path: PathBuf) -> io::Result<()> {
    blocking(move || fs::remove_file(path)).await
}

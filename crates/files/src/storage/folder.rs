use std::fs::{self, DirBuilder, File, OpenOptions};
use std::io::{self, BufReader, Read};
use std::ops::Range;
use std::os::unix::fs::{DirBuilderExt as _, FileExt as _, OpenOptionsExt as _};
use std::path::{Path, PathBuf};
use std::sync::Arc;

use deskbell_runtime::disk_space::SpaceCheckedWriter;
use futures_util::{StreamExt as _, stream};

use super::{ByteStream, blocking};

const CHUNK_BYTES: usize = 64 * 1024;

pub(super) fn create(folder: &Path) -> io::Result<()> {
    DirBuilder::new()
        .recursive(true)
        .mode(0o700)
        .create(folder)
        .map_err(|error| error_with_path(folder, &error))
}

pub(super) fn error_with_path(folder: &Path, error: &io::Error) -> io::Error {
    io::Error::new(error.kind(), format!("{}: {error}", folder.display()))
}

/// No temporary name is needed, since files aren't read until the database marks them as stored.
pub(super) async fn write(path: PathBuf, source: impl Read + Send + 'static) -> io::Result<()> {
    blocking(move || {
        let file = OpenOptions::new().write(true).create(true).truncate(true).mode(0o600).open(&path)?;
        io::copy(&mut BufReader::with_capacity(CHUNK_BYTES, source), &mut SpaceCheckedWriter(&file))
            .and_then(|_| file.sync_all())
            .inspect_err(|_| drop(fs::remove_file(&path)))?;
        let _best_effort = path.parent().map(|folder| File::open(folder)?.sync_all());
        Ok(())
    })
    .await
}

pub(super) async fn read(path: PathBuf, range: Range<u64>) -> io::Result<ByteStream> {
    Ok(stream(blocking(move || File::open(path)).await?, range))
}

pub(super) fn stream(file: File, range: Range<u64>) -> ByteStream {
    let file = Arc::new(file);
    let end = range.end;
    let chunks = stream::iter(range.step_by(CHUNK_BYTES)).then(move |at| {
        let file = Arc::clone(&file);
        blocking(move || {
            let mut chunk = vec![0; CHUNK_BYTES.min((end - at) as usize)];
            file.read_exact_at(&mut chunk, at).map(|()| chunk.into())
        })
    });
    chunks.boxed()
}

pub(super) async fn delete(path: PathBuf) -> io::Result<()> {
    blocking(move || fs::remove_file(path)).await
}

use std::fs::File;
use std::io::{BufRead as _, BufReader, Read as _};
use std::path::Path;

use anyhow::{Context as _, bail, ensure};

use crate::export::format::{FORMAT, Line};

const LINE_BYTES_MAX: u64 = 256 << 20;
const OTHER_FILE: &str =
    "this is no file of \"Everything\" in UTF-8: download that in the panel, under Connections";
const BROKEN_OFF: &str = "the file has broken off: download it again";

/// Checks the first line and the last, and passes over empty ones.
pub(super) struct Lines {
    file: BufReader<File>,
    number: u64,
    filled: u64,
    has_ended: bool,
}

impl Lines {
    pub(super) fn open(path: &Path) -> anyhow::Result<Self> {
        let file = File::open(path).with_context(|| format!("{} cannot be read", path.display()))?;
        Ok(Self { file: BufReader::new(file), number: 0, filled: 0, has_ended: false })
    }

    pub(super) const fn number(&self) -> u64 {
        self.number
    }

    pub(super) fn next_line(&mut self) -> anyhow::Result<Option<Line>> {
        let Some(bytes) = self.next_filled()? else {
            ensure!(self.has_ended, if self.filled == 0 { OTHER_FILE } else { BROKEN_OFF });
            return Ok(None);
        };
        ensure!(
            !self.has_ended,
            "line {} stands behind the last one: import one file at a time",
            self.number
        );
        let line = serde_json::from_slice(bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes));
        match (self.filled, line) {
            (1, Ok(Line::Deskbell { format, .. })) if format > FORMAT => {
                bail!("a newer release has written this file: update Deskbell")
            }
            (1, Ok(line @ Line::Deskbell { .. })) => Ok(Some(line)),
            (1, _) => bail!(OTHER_FILE),
            (filled, Ok(Line::End { lines })) => {
                ensure!(
                    lines == filled,
                    "the last line counts {lines} lines, but there are {filled}: download the file again"
                );
                self.has_ended = true;
                self.next_line()
            }
            (_, Err(error)) if error.is_eof() => bail!("line {}: {BROKEN_OFF}", self.number),
            (_, line) => Ok(Some(line.with_context(|| format!("line {}", self.number))?)),
        }
    }

    fn next_filled(&mut self) -> anyhow::Result<Option<Vec<u8>>> {
        loop {
            let mut bytes = Vec::new();
            if (&mut self.file).take(LINE_BYTES_MAX).read_until(b'\n', &mut bytes)? == 0 {
                return Ok(None);
            }
            self.number += 1;
            if !bytes.trim_ascii().is_empty() {
                self.filled += 1;
                return Ok(Some(bytes));
            }
        }
    }
}

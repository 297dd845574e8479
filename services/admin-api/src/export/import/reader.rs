use std::collections::BTreeSet;
use std::fs::File;
use std::io::{BufRead as _, BufReader, Read as _};
use std::path::Path;

use anyhow::{Context as _, bail, ensure};
use serde_json::Value;

use crate::export::format::{FORMAT, Line};

const LINE_BYTES_MAX: u64 = 256 << 20;
const WARNINGS_MAX: usize = 20;
const NOT_AN_EXPORT: &str = "this file isn't a full Deskbell export in UTF-8; download one from \
                          Settings > Integrations > Export data";
const TRUNCATED: &str = "the file is incomplete; download it again";

/// Reads an export, validating the first and last lines and skipping blank ones.
pub(super) struct LineReader {
    file: BufReader<File>,
    number: u64,
    non_blank: u64,
    has_ended: bool,
    size: u64,
    position: u64,
    /// The unknown fields reported so far. `None` disables the warnings.
    unknown: Option<BTreeSet<String>>,
}

impl LineReader {
    pub(super) fn open(path: &Path, warns: bool) -> anyhow::Result<Self> {
        let file = File::open(path).with_context(|| format!("couldn't read {}", path.display()))?;
        let size = file.metadata()?.len();
        let unknown = warns.then(BTreeSet::new);
        Ok(Self {
            file: BufReader::new(file),
            number: 0,
            non_blank: 0,
            has_ended: false,
            size,
            position: 0,
            unknown,
        })
    }

    pub(super) fn percent(&self) -> u64 {
        (self.position * 100).checked_div(self.size).unwrap_or(0)
    }

    pub(super) const fn number(&self) -> u64 {
        self.number
    }

    pub(super) fn next_line(&mut self) -> anyhow::Result<Option<Line>> {
        let Some(bytes) = self.next_non_blank()? else {
            ensure!(self.has_ended, if self.non_blank == 0 { NOT_AN_EXPORT } else { TRUNCATED });
            return Ok(None);
        };
        ensure!(
            !self.has_ended,
            "line {}: unexpected data after the end of the export; import one file at a time",
            self.number
        );

        let bytes = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(&bytes);
        let line = serde_json::from_slice(bytes);
        if let Ok(line) = &line {
            self.warn_about_unknown_fields(bytes, line)?;
        }

        match (self.non_blank, line) {
            (1, Ok(Line::Deskbell { format, .. })) if format > FORMAT => {
                bail!("this file was exported by a newer version; upgrade Deskbell to import it")
            }
            (1, Ok(line @ Line::Deskbell { .. })) => Ok(Some(line)),
            (1, Err(error)) => bail!(header_problem(bytes, &error)),
            (1, _) => bail!(NOT_AN_EXPORT),
            (non_blank, Ok(Line::End { lines })) => {
                ensure!(
                    lines == non_blank,
                    "expected {lines} lines but found {non_blank}; download the file again"
                );
                self.has_ended = true;
                self.next_line()
            }
            (_, Err(error)) if error.is_eof() => bail!("line {}: {TRUNCATED}", self.number),
            (_, line) => Ok(Some(line.with_context(|| format!("line {}", self.number))?)),
        }
    }

    fn warn_about_unknown_fields(&mut self, bytes: &[u8], line: &Line) -> serde_json::Result<()> {
        let Some(reported) = &mut self.unknown else { return Ok(()) };
        for field in dropped_fields(&serde_json::from_slice(bytes)?, &serde_json::to_value(line)?) {
            if reported.len() < WARNINGS_MAX && reported.insert(field.to_owned()) {
                tracing::warn!(
                    "line {}: ignoring the unknown field {field:?}, here and on later lines",
                    self.number
                );
            }
        }
        Ok(())
    }

    fn next_non_blank(&mut self) -> anyhow::Result<Option<Vec<u8>>> {
        loop {
            let mut bytes = Vec::new();
            if (&mut self.file).take(LINE_BYTES_MAX).read_until(b'\n', &mut bytes)? == 0 {
                return Ok(None);
            }
            self.number += 1;
            self.position += bytes.len() as u64;
            if !bytes.trim_ascii().is_empty() {
                self.non_blank += 1;
                return Ok(Some(bytes));
            }
        }
    }
}

fn header_problem(bytes: &[u8], error: &serde_json::Error) -> String {
    match serde_json::from_slice::<Value>(bytes).ok().filter(|line| line["type"] == "deskbell") {
        Some(line) if line["format"].is_u64() => format!("line 1: {error}"),
        Some(_) => format!("line 1: \"format\" must be the number {FORMAT}, without quotes"),
        None => wrong_format(bytes).map_or_else(|| NOT_AN_EXPORT.to_owned(), str::to_owned),
    }
}

fn wrong_format(first_line: &[u8]) -> Option<&'static str> {
    Some(match first_line.trim_ascii() {
        [b'[', ..] => {
            "this file is a JSON array, but an import needs JSON Lines, with one object per line. Download a full \
             export from Settings > Integrations > Export data, or convert your own file with: jq -c '.[]'"
        }
        b"{" => {
            "this file is indented JSON, but an import needs one object per line. Convert it with: jq -c ."
        }
        [0xff, 0xfe, ..] | [0xfe, 0xff, ..] => "this file is UTF-16; save it as UTF-8",
        [0x1f, 0x8b, ..] | [b'P', b'K', 3, 4, ..] => "this file is compressed; extract it first",
        line if line.starts_with(b"SQLite format 3") => "this file is a backup; use `deskbell restore`",
        _ => return None,
    })
}

/// Returns the names of non-empty fields in `input` that parsing discarded.
fn dropped_fields<'a>(input: &'a Value, parsed: &Value) -> Vec<&'a str> {
    let in_field = |(name, value): (&'a String, &'a Value)| match parsed.get(name) {
        Some(parsed) => dropped_fields(value, parsed),
        None if value.is_null() || *value == false || value.as_array().is_some_and(Vec::is_empty) => {
            Vec::new()
        }
        None => vec![name.as_str()],
    };
    match (input, parsed) {
        (Value::Object(fields), _) => fields.iter().flat_map(in_field).collect(),
        (Value::Array(input), Value::Array(parsed)) => {
            input.iter().zip(parsed).flat_map(|(input, parsed)| dropped_fields(input, parsed)).collect()
        }
        _ => Vec::new(),
    }
}

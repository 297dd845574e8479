//! Reads `.env`, so that one file serves both this process and Docker Compose.
//!
//! Compose, shells and dotenv libraries treat a few characters differently. Ambiguous values are rejected.

use dotenvor::{Entry, Error};

use super::env_names;
use super::error::{Origin, SettingProblem};
use super::layers::SettingsFile;

pub(super) struct Variable {
    pub(super) name: String,
    pub(super) value: String,
    pub(super) origin: Origin,
}

/// All variables, including other programs'. Errors omit values, which may be passwords.
pub(super) fn read(file: &SettingsFile) -> Result<Vec<Variable>, Vec<SettingProblem>> {
    let entries = entries(file).map_err(|error| vec![parse_problem(file, &error)])?;
    let is_ours = |entry: &Entry| env_names::key_for(&entry.key).is_some();
    let (ambiguous, plain): (Vec<Entry>, Vec<Entry>) =
        entries.into_iter().partition(|entry| is_ours(entry) && is_ambiguous(entry, &file.text));
    if ambiguous.is_empty() {
        let empty = lines(file).filter_map(emptied_name).map(|name| Variable::new(file, name, ""));
        let filled = plain.iter().map(|entry| Variable::new(file, &entry.key, &entry.value));
        return Ok(empty.chain(filled).collect());
    }
    let problem = |entry: Entry| SettingProblem {
        detail: "the value contains $ or #, which are special characters in Docker Compose and shells; \
             wrap it in single quotes, as in NAME='pa$$word', or in double quotes if it has no $, as in \
             NAME=\"Joe's #1\""
            .to_owned(),
        origin: format!("{}, line {}", file.name, entry.line),
        name: entry.key,
    };
    Err(ambiguous.into_iter().map(problem).collect())
}

pub(super) fn value_of(file: &SettingsFile, name: &str) -> Option<String> {
    entries(file).ok()?.into_iter().find(|entry| entry.key == name).map(|entry| entry.value)
}

fn entries(file: &SettingsFile) -> Result<Vec<Entry>, Error> {
    // The parser keeps a name's last value, but an empty one left over from `.env.example` must not override anything.
    let text: String = lines(file)
        .map(|line| if emptied_name(line).is_some() { format!("#{line}") } else { line.to_owned() })
        .collect();
    dotenvor::parse_str(&text)
}

fn lines(file: &SettingsFile) -> impl Iterator<Item = &str> {
    // Windows Notepad writes a byte order mark.
    file.text.trim_start_matches('\u{feff}').split_inclusive(['\n', '\r'])
}

/// The setting that this line assigns an empty value, if any.
fn emptied_name(line: &str) -> Option<&str> {
    let (name, value) = line.split_once('=')?;
    let is_empty = ["", "\"\"", "''"].contains(&value.trim());
    Some(name.trim()).filter(|name| is_empty && env_names::key_for(name).is_some())
}

impl Variable {
    fn new(file: &SettingsFile, name: &str, value: &str) -> Self {
        let origin = Origin::Variable { name: name.to_owned(), source: file.name.clone() };
        Self { name: name.to_owned(), value: strip_smart_quotes(value).to_owned(), origin }
    }
}

/// Strips the typographic quotes that word processors insert.
fn strip_smart_quotes(value: &str) -> &str {
    const MARKS: [(char, char); 4] = [('“', '”'), ('„', '“'), ('‘', '’'), ('«', '»')];
    let bare = |(opening, closing)| value.strip_circumfix(opening, closing);
    MARKS.into_iter().find_map(bare).unwrap_or(value)
}

fn parse_problem(file: &SettingsFile, error: &Error) -> SettingProblem {
    let detail = match error {
        Error::Parse(error) => format!("line {} is not NAME=value: {}", error.line, error.kind),
        other => other.to_string(),
    };
    SettingProblem { name: file.name.clone(), origin: "settings file".to_owned(), detail }
}

/// Whether another parser would substitute a variable or see a comment.
fn is_ambiguous(entry: &Entry, text: &str) -> bool {
    let line = usize::try_from(entry.line).unwrap_or_default().saturating_sub(1);
    // The parser also counts a lone carriage return as a line end.
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let raw = text.lines().nth(line).and_then(|line| line.split_once('=')).map_or("", |(_, value)| value);
    match raw.trim_start().chars().next() {
        Some('\'') => false,
        Some('"') => entry.value.contains('$'),
        _ => {
            let before_hash = raw.split_once('#').map(|(before, _)| before);
            entry.value.contains('$') || before_hash.is_some_and(|text| !text.ends_with([' ', '\t']))
        }
    }
}

//! Merges defaults, files and the environment, tracking each value's origin.
//!
//! Only key names are validated here; values are validated when the sections are read.

use std::collections::{BTreeMap, BTreeSet};

use config::{Config, ConfigError, File, FileFormat, Map, Source, Value, ValueKind};
use serde::de::DeserializeOwned;

use super::dotenv::{self, Variable};
use super::error::{Origin, SettingProblem, SettingsError};
use super::{env_names, stray_variables};

const DEFAULTS: &str = include_str!("defaults.toml");
const SUGGESTION_SIMILARITY_MIN: f64 = 0.8;

#[derive(Debug, Clone)]
pub struct SettingsFile {
    /// Shown in error messages.
    pub name: String,
    pub text: String,
    pub format: SettingsFormat,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum SettingsFormat {
    Toml,
    /// `NAME=value`, with the environment's names.
    DotEnv,
}

/// All keys, as `section.key`, sorted.
pub fn keys() -> Vec<String> {
    Layers::defaults().known
}

/// All values by `section.key`, and the problems found so far.
pub(super) struct Layers {
    values: BTreeMap<String, (Origin, Value)>,
    /// Keys that a file or the environment assigns, even if only an empty value.
    assigned: BTreeSet<String>,
    known: Vec<String>,
    files: Vec<String>,
    /// Misspelled variables, each with its likely intended key.
    typos: Vec<(String, Misspelling)>,
    /// Variables that don't stop a process, but fail `check-settings`.
    strays: Vec<SettingProblem>,
    problems: Vec<SettingProblem>,
}

/// An unknown variable whose name is close to a setting's.
#[derive(Debug, Clone)]
pub(super) struct Misspelling {
    pub(super) name: String,
    /// `environment`, or the file's name.
    pub(super) source: String,
    /// The name of the setting that was probably meant.
    pub(super) suggestion: String,
}

/// Adapts a flat map to the `config` crate.
#[derive(Debug, Clone)]
struct FlatSource(Map<String, Value>);

impl Source for FlatSource {
    fn clone_into_box(&self) -> Box<dyn Source + Send + Sync> {
        Box::new(self.clone())
    }

    fn collect(&self) -> Result<Map<String, Value>, ConfigError> {
        Ok(self.0.clone())
    }
}

impl Layers {
    /// The embedded defaults, which also define the valid keys.
    pub(super) fn defaults() -> Self {
        let table =
            File::from_str(DEFAULTS, FileFormat::Toml).collect().expect("the embedded defaults are TOML");
        let leaves = flatten(table);
        let known = leaves.iter().map(|(key, _)| key.clone()).collect();
        let mut layers = Self {
            values: BTreeMap::new(),
            assigned: BTreeSet::new(),
            known,
            files: Vec::new(),
            typos: Vec::new(),
            strays: Vec::new(),
            problems: Vec::new(),
        };
        for (key, value) in leaves {
            layers.put(key, Origin::Default, value);
        }
        layers
    }

    pub(super) fn add_file(&mut self, file: &SettingsFile) {
        self.files.push(file.name.clone());
        match file.format {
            SettingsFormat::Toml => self.add_toml(file),
            SettingsFormat::DotEnv => match dotenv::read(file) {
                Ok(variables) => self.add_variables(variables),
                Err(problems) => self.problems.extend(problems),
            },
        }
    }

    fn add_toml(&mut self, file: &SettingsFile) {
        match File::from_str(&file.text, FileFormat::Toml).collect() {
            Ok(table) => {
                for (key, value) in flatten(table) {
                    self.put(key, Origin::File(file.name.clone()), value);
                }
            }
            Err(error) => self.problems.push(SettingProblem {
                name: file.name.clone(),
                origin: "settings file".to_owned(),
                detail: format!("not valid TOML: {}", strip_source_lines(&error.to_string())),
            }),
        }
    }

    pub(super) fn add_environment(&mut self, variables: impl IntoIterator<Item = (String, String)>) {
        let variable = |(name, text): (String, String)| {
            let origin = Origin::Variable { name: name.clone(), source: "environment".to_owned() };
            Variable { name, value: unquote(&text).to_owned(), origin }
        };
        self.add_variables(variables.into_iter().map(variable).collect());
    }

    /// A long name overrides its short one.
    fn add_variables(&mut self, mut variables: Vec<Variable>) {
        variables.sort_by_key(|variable| variable.name.starts_with(env_names::PREFIX));
        for Variable { name, value, origin } in variables {
            if let Some(key) = env_names::key_for(&name) {
                self.put(key.into_owned(), origin, Value::new(None, value));
                continue;
            }

            if let Some(detail) = stray_variables::problem(&name, &value, &self.known) {
                self.strays.push(SettingProblem { name: name.clone(), origin: origin.to_string(), detail });
            }
            if !value.is_empty()
                && let Some(key) = env_names::suggest_key(&name, &self.known)
            {
                let suggestion = env_names::environment_name(&key).into_owned();
                self.typos.push((key, Misspelling { name, source: origin.to_string(), suggestion }));
            }
        }
    }

    pub(super) fn files(&self) -> &[String] {
        &self.files
    }

    pub(super) fn strays(&self) -> &[SettingProblem] {
        &self.strays
    }

    pub(super) fn is_unset(&self, key: &str) -> bool {
        self.values.get(key).is_none_or(|(origin, _)| *origin == Origin::Default)
    }

    pub(super) fn is_assigned(&self, key: &str) -> bool {
        self.assigned.contains(key)
    }

    /// "MAIL_URL (environment)", or `None` if the key is unset.
    pub(super) fn describe_source(&self, key: &str) -> Option<String> {
        let (origin, _) = self.values.get(key).filter(|_| !self.is_unset(key))?;
        Some(format!("{} ({origin})", origin.name_of(key)))
    }

    /// Misspelled variables whose intended setting is unset.
    pub(super) fn misspelled(&self) -> Vec<Misspelling> {
        self.typos
            .iter()
            .filter(|(key, _)| self.is_unset(key))
            .map(|(_, misspelled)| misspelled.clone())
            .collect()
    }

    fn put(&mut self, key: String, origin: Origin, value: Value) {
        if !self.known.contains(&key) {
            self.problems.push(SettingProblem {
                name: origin.name_of(&key),
                origin: origin.to_string(),
                detail: self.describe_unknown_key(&key, &origin),
            });
            return;
        }

        if origin != Origin::Default {
            self.assigned.insert(key.clone());
        }
        let is_empty = matches!(&value.kind, ValueKind::String(text) if text.is_empty());
        if !is_empty {
            self.values.insert(key, (origin, value));
        }
    }

    fn describe_unknown_key(&self, key: &str, origin: &Origin) -> String {
        let nearest = self
            .known
            .iter()
            .map(|known| (strsim::jaro_winkler(known, key), known))
            .max_by(|(a, _), (b, _)| a.total_cmp(b))
            .filter(|(similarity, _)| *similarity >= SUGGESTION_SIMILARITY_MIN);
        match (nearest, origin) {
            (None, _) => "unknown setting".to_owned(),
            (Some((_, known)), Origin::File(_)) => format!("unknown setting; did you mean {known}?"),
            (Some((_, known)), _) => {
                format!("unknown setting; did you mean {}?", env_names::environment_name(known))
            }
        }
    }

    /// An invalid value is reported and replaced by its default, so that the section's other problems are found too.
    pub(super) fn section<T: DeserializeOwned>(&mut self, section: &str) -> Option<T> {
        loop {
            let error = match self.read(section) {
                Ok(values) => return Some(values),
                Err(error) => error,
            };
            let (key, detail) = describe_error(section, &error);
            let was_set = self.values.get(&key).is_some_and(|(origin, _)| *origin != Origin::Default);
            self.report(&key, detail);
            if !was_set {
                return None;
            }
            self.reset(&key);
        }
    }

    fn read<T: DeserializeOwned>(&self, section: &str) -> Result<T, ConfigError> {
        let prefix = format!("{section}.");
        let flat = self
            .values
            .iter()
            .filter_map(|(key, (_, value))| Some((key.strip_prefix(&prefix)?.to_owned(), value.clone())));
        Config::builder().add_source(FlatSource(flat.collect())).build().and_then(Config::try_deserialize)
    }

    fn reset(&mut self, key: &str) {
        self.values.remove(key);
        let default = Self::defaults().values.remove(key);
        self.values.extend(default.map(|default| (key.to_owned(), default)));
    }

    pub(super) fn report(&mut self, key: &str, detail: impl Into<String>) {
        let origin = self.values.get(key).map_or(&Origin::Default, |(origin, _)| origin);
        let mut detail = detail.into();
        let suggestion =
            self.typos.iter().find(|(suggestion, _)| suggestion == key && *origin == Origin::Default);
        if let Some((_, Misspelling { name, source, .. })) = suggestion {
            detail += &format!(". Is {name} ({source}) a typo?");
        }
        self.problems.push(SettingProblem { name: origin.name_of(key), origin: origin.to_string(), detail });
    }

    pub(super) const fn has_problems(&self) -> bool {
        !self.problems.is_empty()
    }

    pub(super) fn finish(self) -> Result<(), SettingsError> {
        if self.problems.is_empty() { Ok(()) } else { Err(SettingsError::new(self.problems)) }
    }
}

/// Which key cannot be read, and why.
fn describe_error(section: &str, error: &ConfigError) -> (String, String) {
    let (key, detail) = match error {
        ConfigError::Type { unexpected, expected, key, .. } => {
            (key.as_deref(), format!("expected {expected}, not {unexpected}"))
        }
        ConfigError::At { error, key, .. } => (key.as_deref(), error.to_string()),
        ConfigError::NotFound(key) => (Some(key.as_str()), "a value is required".to_owned()),
        other => (None, other.to_string()),
    };
    (key.map_or_else(|| section.to_owned(), |key| format!("{section}.{key}")), detail)
}

/// Strips the source lines that the parser quotes, which may hold a password.
fn strip_source_lines(error: &str) -> String {
    let lines: Vec<&str> = error.lines().filter(|line| !line.contains('|')).collect();
    lines.join(": ")
}

/// `section.key` and value for each key of a two-level table; deeper or shallower keys come out under their own path.
fn flatten(table: Map<String, Value>) -> Vec<(String, Value)> {
    let mut leaves = Vec::new();
    for (section, value) in table {
        match value.kind {
            ValueKind::Table(keys) => {
                leaves.extend(keys.into_iter().map(|(key, value)| (format!("{section}.{key}"), value)));
            }
            kind => leaves.push((section, Value::new(None, kind))),
        }
    }
    leaves.sort_by(|(a, _), (b, _)| a.cmp(b));
    leaves
}

/// Trims whitespace and one pair of quotes, which Docker's env files leave in.
fn unquote(text: &str) -> &str {
    let text = text.trim();
    ['"', '\''].into_iter().find_map(|quote| text.strip_circumfix(quote, quote)).unwrap_or(text)
}

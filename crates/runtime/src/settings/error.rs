use std::fmt;

use super::env_names::environment_name;

/// A setting that is unknown, invalid or missing.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingProblem {
    /// The name to look for: an environment variable, or `section.key` when the value came from a file.
    pub name: String,
    /// Where the value came from: `environment`, the file's name, or `default`.
    pub origin: String,
    /// The problem and the expected value. Never contains a secret.
    pub detail: String,
}

/// Holds at least one problem.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SettingsError {
    problems: Vec<SettingProblem>,
}

impl SettingsError {
    pub(super) fn new(problems: Vec<SettingProblem>) -> Self {
        Self { problems }
    }

    /// Takes pairs of key and detail.
    pub(super) fn missing<'a>(problems: impl IntoIterator<Item = (&'a str, &'a str)>) -> Self {
        let problem = |(key, detail): (_, &str)| problem(key, Origin::Default.to_string(), detail.to_owned());
        Self::new(problems.into_iter().map(problem).collect())
    }

    /// For problems found after loading, when the values' origins are no longer known.
    pub(super) fn invalid(problems: Vec<(&str, String)>) -> Self {
        Self::new(problems.into_iter().map(|(key, detail)| problem(key, key.to_owned(), detail)).collect())
    }

    /// In section order.
    pub fn problems(&self) -> &[SettingProblem] {
        &self.problems
    }
}

fn problem(key: &str, origin: String, detail: String) -> SettingProblem {
    SettingProblem { name: environment_name(key).into_owned(), origin, detail }
}

impl std::error::Error for SettingsError {}

impl fmt::Display for SettingsError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.problems.len() {
            1 => write!(f, "1 configuration error:")?,
            count => write!(f, "{count} configuration errors:")?,
        }
        for SettingProblem { name, origin, detail } in &self.problems {
            write!(f, "\n  {name} ({origin}): {detail}")?;
        }
        Ok(())
    }
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum Origin {
    Default,
    File(String),
    /// `source` is the environment or a `.env` file.
    Variable {
        name: String,
        source: String,
    },
}

impl Origin {
    /// The key's name as written in this source.
    pub(super) fn name_of(&self, key: &str) -> String {
        match self {
            Self::Default => environment_name(key).into_owned(),
            Self::File(_) => key.to_owned(),
            Self::Variable { name, .. } => name.clone(),
        }
    }
}

impl fmt::Display for Origin {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Default => f.write_str("not set"),
            Self::File(name) => f.write_str(name),
            Self::Variable { source, .. } => f.write_str(source),
        }
    }
}

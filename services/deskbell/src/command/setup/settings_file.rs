//! Changes variables in the package's settings file, keeping its other lines.

use anyhow::Context as _;

use super::system;

pub(super) const PATH: &str = "/etc/deskbell/deskbell.env";

pub(super) struct SettingsFile {
    lines: Vec<String>,
}

impl SettingsFile {
    pub(super) fn read() -> anyhow::Result<Self> {
        let text = std::fs::read_to_string(PATH).with_context(|| format!("couldn't read {PATH}"))?;
        Ok(Self::parse(&text))
    }

    fn parse(text: &str) -> Self {
        let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n");
        Self { lines: text.lines().map(str::to_owned).collect() }
    }

    /// `value` must not need quotes.
    pub(super) fn set(&mut self, name: &str, value: &str) {
        let assigns = |line: &String| {
            line.split_once('=')
                .is_some_and(|(left, _)| left.trim().trim_start_matches("export ").trim() == name)
        };
        let position = self.lines.iter().position(assigns).unwrap_or(self.lines.len());
        self.lines.retain(|line| !assigns(line));
        self.lines.insert(position, format!("{name}={value}"));
    }

    pub(super) fn write(&self) -> anyhow::Result<()> {
        system::replace_file(PATH, &(self.lines.join("\n") + "\n"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn replaces_every_assignment_and_keeps_other_lines() {
        let mut file = SettingsFile::parse("\u{feff}URL=\"\"\r\n# URL=a\r\nMY_URL='pa$$'\r export URL = old");
        file.set("URL", "new");
        file.set("OTHER", "1");
        assert_eq!(file.lines, ["URL=new", "# URL=a", "MY_URL='pa$$'", "OTHER=1"]);
    }
}

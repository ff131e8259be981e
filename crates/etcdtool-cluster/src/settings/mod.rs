//! Reads etcd's settings from a file or a process: flags, variables, and config keys.
//!
//! Formats are often nested, as with a script in a manifest, so one scan reads all of them.
//! `words` splits the text, and `scan` decides which words are settings. Nothing is evaluated.

mod format;
mod scan;
#[cfg(test)]
mod tests;
mod words;

pub(crate) use self::words::code_lines;

/// How a setting is written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Syntax {
    /// A flag's name in the configuration of a program that starts etcd, as in k3s's `etcd-arg`.
    Passed,
    ConfigKey,
    Flag,
    Variable,
    /// `ETCD_NAME: value`, as in a Compose file.
    VariableInYaml,
    /// `- ETCD_NAME` without a value, as in a Compose file.
    ListedVariable,
    /// `name: ETCD_NAME` beside a key `value`, as in a pod's `env`.
    NamedVariable,
}

impl Syntax {
    pub(crate) fn is_variable(self) -> bool {
        matches!(
            self,
            Self::Variable | Self::VariableInYaml | Self::ListedVariable | Self::NamedVariable
        )
    }
}

/// One setting. It does not implement `Debug`, because its value may be a secret.
#[derive(Clone)]
pub(crate) struct Setting {
    /// The name as written.
    pub written: String,
    /// The flag's name, without dashes.
    pub name: String,
    pub value: Option<String>,
    pub syntax: Syntax,
    /// The index of the line with the name; 0 for a process.
    pub line: usize,
}

impl Setting {
    fn new(written: &str, value: Option<&str>, syntax: Syntax, line: usize) -> Self {
        let name = match written.strip_prefix("ETCD_") {
            Some(name) => name.to_ascii_lowercase().replace('_', "-"),
            None => written.trim_start_matches('-').to_owned(),
        };
        Self { written: written.to_owned(), name, value: value.map(str::to_owned), syntax, line }
    }

    /// The value, or an empty string if there is none.
    pub(crate) fn text(&self) -> &str {
        self.value.as_deref().unwrap_or_default()
    }

    /// Whether Compose takes the variable's value from the user's shell or from `.env`.
    pub(crate) fn is_inherited(&self) -> bool {
        matches!(self.syntax, Syntax::VariableInYaml | Syntax::ListedVariable)
            && self.value.is_none()
    }

    /// Whether the value has nothing for a shell, systemd or a template to expand.
    pub(crate) fn is_literal(&self) -> bool {
        !self.text().contains(['$', '%', '`', '{'])
    }

    /// The value, or the default in `${NAME:-DEFAULT}`.
    pub(crate) fn value_or_default(&self) -> &str {
        self.text().split_once(":-").map_or(self.text(), |(_, rest)| rest.trim_end_matches('}'))
    }

    /// Whether a boolean setting is on, or has a default that is on. An unknown value is neither on
    /// nor off.
    pub(crate) fn is_on(&self) -> bool {
        let is_bare = self.value.is_none() && matches!(self.syntax, Syntax::Flag | Syntax::Passed);
        is_bare
            || ["1", "t", "true", "yes", "on"].contains(&&*self.value_or_default().to_lowercase())
    }

    /// Whether the setting is certainly off. A missing value proves nothing for a flag, which needs
    /// none, or for a pod's variable, whose value may be elsewhere.
    pub(crate) fn is_off(&self) -> bool {
        match &self.value {
            Some(value) => ["", "0", "f", "false", "no", "off"].contains(&&*value.to_lowercase()),
            None => matches!(self.syntax, Syntax::ConfigKey | Syntax::VariableInYaml),
        }
    }
}

/// The settings in one file or process.
#[derive(Clone, Default)]
pub struct EtcdSettings {
    /// The file or the process, for messages.
    pub source: String,
    /// The settings in the order in which they are written.
    pub(crate) all: Vec<Setting>,
    /// Why the source could not be parsed, in which case it may hold more settings.
    pub(crate) problem: Option<String>,
    /// Whether it has placeholders, which can stand for flags.
    pub is_template: bool,
    /// The files of variables that a unit, a script or a Compose file reads.
    environment_files: Vec<String>,
}

impl EtcdSettings {
    /// Reads a systemd unit, a script, a file of variables, or a manifest or config file in YAML or
    /// JSON.
    pub fn of_file(name: &str, text: &str) -> Self {
        let lines = code_lines(text);
        let mut settings = Self { source: name.to_owned(), ..Self::default() };
        settings.is_template = lines.iter().any(|(_, line)| line.contains("{{ "));
        settings.problem = match settings.scan(&lines) {
            Ok(()) => format::problem(text, &lines, settings.has_known_setting()),
            Err(problem) => Some(problem),
        };
        settings
    }

    /// Reads a process's settings. `arguments` must not include the program name.
    pub(crate) fn of_process(arguments: &[&str], environment: &[&str]) -> Self {
        let mut all = Vec::new();
        for (index, word) in arguments.iter().enumerate().filter(|(_, it)| it.starts_with('-')) {
            let next = arguments.get(index + 1).copied().filter(|it| !it.starts_with('-'));
            all.push(match word.split_once('=') {
                Some((written, value)) => Setting::new(written, Some(value), Syntax::Flag, 0),
                None => Setting::new(word, next, Syntax::Flag, 0),
            });
        }

        for (name, value) in environment.iter().filter_map(|it| it.split_once('=')) {
            if name.starts_with("ETCD_") && !value.is_empty() {
                all.push(Setting::new(name, Some(value), Syntax::Variable, 0));
            }
        }
        Self { all, ..Self::default() }
    }

    /// Whether the source was parsed and contains no etcd setting.
    pub fn is_empty(&self) -> bool {
        self.problem.is_none() && !self.has_known_setting()
    }

    /// The other files from which etcd gets settings.
    pub fn included_files(&self) -> impl Iterator<Item = &str> {
        let files = self.environment_files.iter().map(String::as_str);
        files.filter(|file| !file.is_empty()).chain(self.value("config-file"))
    }

    pub(crate) fn named(&self, name: &str) -> impl Iterator<Item = &Setting> {
        self.all.iter().filter(move |setting| setting.name == name)
    }

    /// Returns the occurrence that takes effect, normally the last one. A variable wins over a
    /// flag: etcd rejects having both, so the flag must belong to a wrapper such as Docker. Both
    /// win over a config key, which then belongs to Compose. A listed variable has no value, so it
    /// loses to all of these.
    pub(crate) fn effective(&self, name: &str) -> Option<&Setting> {
        self.named(name).max_by_key(|setting| match setting.syntax {
            Syntax::Passed | Syntax::ListedVariable => 0,
            Syntax::ConfigKey => 1,
            Syntax::Flag => 2,
            Syntax::Variable | Syntax::VariableInYaml | Syntax::NamedVariable => 3,
        })
    }

    /// The value that takes effect, unless it is empty.
    pub(crate) fn value(&self, name: &str) -> Option<&str> {
        self.effective(name).map(Setting::text).filter(|value| !value.is_empty())
    }

    fn has_known_setting(&self) -> bool {
        self.all.iter().any(|it| is_known(&it.name) || it.name.starts_with("experimental-"))
    }
}

/// Whether any of etcd 3.4 to 3.7 has this flag.
fn is_known(name: &str) -> bool {
    include_str!("flags.txt").split_ascii_whitespace().any(|flag| flag == name)
}

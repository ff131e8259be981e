//! The settings of etcd in a file or in a process: flags, variables, and the keys of a config file.

mod document;
mod script;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::sync::LazyLock;

/// The flags of etcd 3.4 to 3.7. A file with none of them is probably a wrong one.
static FLAGS: LazyLock<BTreeSet<&str>> =
    LazyLock::new(|| include_str!("flags.txt").split_whitespace().collect());

/// How a setting is written, in etcd's order of precedence.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Form {
    ConfigKey,
    Flag,
    Variable,
    /// An argument that another program passes on to etcd in its own way, such as an `etcd-arg` of
    /// k3s.
    Passed,
}

/// One setting. It does not implement `Debug`, because its value may be a secret.
#[derive(Clone)]
pub(super) struct Setting {
    /// As written, without its value.
    pub written: String,
    /// The name of the flag.
    pub name: String,
    /// The setting's value, or the following word if it has none.
    pub value: String,
    pub form: Form,
}

/// The settings in one file or process.
#[derive(Clone, Default)]
pub struct EtcdSettings {
    /// The file or the process, for messages.
    pub source: String,
    pub(super) all: Vec<Setting>,
    /// Why the source could not be parsed, in which case it may hold more settings.
    pub(super) problem: Option<String>,
    /// Whether it has placeholders, which can stand for flags.
    pub is_template: bool,
    /// The files of variables that a unit, a script or a Compose file reads.
    environment_files: Vec<String>,
}

impl EtcdSettings {
    /// Reads a systemd unit, a script, a file of variables, or a manifest or config file in YAML or
    /// JSON.
    pub fn of_file(name: &str, text: &str) -> Self {
        let mut settings = Self::named(name);
        settings.is_template = script::code(text).any(|line| line.contains("{{ "));
        settings.problem = settings.add_text(text, 0).err();
        settings
    }

    /// Reads a process's settings. `arguments` must not include the program name.
    pub(super) fn of_process(arguments: &[&str], environment: &[&str]) -> Self {
        let mut settings = Self::default();
        let next = arguments.iter().skip(1).chain([&""]);
        for (word, next) in arguments.iter().zip(next) {
            let (written, value) = word.split_once('=').unwrap_or((word, next));
            settings.add_flag(written, value);
        }
        for (name, value) in environment.iter().filter_map(|it| it.split_once('=')) {
            settings.add_variable(name, value);
        }
        settings
    }

    fn named(source: &str) -> Self {
        Self { source: source.to_owned(), ..Self::default() }
    }

    /// Whether the source was parsed and contains no etcd setting.
    pub fn is_empty(&self) -> bool {
        self.problem.is_none() && !self.has_known_setting()
    }

    /// The other files from which etcd gets settings.
    pub fn included_files(&self) -> impl Iterator<Item = &str> {
        self.environment_files.iter().map(String::as_str).chain(self.value("config-file"))
    }

    /// The value that etcd uses for a flag.
    pub(super) fn value(&self, name: &str) -> Option<&str> {
        let named = self.all.iter().filter(|setting| setting.name == name);
        Some(&named.min_by_key(|setting| setting.form)?.value)
    }

    fn has_known_setting(&self) -> bool {
        self.all
            .iter()
            .map(|setting| &setting.name)
            .any(|name| is_known(name) || name.starts_with("experimental-"))
    }

    /// Reads a text by the rules of its format. `depth` is the number of documents that contain the
    /// text.
    fn add_text(&mut self, text: &str, depth: usize) -> Result<(), String> {
        if text.contains('\0') {
            return Err("it is not text".to_owned());
        }
        // Skip template directives, because they do not reveal the format.
        let first = script::code(text)
            .find(|line| !line.is_empty() && !line.starts_with("{{") && !line.starts_with("{%"))
            .unwrap_or_default();
        if document::begins_with(first) && !text.starts_with("#!") {
            // If parsing fails, as for a template, scan the words instead, which still finds most
            // settings.
            let read = self.add_documents(text, depth);
            return read.inspect_err(|_| self.add_script(text));
        }
        self.add_script(text);
        if self.has_known_setting()
            || script::is_script(text)
            || script::code(text).all(str::is_empty)
        {
            Ok(())
        } else {
            Err("it is no systemd unit, script, file of variables, YAML or JSON".to_owned())
        }
    }

    fn add(&mut self, written: &str, name: &str, value: &str, form: Form) {
        self.all.push(Setting {
            written: written.to_owned(),
            name: name.to_owned(),
            value: value.to_owned(),
            form,
        });
    }

    /// Adds a flag. Ignores a word that does not start with a dash.
    fn add_flag(&mut self, written: &str, value: &str) {
        if let Some(name) = written.strip_prefix('-') {
            let name = name.strip_prefix('-').unwrap_or(name);
            self.add(written, name, value, Form::Flag);
        }
    }

    /// Adds an environment variable. Ignores one without the `ETCD_` prefix.
    fn add_variable(&mut self, written: &str, value: &str) {
        if let Some(name) = written.strip_prefix("ETCD_") {
            let name = name.to_ascii_lowercase().replace('_', "-");
            self.add(written, &name, value, Form::Variable);
        }
    }

    /// Adds `KEY: VALUE`. `is_config` is set where etcd itself reads the key.
    fn add_key(&mut self, key: &str, value: &str, is_config: bool) {
        if key.starts_with("ETCD_") {
            self.add_variable(key, value);
        } else if key.starts_with('-') {
            self.add_flag(key, value);
        } else if is_config {
            self.add(key, key, value, Form::ConfigKey);
        } else {
            self.add_if_distinct(key, value);
        }
    }

    /// Adds a name from an unknown context, but only if it can be nothing but an etcd flag, unlike
    /// `name` or `proxy`.
    fn add_if_distinct(&mut self, name: &str, value: &str) {
        if name.contains('-') && is_known(name) {
            self.add(name, name, value, Form::Passed);
        }
    }

    fn include(&mut self, file: &str) {
        if !file.is_empty() {
            self.environment_files.push(file.to_owned());
        }
    }

    /// Adds `NAME=VALUE`, with or without dashes.
    fn add_passed(&mut self, argument: &str) {
        let (written, value) = argument.split_once('=').unwrap_or((argument, ""));
        let name = written.trim_start_matches('-');
        self.add(written, name, value, Form::Passed);
    }
}

fn is_known(name: &str) -> bool {
    FLAGS.contains(name)
}

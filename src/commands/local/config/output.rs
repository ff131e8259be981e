//! The output of the `config` commands.

use std::io::{self, Write};

use schemars::JsonSchema;
use serde::Serialize;

use crate::output::{Auto, Cell, FilePath, Lines, Output, Table, Text, table};
use crate::settings::config::{self, ConfigFile, NamedContext};
use crate::settings::table::{DISCOVERY_SRV, ENDPOINTS, USER, VIA};
use crate::settings::{self, Explained, Origin};

/// The output of the commands that change the config file.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ConfigChangeOutput {
    /// The config file.
    pub file: FilePath,
    /// The changed context; null if there is none.
    pub context: Option<String>,
    /// Description of the change.
    pub message: String,
}

impl Output for ConfigChangeOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "{}", self.message)
    }

    fn table(&self) -> Table {
        table!(
            "FILE" => &self.file,
            "CONTEXT" => self.context.as_deref().unwrap_or_default(),
            "DONE" => &self.message,
        )
    }
}

/// The output of `config get-contexts`. With jsonl each context is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ConfigContextsOutput {
    /// The config file, which may not exist.
    file: FilePath,
    /// The default context.
    current_context: Option<String>,
    /// The contexts, in the order of the file.
    contexts: Vec<ContextSummary>,
}

/// A context.
#[derive(Debug, Serialize, JsonSchema)]
struct ContextSummary {
    /// Context name.
    name: String,
    /// Whether this is the default context.
    current: bool,
    /// Endpoints, separated by commas; null if they are not set.
    endpoints: Option<String>,
    /// Domain for the discovery of endpoints; null if it is not set.
    discovery_srv: Option<String>,
    /// The tunnel through SSH or Kubernetes; null if it is not set.
    via: Option<String>,
    /// User name; null if it is not set.
    user: Option<String>,
    /// Whether writes need a confirmation with the context's name.
    protected: bool,
    /// Line number in the file.
    line: usize,
}

impl ContextSummary {
    fn addresses(&self) -> String {
        let endpoints = self.endpoints.clone().or(self.discovery_srv.clone());
        let via = self.via.as_ref().map(|via| format!("via {via}"));
        one_per_line(Some(endpoints.into_iter().chain(via).collect::<Vec<_>>().join(",")))
    }
}

impl From<ConfigFile> for ConfigContextsOutput {
    fn from(file: ConfigFile) -> Self {
        let current = current_context(&file);
        let contexts = file.config.contexts.iter().map(|context| ContextSummary {
            name: context.name.clone(),
            current: current.as_ref() == Some(&context.name),
            endpoints: context.text(ENDPOINTS),
            discovery_srv: context.text(DISCOVERY_SRV),
            via: context.text(VIA),
            user: context.text(USER),
            protected: context.is_protected(),
            line: context.line,
        });
        Self { contexts: contexts.collect(), current_context: current, file: FilePath(file.path) }
    }
}

fn current_context(file: &ConfigFile) -> Option<String> {
    let current = file.config.current.as_ref();
    current.map(|(name, _)| name.clone())
}

impl Output for ConfigContextsOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.contexts.iter().try_for_each(|context| writeln!(out, "{}", context.name))
    }

    fn table(&self) -> Table {
        let table = table!(&self.contexts, |context| {
            "CURRENT" => if context.current { "*".into() } else { Cell::blank() },
            "NAME" => &context.name,
            "ENDPOINTS" => context.addresses(),
            "USER" => context.user.as_deref().unwrap_or_default(),
            "PROTECTED" => Cell::flag(context.protected),
        })
        .if_empty("no contexts");
        table.expendable(["PROTECTED", "USER"])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.contexts)
    }
}

fn one_per_line(list: Option<impl AsRef<str>>) -> String {
    list.map_or_else(String::new, |list| list.as_ref().replace(',', "\n"))
}

/// The output of `config view`. With jsonl each context is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ConfigViewOutput {
    /// The config file, which may not exist.
    file: FilePath,
    /// The default context.
    current_context: Option<String>,
    /// The contexts, in the order of the file.
    contexts: Vec<Context>,
}

/// A context and its settings.
#[derive(Debug, Serialize, JsonSchema)]
struct Context {
    /// Context name.
    name: String,
    /// Line number in the file.
    line: usize,
    /// The settings of the context.
    settings: Vec<ContextSetting>,
}

/// A setting.
#[derive(Debug, Serialize, JsonSchema)]
struct ContextSetting {
    /// Name of the setting.
    key: &'static str,
    /// Value, as the flag of the same name takes it.
    value: String,
    /// Line number in the file.
    line: usize,
    /// The value as the file has it.
    #[serde(skip)]
    toml: String,
}

impl From<NamedContext> for Context {
    fn from(context: NamedContext) -> Self {
        let settings = context.settings.iter().map(|setting| ContextSetting {
            key: setting.key,
            value: setting.text(),
            line: setting.line,
            toml: setting.toml(),
        });
        Self { settings: settings.collect(), name: context.name, line: context.line }
    }
}

impl From<ConfigFile> for ConfigViewOutput {
    fn from(file: ConfigFile) -> Self {
        Self {
            current_context: current_context(&file),
            file: FilePath(file.path),
            contexts: file.config.contexts.into_iter().map(Context::from).collect(),
        }
    }
}

impl Output for ConfigViewOutput {
    /// Writes the file without its comments.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if let Some(current) = &self.current_context {
            let name = config::CURRENT_CONTEXT;
            writeln!(out, "{name} = {}", config::quoted(current))?;
        }
        for context in &self.contexts {
            let name = config::bare(&context.name);
            writeln!(out, "\n[{}.{name}]", config::CONTEXTS)?;
            for setting in &context.settings {
                writeln!(out, "{} = {}", setting.key, setting.toml)?;
            }
        }
        Ok(())
    }

    fn table(&self) -> Table {
        let settings = self
            .contexts
            .iter()
            .flat_map(|context| context.settings.iter().map(|setting| (&context.name, setting)));
        let table = table!(settings, |(context, setting)| {
            "CONTEXT" => context,
            "KEY" => setting.key,
            "VALUE" => &setting.value,
            "LINE" => setting.line,
        })
        .if_empty("no contexts");
        table.expendable(["LINE"])
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.contexts)
    }
}

/// The settings whose values are lists. The table has a line for each item.
const LISTS: [&str; 3] = ["endpoints", "endpoint-map", "no-proxy"];

/// The output of `config explain`. With jsonl each setting is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct ConfigExplainOutput {
    /// The config file, which may not exist; null if there is no folder for it.
    file: Option<FilePath>,
    /// The context in use; null without one.
    context: Option<String>,
    /// The settings.
    settings: Vec<ExplainedSetting>,
}

/// A setting and its source.
#[derive(Debug, Serialize, JsonSchema)]
struct ExplainedSetting {
    /// Name of the setting, which is also the name of its flag.
    setting: &'static str,
    /// Value; `(hidden)` for a secret, null if the setting has neither a value nor a default.
    value: Option<String>,
    /// Kind of the source.
    source: SettingSource,
    /// The flag, the variable, or the file and its line; null for a default.
    place: Option<String>,
    /// Why the value is invalid; null if it is valid.
    error: Option<String>,
}

impl ConfigExplainOutput {
    pub fn new(contexts: &settings::Contexts, settings: &[Explained]) -> Self {
        Self {
            file: contexts.file.clone().map(FilePath),
            context: contexts.chosen.clone(),
            settings: settings.iter().map(ExplainedSetting::from).collect(),
        }
    }
}

/// The source of a setting.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "Source")]
enum SettingSource {
    /// The command line.
    Flag,
    /// The environment.
    Variable,
    /// The context in use.
    Context,
    /// No source: the default applies.
    Default,
}

impl From<&Explained> for ExplainedSetting {
    fn from(explained: &Explained) -> Self {
        let (source, has_place) = match explained.origin {
            Origin::Flag(_) => (SettingSource::Flag, true),
            Origin::Variable(_) => (SettingSource::Variable, true),
            Origin::Context { .. } => (SettingSource::Context, true),
            Origin::Default => (SettingSource::Default, false),
        };
        Self {
            setting: explained.setting,
            value: explained.value.clone(),
            source,
            place: has_place.then(|| explained.origin.place()),
            error: explained.problem.clone(),
        }
    }
}

impl ExplainedSetting {
    /// The source of the value, and why the value is invalid. The file is left out in the table,
    /// where it has its own row.
    fn origin(&self, context: Option<&str>, with_file: bool) -> String {
        let context = context.unwrap_or_default();
        let origin = match (self.source, &self.place) {
            (SettingSource::Context, Some(place)) if with_file => {
                format!("context {context} in {place}")
            }
            (SettingSource::Context, Some(place)) => {
                let line = place.rsplit(':').next().unwrap_or_default();
                format!("context {context}, line {line}")
            }
            (_, Some(place)) => place.clone(),
            (_, None) if self.value.is_none() => "not set".to_owned(),
            (_, None) => "default".to_owned(),
        };
        match &self.error {
            Some(error) => format!("{origin}: {error}"),
            None => origin,
        }
    }
}

impl Output for ConfigExplainOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.settings.iter().try_for_each(|setting| {
            let context = self.context.as_deref();
            let name = setting.setting;
            let origin = setting.origin(context, true);
            match &setting.value {
                Some(value) => writeln!(out, "{name}: {value} ({origin})"),
                None => writeln!(out, "{name}: ({origin})"),
            }
        })
    }

    fn table(&self) -> Table {
        table!(&self.settings, |setting| {
            "SETTING" => setting.setting,
            "VALUE" => Cell::unwrapped(if LISTS.contains(&setting.setting) { one_per_line(setting.value.as_ref()) } else { setting.value.clone().unwrap_or_default() }),
            "FROM" => setting.origin(self.context.as_deref(), false),
        })
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.settings)
    }
}

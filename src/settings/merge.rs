//! Merges flags, variables and the context: one value for each setting, with its origin.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::time::Duration;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::Stage;
use etcdtool_client::base::exit;
use etcdtool_client::base::files::shown_name;
use etcdtool_client::base::golang::boolean;
use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::{Error, Result, Via, path_on_host};

use super::chosen::Chosen;
use super::options::GlobalOptions;
use super::origin::{Explained, Origin, Rank};
use super::table::{self, DISCOVERY_SRV, ENDPOINTS, Kind, Setting, USER, VIA, WRITE_OUT};
use super::values::{self, WrongValue};

/// The settings that are set.
pub(super) struct Values<'a> {
    pub(super) mode: Mode,
    pub(super) context: Option<&'a Chosen>,
    found: HashMap<&'static str, (String, Origin)>,
    /// Why a value cannot be used.
    problems: HashMap<&'static str, String>,
}

impl<'a> Values<'a> {
    /// Takes each setting from the source with the highest rank, and checks its value.
    pub(super) fn merge(
        options: &GlobalOptions,
        environment: &Environment,
        mode: Mode,
        context: Option<&'a Chosen>,
    ) -> Result<Self> {
        let mut values = Self { mode, context, found: HashMap::new(), problems: HashMap::new() };
        for setting in table::settings() {
            let given = given(setting, options, environment);
            if mode.is_drop_in()
                && options.settings.get(setting).is_some()
                && let Some(variable) = environment.name_of(setting.variable())
            {
                return Err(shadowed(&variable));
            }

            // A context's password applies only to that context's user. The table lists `user`
            // first, so it is already merged.
            let user = values.text(USER);
            let of_context = context.and_then(|context| context.find(setting, user));
            let Some((value, origin)) =
                [of_context, given].into_iter().flatten().max_by_key(|(_, origin)| origin.rank())
            else {
                continue;
            };

            // In drop-in mode, ignore an invalid variable (except for `write-out`), because etcdctl
            // falls back to the default.
            let ignores_invalid = mode.is_drop_in() && is_variable(&origin) && setting != WRITE_OUT;
            match setting.check(&value, mode.is_native()) {
                Ok(()) => values.set(setting, value, origin),
                Err(_) if ignores_invalid => {}
                Err(wrong) => return Err(invalid(setting, &value, &origin, wrong, mode)),
            }
        }

        // Endpoints and a domain exclude each other. With the same rank the domain wins, as in
        // etcdctl.
        if mode.is_native() && values.rank(ENDPOINTS) > values.rank(DISCOVERY_SRV) {
            values.found.remove(DISCOVERY_SRV.name);
        }
        values.choose_tunnel();
        Ok(values)
    }

    /// Drops the endpoints or the tunnel if they come from different sources and were not meant to
    /// be combined.
    fn choose_tunnel(&mut self) {
        let Some(via) = self.via() else {
            return;
        };
        let rank = self.rank(VIA);
        for setting in [ENDPOINTS, DISCOVERY_SRV] {
            let is_of_context = matches!(self.origin(setting), Origin::Context { .. });
            if via.names_cluster() && self.rank(setting) < rank {
                self.found.remove(setting.name);
            } else if is_of_context && self.rank(setting) > rank {
                // The endpoints come from a context that outranks the tunnel, so connect directly.
                self.found.remove(VIA.name);
            }
        }
    }

    /// The parsed `via` setting. The value was already validated.
    pub(super) fn via(&self) -> Option<Via> {
        Via::parse(self.text(VIA)?).ok()
    }

    pub(super) fn set(&mut self, setting: &Setting, value: String, origin: Origin) {
        self.found.insert(setting.name, (value, origin));
    }

    pub(super) fn set_problem(&mut self, setting: &Setting, problem: String) {
        self.problems.insert(setting.name, problem);
    }

    /// The value, unless it is empty.
    pub(super) fn text(&self, setting: &Setting) -> Option<&str> {
        let (value, _) = self.found.get(setting.name)?;
        Some(value.as_str()).filter(|value| !value.is_empty())
    }

    pub(super) fn text_or_default(&self, setting: &Setting) -> &str {
        self.text(setting).unwrap_or(setting.default)
    }

    pub(super) fn origin(&self, setting: &Setting) -> &Origin {
        self.found.get(setting.name).map_or(&Origin::Default, |(_, origin)| origin)
    }

    pub(super) fn rank(&self, setting: &Setting) -> Rank {
        self.origin(setting).rank()
    }

    pub(super) fn is_flag(&self, setting: &Setting) -> bool {
        self.rank(setting) == Rank::Flag
    }

    pub(super) fn is_on(&self, setting: &Setting) -> bool {
        boolean::parse(self.text_or_default(setting)) == Some(true)
    }

    /// Parses a duration setting. The value was already validated.
    pub(super) fn duration(&self, setting: &Setting) -> Duration {
        values::duration(self.text_or_default(setting), false).unwrap_or_default()
    }

    /// The number of bytes. Zero stands for the default, as in etcdctl.
    pub(super) fn size(&self, setting: &Setting) -> Option<usize> {
        let size = |text: &str| values::size(text, false).ok().filter(|size| *size > 0);
        let size = self.text(setting).and_then(size).or_else(|| size(setting.default))?;
        size.try_into().ok()
    }

    /// The path in a file setting. Fails if the file is unreadable, so that this is reported before
    /// anything is sent, even if the file is not needed.
    pub(super) fn file(&self, setting: &Setting) -> Result<Option<PathBuf>> {
        let Some(path) = self.text(setting).map(PathBuf::from) else {
            return Ok(None);
        };
        if path_on_host(&path).is_some() && self.via().is_some() {
            return Ok(Some(path));
        }
        readable(&path, &shown_name(&path)).map_err(|error| match self.origin(setting) {
            origin @ Origin::Context { .. } => error.about(&origin.place()),
            _ => error,
        })?;
        Ok(Some(path))
    }

    /// Every setting with its value and its origin.
    pub(super) fn explain(mut self) -> Vec<Explained> {
        let explained = table::settings().map(|setting| {
            let (value, origin) = self
                .found
                .remove(setting.name)
                .unwrap_or_else(|| (setting.default.to_owned(), Origin::Default));
            let shown = match origin {
                Origin::Default => value,
                _ => setting.redacted(&value),
            };
            Explained {
                setting: setting.name,
                value: Some(shown).filter(|value| !value.is_empty()),
                origin,
                problem: self.problems.remove(setting.name),
            }
        });
        explained.collect()
    }
}

/// The value of a flag or, without one, of a variable.
pub(super) fn given(
    setting: &Setting,
    options: &GlobalOptions,
    environment: &Environment,
) -> Option<(String, Origin)> {
    if let Some(value) = options.settings.get(setting) {
        return Some((value.to_owned(), Origin::Flag(setting.name)));
    }
    if !setting.sources.has_variable() {
        return None;
    }
    let found = environment.get(setting.variable())?;
    Some((found.value, Origin::Variable(found.name)))
}

fn is_variable(origin: &Origin) -> bool {
    matches!(origin, Origin::Variable(_))
}

fn invalid(
    setting: &Setting,
    value: &str,
    origin: &Origin,
    wrong: WrongValue,
    mode: Mode,
) -> Error {
    let name = setting.name;
    let value = setting.redacted(value);
    let WrongValue { reason, etcdctl } = wrong;
    if mode.is_drop_in() && setting == WRITE_OUT {
        return Error::usage("unsupported output format").etcdctl_code(exit::etcdctl::BAD_FEATURE);
    }
    match origin {
        Origin::Flag(_) if matches!(setting.kind, Kind::Path) => {
            Error::usage(format!("empty string is passed to --{name} option"))
        }
        Origin::Flag(_) => Error::usage(format!("invalid value '{value}' for --{name}: {reason}"))
            .etcdctl_message(format!(
                "invalid argument {} for \"--{name}\" flag: {etcdctl}",
                quote(value.as_bytes())
            ))
            .etcdctl_code(exit::etcdctl::ERROR),
        Origin::Variable(variable) => Error::usage(format!(
            "invalid value in the environment variable {variable}"
        ))
        .cause(Stage::Settings, None, reason),
        Origin::Context { .. } | Origin::Default => {
            Error::usage(format!("{}: {name}: {reason}", origin.place()))
        }
    }
}

/// The error for a flag whose environment variable is also set, which etcdctl refuses.
fn shadowed(variable: &str) -> Error {
    Error::usage(format!(
        "the environment variable {variable} and its flag are both set"
    ))
    .etcdctl_message(format!("conflicting environment variable is shadowed by corresponding command-line flag (either unset environment variable or disable flag)): {variable}"))
    .etcdctl_code(exit::etcdctl::ERROR)
}

/// Fails if the file cannot be opened. `name` is how the error refers to the file.
pub(super) fn readable(path: &Path, name: &str) -> Result<()> {
    let Err(error) = std::fs::File::open(path) else {
        return Ok(());
    };
    let reason = match error.kind() {
        std::io::ErrorKind::NotFound => "no such file or directory".to_owned(),
        std::io::ErrorKind::PermissionDenied => "permission denied".to_owned(),
        _ => error.to_string(),
    };
    Err(Error::usage(format!("cannot read {name}"))
        .etcdctl_message(format!("open {name}: {reason}"))
        .cause(Stage::Settings, None, reason))
}

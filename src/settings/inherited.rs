//! Passes the connection flags to etcdtool in the command of `lock`, `elect`, `watch` and
//! `put --keep-alive`. Otherwise that command could write to another cluster than the lock's.
//!
//! The flags travel in a private variable. The usual variables stay as they are, because etcdctl
//! reads them, too.

use std::collections::BTreeMap;
use std::path::{Path, absolute};

use etcdtool_client::base::env::{Environment, INHERITED_FLAGS};
use etcdtool_client::base::golang::list;
use etcdtool_client::{Address, Endpoint, Error, Identity, Password, Result, path_on_host};
use serde::{Deserialize, Serialize};

use super::config::ConfigFile;
use super::contexts::address_of;
use super::foreign_login::ForeignLogin;
use super::identity::can_read_again;
use super::options::GlobalOptions;
use super::table::{
    self, AUTH_JWT_TOKEN, AUTH_JWT_TOKEN_FILE, CERT, CLUSTER, CONFIG, CONTEXT, KEY,
    KEY_PASSPHRASE_FILE, Kind, PASSWORD, PASSWORD_FILE, PASSWORD_STDIN, PASSWORDS, Setting, USER,
    WHO,
};
use super::{Contexts, Settings};

/// The content of the private variable. It has no secret.
#[derive(Serialize, Deserialize)]
struct Inheritance {
    /// The value of each flag, by its name.
    flags: BTreeMap<String, String>,
    /// The variables of the outer etcdtool, redacted, by the name of their setting. They show which
    /// variables its command has changed.
    variables: BTreeMap<String, String>,
    /// The config file of the outer etcdtool.
    config: Option<String>,
    #[serde(default)]
    foreign_login: ForeignLogin,
}

impl Settings {
    /// Gives the connection flags to the user's `command`. The drop-in passes nothing on.
    pub fn pass_on(&self, command: &mut tokio::process::Command, environment: &Environment) {
        if !self.mode.is_native() {
            return;
        }

        let mut flags = BTreeMap::new();
        let mut inherited = GlobalOptions::default();
        let mut variables = BTreeMap::new();
        for setting in table::settings().filter(|it| table::is_inherited(it)) {
            if let Some(value) = self.flag_to_pass_on(setting) {
                inherited.settings.set(setting, &value);
                flags.insert(setting.name.to_owned(), value);
            }
            if let Some(value) = variable(setting, environment) {
                variables.insert(setting.name.to_owned(), value);
            }
        }

        let config = self.contexts.file.as_deref().map(absolute_path);
        let has_flags = !flags.is_empty();
        let foreign_login = ForeignLogin::find(self, &inherited, environment);
        match serde_json::to_string(&Inheritance { flags, variables, config, foreign_login }) {
            Ok(text) if has_flags => command.env(INHERITED_FLAGS, text),
            // An outer etcdtool may have set the variable for another cluster than this one.
            _ => command.env_remove(INHERITED_FLAGS),
        };
    }

    /// The value that the command gets for a flag. `None` if it is not given, or not passed on.
    fn flag_to_pass_on(&self, setting: &Setting) -> Option<String> {
        let value = self.given.settings.get(setting)?;
        if [USER, PASSWORD_FILE].contains(&setting) && !self.can_repeat_password() {
            return None;
        }
        match setting.kind {
            Kind::Secret(_) => None,
            _ if setting == PASSWORD_STDIN => None,
            Kind::Endpoints => Some(with_absolute_sockets(value)),
            Kind::Path if path_on_host(Path::new(value)).is_some() => Some(value.to_owned()),
            Kind::Path if setting != CONFIG && !can_read_again(Path::new(value)) => None,
            Kind::Path => Some(absolute_path(Path::new(value))),
            _ => Some(value.to_owned()),
        }
    }

    /// Whether the command can get the password from where this process got it.
    fn can_repeat_password(&self) -> bool {
        let Some(Identity::User { password, .. }) = &self.connection.identity else {
            return false;
        };
        let given = &self.given.settings;
        let is_on_line =
            given.get(PASSWORD).is_some() || given.get(USER).is_some_and(|it| it.contains(':'));
        let is_piped = given.get(PASSWORD_FILE).is_some_and(|it| !can_read_again(Path::new(it)));
        matches!(password, Password::Known(_) | Password::Command(_)) && !is_on_line && !is_piped
    }
}

impl GlobalOptions {
    /// Adds the flags of the etcdtool in whose command this process runs, unless this line or that
    /// command names a cluster itself. `is_used` selects the settings that apply here.
    pub fn inherit(
        &mut self,
        environment: &Environment,
        is_used: impl Fn(&Setting) -> bool,
    ) -> Result<()> {
        let Some(text) = environment.inherited_flags() else {
            return Ok(());
        };
        let environment = &environment.clone().with_cluster();
        let outer: Inheritance = serde_json::from_str(text).map_err(|_| {
            Error::usage(format!("the environment variable {INHERITED_FLAGS} is damaged"))
                .hint("`lock` uses it to pass its connection settings to the command that it runs: unset it, and select the cluster with flags")
        })?;
        if self.names_own_cluster(&outer, environment) {
            return Ok(());
        }

        let is_own = |setting: &&Setting| self.has_own(setting, &outer, environment);
        let has_own_login = WHO.iter().any(is_own);
        let mut replaced = Vec::new();
        if has_own_login {
            replaced.extend([USER, PASSWORD_FILE, AUTH_JWT_TOKEN_FILE]);
        }
        if PASSWORDS.iter().any(is_own) {
            replaced.push(PASSWORD_FILE);
        }
        if is_own(&CERT) {
            replaced.extend([CERT, KEY, KEY_PASSPHRASE_FILE]);
        }

        for setting in table::settings().filter(|it| is_used(it) && !replaced.contains(it)) {
            if let Some(value) = outer.flags.get(setting.name)
                && self.settings.get(setting).is_none()
            {
                self.settings.set(setting, value);
            }
        }

        // With another `HOME`, the name of the context could stand for another cluster.
        if outer.flags.contains_key(CONTEXT.name)
            && is_used(CONTEXT)
            && self.settings.get(CONFIG).is_none()
            && self.config_file(environment) != outer.config
            && let Some(file) = &outer.config
        {
            self.settings.set(CONFIG, file);
        }

        self.foreign_variables = outer.foreign_login.variables_to_ignore(self, environment);
        self.prefers_variables_for_login = [USER, AUTH_JWT_TOKEN, AUTH_JWT_TOKEN_FILE]
            .iter()
            .any(|it| outer.is_newly_set(it, environment));
        Ok(())
    }

    fn names_own_cluster(&self, outer: &Inheritance, environment: &Environment) -> bool {
        if CLUSTER.iter().any(|it| self.has_own(it, outer, environment)) {
            return true;
        }
        let config = self.config_file(environment);
        let has_other_config = !is_same_file(config.as_deref(), outer.config.as_deref());
        if CLUSTER.iter().any(|it| outer.flags.contains_key(it.name)) {
            return has_other_config
                && self.has_own(CONFIG, outer, environment)
                && config.is_some_and(|file| has_current_address(Path::new(&file)));
        }

        // Variables or the current context chose the outer cluster. So removing such a variable
        // leads to another cluster, too, and so does another config file.
        let has_inherited_config =
            outer.flags.contains_key(CONFIG.name) && self.settings.get(CONFIG).is_none();
        let is_removed = |setting: &&Setting| {
            outer.variables.contains_key(setting.name) && variable(setting, environment).is_none()
        };
        CLUSTER.iter().any(is_removed) || !has_inherited_config && has_other_config
    }

    fn config_file(&self, environment: &Environment) -> Option<String> {
        Contexts::unread(self, environment).file.as_deref().map(absolute_path)
    }

    /// Whether the setting is on this line, or in a variable that the outer command has set.
    fn has_own(&self, setting: &Setting, outer: &Inheritance, environment: &Environment) -> bool {
        self.settings.get(setting).is_some() || outer.is_newly_set(setting, environment)
    }
}

impl Inheritance {
    fn is_newly_set(&self, setting: &Setting, environment: &Environment) -> bool {
        variable(setting, environment)
            .is_some_and(|it| self.variables.get(setting.name) != Some(&it))
    }
}

/// The values of a setting's variables, without secrets. `None` if neither is set.
fn variable(setting: &Setting, environment: &Environment) -> Option<String> {
    let mut found = Vec::new();
    for (name, value) in environment.with_prefix() {
        if setting.variable().has_name(name) {
            found.push(format!("{name}={}", setting.redacted(value)));
        }
    }
    // A shell can change the order of the variables.
    found.sort();
    (!found.is_empty()).then(|| found.join(" "))
}

/// Whether two paths lead to one file, also through a link.
fn is_same_file(one: Option<&str>, other: Option<&str>) -> bool {
    let real = |path: Option<&str>| std::fs::canonicalize(path?).ok();
    one == other || real(one).is_some_and(|one| Some(one) == real(other))
}

/// Whether the current context of a config file names a cluster. A file that cannot be read fails
/// the command later.
fn has_current_address(path: &Path) -> bool {
    if !can_read_again(path) {
        return false;
    }
    let Ok(Some(file)) = ConfigFile::read(path) else {
        return false;
    };
    let current = file.config.current.as_ref().and_then(|(name, _)| file.context(name).ok());
    current.is_some_and(|context| !address_of(context).is_empty())
}

fn absolute_path(path: &Path) -> String {
    absolute(path).as_deref().unwrap_or(path).display().to_string()
}

fn with_absolute_sockets(endpoints: &str) -> String {
    let mut items = list::items(endpoints);
    let mut has_changed = false;
    for item in &mut items {
        if let Ok(endpoint) = Endpoint::parse(item.trim(), false)
            && let Address::Unix(path) = endpoint.address()
            && path.is_relative()
        {
            let scheme = if endpoint.is_tls() { "unixs" } else { "unix" };
            *item = format!("{scheme}://{}", absolute_path(path));
            has_changed = true;
        }
    }
    if has_changed { items.join(",") } else { endpoints.to_owned() }
}

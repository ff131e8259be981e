//! The options that every command takes.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::fmt;
use std::path::PathBuf;

use clap::{ArgAction, ArgMatches, Args, Command, FromArgMatches};
use etcdtool_client::base::{ConnectionFlags, FlagRole};

use super::Candidates;
use crate::settings::table::{self, Kind, OUTPUT_HEADING, Setting};

/// The flags that suggested commands repeat. `--user` is not among them, because the next command
/// may need another user, and its value can contain a password.
const CONNECTION_FLAGS: &[(&Setting, FlagRole)] = &[
    (table::CONFIG, FlagRole::Config),
    (table::CONTEXT, FlagRole::Cluster),
    (table::ENDPOINTS, FlagRole::Endpoints),
    (table::VIA, FlagRole::Cluster),
    (table::ENDPOINT_MAP, FlagRole::Cluster),
    (table::DISCOVERY_SRV, FlagRole::Cluster),
    (table::DISCOVERY_SRV_NAME, FlagRole::Cluster),
    (table::DNS_SERVER, FlagRole::Cluster),
    (table::INSECURE_DISCOVERY, FlagRole::Cluster),
    (table::CACERT, FlagRole::Cluster),
    (table::CERT, FlagRole::Credentials),
    (table::KEY, FlagRole::Credentials),
    (table::KEY_PASSPHRASE_FILE, FlagRole::Credentials),
    (table::TLS_SERVER_NAME, FlagRole::Cluster),
    (table::INSECURE_TRANSPORT, FlagRole::Cluster),
    (table::INSECURE_SKIP_TLS_VERIFY, FlagRole::Cluster),
];

/// The options that every command takes, as given.
#[derive(Args, Clone, Debug, Default)]
pub struct GlobalOptions {
    #[command(flatten)]
    pub settings: GivenSettings,
    /// Confirm writes to the protected context NAME without a prompt
    #[arg(long, global = true, value_name = "NAME", help_heading = "Connection", add = Candidates::Contexts)]
    pub confirm_context: Option<String>,
    /// Print only errors on stderr
    #[arg(short, long, global = true, help_heading = OUTPUT_HEADING)]
    pub quiet: bool,
    /// Log connection attempts and retries to stderr; -vv also logs all calls
    #[arg(short, long, global = true, action = ArgAction::Count, help_heading = OUTPUT_HEADING)]
    pub verbose: u8,
    /// Whether the command of `lock` has set variables for a login, which then replaces the login
    /// of an inherited context.
    #[arg(skip)]
    pub prefers_variables_for_login: bool,
    /// In the command of `lock`, the variables that have the login of another cluster than the
    /// inherited one.
    #[arg(skip)]
    pub foreign_variables: Vec<String>,
}

/// The settings given on the command line, by name.
#[derive(Clone, Default)]
pub struct GivenSettings {
    /// The values of a repeated flag are joined with commas.
    values: BTreeMap<&'static str, String>,
    /// Each `--identity`. The joined value cannot be split again, because a path can contain a
    /// comma.
    identity_files: Vec<PathBuf>,
}

impl GivenSettings {
    pub fn get(&self, setting: &Setting) -> Option<&str> {
        self.values.get(setting.name).map(String::as_str)
    }

    pub fn set(&mut self, setting: &Setting, value: impl Into<String>) {
        self.values.insert(setting.name, value.into());
    }

    pub fn remove(&mut self, setting: &Setting) {
        self.values.remove(setting.name);
    }

    pub fn identity_files(&self) -> &[PathBuf] {
        &self.identity_files
    }

    /// The name of the first given setting that only applies to a cluster connection.
    pub fn of_connection(&self) -> Option<&'static str> {
        self.values.keys().find(|name| !table::is_local(name)).copied()
    }

    /// The given flags that suggested commands repeat.
    ///
    /// `has_login` is true if a user or token is set. The client certificate then only opens the
    /// connection and is not the identity, so a command run as another user needs it too.
    pub fn connection_flags(&self, has_login: bool) -> ConnectionFlags {
        let mut flags = ConnectionFlags::default();
        for &(setting, role) in CONNECTION_FLAGS {
            let Some(value) = self.get(setting) else { continue };
            // Redact the value, because people sometimes pass a secret instead of its file name.
            let value = &setting.redacted(value);
            let role = match role {
                FlagRole::Credentials if has_login => FlagRole::Cluster,
                role => role,
            };
            match setting.kind {
                Kind::Switch => flags.push_switch(role, setting.name, value),
                _ => flags.push(role, setting.name, value),
            }
        }
        flags
    }
}

/// Hides secrets.
impl fmt::Debug for GivenSettings {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let settings = table::settings();
        let given = settings.filter_map(|it| Some((it.name, it.redacted(self.get(it)?))));
        f.debug_map().entries(given).finish()
    }
}

impl Args for GivenSettings {
    /// Adds no flags, because `cli::grammar` adds them itself. That lets it skip the flags that a
    /// command line does not use, which makes parsing faster.
    fn augment_args(command: Command) -> Command {
        command
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl FromArgMatches for GivenSettings {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let mut given = Self::default();
        for setting in table::settings().filter(|setting| setting.sources.flag) {
            let values = matches.try_get_many::<OsString>(setting.id());
            let Some(values) = values.ok().flatten() else {
                continue;
            };
            if setting == table::IDENTITY {
                given.identity_files = values.clone().map(PathBuf::from).collect();
            }
            let values: Vec<_> = values.map(|value| value.to_string_lossy()).collect();
            given.set(setting, values.join(","));
        }
        Ok(given)
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        *self = Self::from_arg_matches(matches)?;
        Ok(())
    }
}

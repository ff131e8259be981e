//! Resolves settings from flags, environment variables and the config file.

mod chosen;
mod cluster_address;
pub mod config;
mod connection;
pub mod context;
mod contexts;
mod debug;
mod destination;
mod domain;
mod foreign_login;
mod identity;
mod inherited;
mod merge;
mod misspelled;
pub mod options;
mod origin;
mod other_cluster;
mod suggested;
pub mod table;
mod values;

use std::path::Path;
use std::path::PathBuf;
use std::sync::Arc;

use self::chosen::Chosen;
pub use self::contexts::Contexts;
use self::merge::Values;
pub use self::origin::{Explained, Origin, Rank};
use self::table::Setting;
use etcdtool_backups::StorageSettings;
use etcdtool_backups::store::StoreSettings;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::prompt;
use etcdtool_client::{
    ConnectionSettings, Endpoint, Error, Identity, ProtectedContexts, Protection, Result,
};

use crate::settings::options::{ColorChoice, GlobalOptions, OutputChoice, WriteOut};

/// The settings of a command, checked.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The mode that the program's name selects: native or drop-in.
    pub mode: Mode,
    pub connection: ConnectionSettings,
    pub storage: Arc<StorageSettings>,
    pub output: OutputSettings,
    /// The key prefix of the Kubernetes API server in the context.
    pub etcd_prefix: Option<String>,
    /// The file with the API server's encryption keys, used unless a flag names one.
    pub encryption_config: Option<PathBuf>,
    /// Warnings about the settings. Empty in drop-in mode.
    pub warnings: Vec<String>,
    /// The flags that show a secret in the process list, as (secret, flag). Empty for the drop-in.
    pub visible_secrets: Vec<(&'static str, &'static str)>,
    /// Names the variables that are ignored because they belong to another cluster.
    pub ignored_variables: Option<String>,
    /// Why the variables leave it unclear which cluster or user is meant. That is no error for a
    /// command that only describes the settings or the program.
    unclear_cluster: Option<Error>,
    pub contexts: Contexts,
    /// Each setting with its origin.
    pub explained: Vec<Explained>,
    /// Why the password file of the context cannot be read. That is an error only for a command
    /// that logs in.
    password_error: Option<Error>,
    /// The context that `--confirm-context` names.
    confirmed: Option<String>,
    given: GlobalOptions,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    Ours(OutputChoice),
    Etcdctl(WriteOut),
}

impl Format {
    /// Whether keys and values are printed as lines of text.
    pub fn is_plain(self) -> bool {
        matches!(
            self,
            Self::Etcdctl(WriteOut::Simple) | Self::Ours(OutputChoice::Auto | OutputChoice::Plain)
        )
    }
}

#[derive(Clone, Debug)]
pub struct OutputSettings {
    pub format: Format,
    pub format_rank: Rank,
    /// Print bytes as hex, in etcdctl's formats.
    pub hex: bool,
    pub color: ColorChoice,
    /// Format the output in a pipe as on a terminal.
    pub force_tty: bool,
    /// Print only errors on stderr.
    pub quiet: bool,
    pub verbose: u8,
}

impl Settings {
    /// Merges flags, variables and the context. Every mistake in them is found here, before
    /// anything is sent.
    pub fn resolve(options: &GlobalOptions, environment: &Environment, mode: Mode) -> Result<Self> {
        let (contexts, chosen) = Contexts::choose(options, environment, mode)?;
        let chosen = chosen.as_ref();
        let foreign = chosen
            .and_then(|it| other_cluster::foreign_variables(it, options, environment))
            .or_else(|| other_cluster::foreign_to_lock(options));
        let mut settings = match foreign {
            Some(foreign) => {
                let own = environment.clone().without(&foreign.names);
                match Self::merge(options, &own, mode, contexts, chosen) {
                    Ok(settings) => Self {
                        ignored_variables: Some(foreign.note),
                        unclear_cluster: foreign.conflict,
                        ..settings
                    },
                    // A flag can need one of these variables, as `--password-file` needs a user.
                    Err(error) => return Err(error.add_hint(foreign.note)),
                }
            }
            None => Self::merge(options, environment, mode, contexts, chosen)?,
        };

        if mode.is_native() {
            let conflict = chosen.and_then(|it| other_cluster::conflict(it, options, environment));
            let connection = &settings.connection;
            settings.unclear_cluster = conflict
                .or(settings.unclear_cluster)
                .or_else(|| misspelled::address(options, environment, connection));
        }
        Ok(settings)
    }

    /// Like `resolve`, but does not read the config file. For commands that need no cluster.
    pub fn without_context(
        options: &GlobalOptions,
        environment: &Environment,
        mode: Mode,
    ) -> Result<Self> {
        let contexts = Contexts::unread(options, environment);
        Self::merge(options, environment, mode, contexts, None)
    }

    fn merge(
        options: &GlobalOptions,
        environment: &Environment,
        mode: Mode,
        contexts: Contexts,
        chosen: Option<&Chosen>,
    ) -> Result<Self> {
        let mut values = Values::merge(options, environment, mode, chosen)?;
        let debug = values.is_on(table::DEBUG);
        let output = OutputSettings {
            format: connection::format(&values)?,
            format_rank: values.rank(table::OUTPUT).max(values.rank(table::WRITE_OUT)),
            hex: values.is_on(table::HEX),
            color: connection::color(&values, environment),
            force_tty: values.is_on(table::FORCE_TTY),
            quiet: options.quiet,
            verbose: if debug { 2 } else { options.verbose },
        };

        let (identity, password_error) = identity::identity(&mut values)?;
        let mut connection = connection::connection(
            &values,
            identity,
            options.confirm_context.clone(),
            environment,
        )?;

        if connection.discovery.as_ref().is_some_and(|it| !it.insecure)
            && values.rank(table::INSECURE_DISCOVERY) == Rank::Default
        {
            values.set(table::INSECURE_DISCOVERY, "false".to_owned(), Origin::Default);
        }

        let mut identity_files = options.settings.identity_files().to_vec();
        if identity_files.is_empty() {
            identity_files.extend(values.text(table::IDENTITY).map(PathBuf::from));
        }
        let storage = Arc::new(StorageSettings::new(
            StoreSettings::new(environment, connection.proxy.clone()),
            identity_files,
        ));

        let confirmed = options.confirm_context.clone();
        connection.protected = match chosen.filter(|chosen| chosen.protects()) {
            Some(own) => {
                let is_given = contexts.named.is_none()
                    && values.rank(table::ENDPOINTS) > Rank::CurrentContext;
                let given = match connection.endpoints.first() {
                    Some(endpoint) if is_given => Some(endpoint.as_str().to_owned()),
                    _ => None,
                };
                let protection = Protection::new(own.name().to_owned(), given, confirmed.clone());
                Some(Arc::new(ProtectedContexts::in_use(protection)))
            }
            None => {
                let by_domain = match (&connection.discovery, values.origin(table::DISCOVERY_SRV)) {
                    (Some(given), Origin::Flag(_) | Origin::Variable(_)) => {
                        contexts.protecting_domain(given, confirmed.as_ref())
                    }
                    _ => None,
                };
                by_domain.or_else(|| contexts.protected(confirmed.as_ref(), values.via().as_ref()))
            }
        };

        let is_confirmed_context =
            chosen.is_some_and(|it| confirmed.as_deref() == Some(it.name()) && !it.is_elsewhere);
        if !is_confirmed_context && !contexts.is_confirmed_cluster(&connection) {
            connection.unmatched_confirmation.clone_from(&confirmed);
        }

        let (warnings, visible_secrets) = if mode.is_native() {
            let mut all = misspelled::warnings(environment);
            all.extend(warnings(&values, &connection, chosen));
            (all, visible_secrets(&values))
        } else {
            (Vec::new(), Vec::new())
        };

        let encryption_config = values.text(table::ENCRYPTION_CONFIG).map(PathBuf::from);
        let etcd_prefix = values.text(table::ETCD_PREFIX).map(str::to_owned);
        contexts.explain(&mut values);
        let mut explained = values.explain();
        explained.extend(explain_proxy(&connection, environment));

        Ok(Self {
            mode,
            connection,
            storage,
            output,
            etcd_prefix,
            encryption_config,
            warnings,
            visible_secrets,
            ignored_variables: None,
            unclear_cluster: None,
            contexts,
            explained,
            password_error,
            confirmed,
            given: options.clone(),
        })
    }

    /// Disables prompts: drops the user if the password would have to be read or prompted for, and
    /// never asks for a passphrase.
    #[must_use]
    pub fn without_prompt(mut self) -> Self {
        self.password_error = None;
        self.connection.tls.disable_prompt();
        self.connection.identity.take_if(|identity| match identity {
            Identity::User { password, .. } => password.known().is_none(),
            Identity::Token(_) => false,
        });
        self
    }

    /// Whether a watch with a command prints no events. It usually runs as a service, whose log
    /// must not get the values, so only a flag for the format asks for them.
    pub fn leaves_stdout_to_command(&self) -> bool {
        self.mode.is_native() && self.output.format_rank < Rank::Flag
    }

    /// The setting's value and origin, as `config explain` shows them.
    pub fn explanation(&self, setting: &Setting) -> Option<&Explained> {
        self.explained.iter().find(|it| it.setting == setting.name)
    }

    /// The flags on the line that say where the cluster is, without their dashes.
    pub fn cluster_flags(&self) -> Vec<&'static str> {
        let mut flags = table::CLUSTER.to_vec();
        flags.retain(|it| self.given.settings.get(it).is_some_and(|value| !value.is_empty()));
        flags.iter().map(|it| it.name).collect()
    }

    /// The settings on the line that only a connection to a cluster uses.
    pub fn given_for_connection(&self) -> Vec<&'static Setting> {
        let mut given: Vec<_> = table::settings().collect();
        given.retain(|it| self.given.settings.get(it).is_some());
        given.retain(|it| !table::is_local(it.name) && *it != table::CONFIG);
        given
    }

    /// The settings of the cluster that a flag or `ETCDTOOL_CONTEXT` names, for a command that
    /// otherwise needs no cluster.
    pub fn of_named_cluster(&self, environment: &Environment) -> Result<Option<Self>> {
        let environment = environment.clone().with_cluster();
        let has_variable = self.given.settings.get(table::CONTEXT).is_none()
            && environment.get(table::CONTEXT.variable()).is_some();
        if self.cluster_flags().is_empty() && !has_variable {
            return Ok(None);
        }
        let settings = Self::resolve(&self.given, &environment, self.mode)?;
        settings.check_cluster()?;
        Ok(Some(settings.without_prompt()))
    }

    /// Fails if the variables leave it unclear which cluster is meant.
    pub fn check_cluster(&self) -> Result<()> {
        self.unclear_cluster.clone().map_or(Ok(()), Err)
    }

    /// Fails if the password file of the context cannot be read.
    pub fn check_password(&self) -> Result<()> {
        self.password_error.clone().map_or(Ok(()), Err)
    }
}

fn explain_proxy(settings: &ConnectionSettings, environment: &Environment) -> Vec<Explained> {
    let (Some(proxy), Some(found)) = (&settings.proxy, environment.https_proxy()) else {
        return Vec::new();
    };
    let shown = proxy.address();
    let problem = shown.is_none().then(|| "it is not the address of a supported proxy".to_owned());
    let mut explained = vec![Explained {
        setting: "https-proxy",
        value: shown,
        origin: Origin::Variable(found.name),
        problem,
    }];
    if let Some(except) = environment.no_proxy() {
        explained.push(Explained {
            setting: "no-proxy",
            value: Some(except.value),
            origin: Origin::Variable(except.name),
            problem: None,
        });
    }
    explained
}

/// One-line warnings about insecure or unexpected settings.
fn warnings(
    values: &Values,
    settings: &ConnectionSettings,
    chosen: Option<&Chosen>,
) -> Vec<String> {
    let mut warnings = Vec::new();
    if settings.tls.settings().skip_verify && settings.endpoints.iter().any(Endpoint::is_tls) {
        warnings.push(
            "the server certificate is not verified: an attacker could read and change everything"
                .to_owned(),
        );
    }

    for setting in table::SECRET_FILES {
        if let Some(path) = values.text(setting) {
            warnings.extend(prompt::exposure(Path::new(path)));
        }
    }

    if let Some(chosen) = chosen
        && chosen.leaves_out_tunnel()
        && settings.tunnel.is_none()
    {
        let name = chosen.name();
        warnings.push(format!(
            "these endpoints do not use the tunnel from the context {name}; to use it, pass both --context '{name}' and --endpoints"
        ));
    }

    if let Some(chosen) = chosen
        && chosen.leaves_out()
    {
        let name = chosen.name();
        let (reason, flag) = if chosen.is_elsewhere {
            ("different endpoints", "--endpoints")
        } else {
            ("a different tunnel", "--via")
        };
        warnings.push(format!(
            "the user from the context {name} is ignored, because you are using {reason}; pass --user, or both --context '{name}' and {flag}"
        ));
    }
    warnings
}

fn visible_secrets(values: &Values) -> Vec<(&'static str, &'static str)> {
    let mut secrets = Vec::new();
    if values.is_flag(table::PASSWORD) {
        secrets.push(("password", "--password"));
    }
    if values.is_flag(table::USER)
        && values.text(table::USER).is_some_and(|user| user.contains(':'))
    {
        secrets.push(("password", "--user NAME:PASSWORD"));
    }
    if values.is_flag(table::AUTH_JWT_TOKEN) {
        secrets.push(("token", "--auth-jwt-token"));
    }
    secrets
}

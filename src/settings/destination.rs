//! Settings for a second cluster. It has its own address, certificates and user, and shares
//! everything else with the first.

use std::sync::Arc;

use etcdtool_client::base::env::{DEST_PASSWORD, DEST_USER, Environment, VIA};
use etcdtool_client::base::files::shown_name;
use etcdtool_client::base::printable;
use etcdtool_client::base::{ConnectionFlags, Reporter};
use etcdtool_client::{ConnectionSettings, Result};
use secrecy::{ExposeSecret, SecretString};

use super::Settings;
use super::config::ConfigFile;
use super::options::{DestinationOptions, GlobalOptions};
use super::table;

impl Settings {
    /// The context that a key names as `@NAME`, `@NAME/…` or `@NAME:…`, if there is one.
    pub fn context_in(&self, key: &[u8]) -> Option<String> {
        let named = key.strip_prefix(b"@")?;
        let file = ConfigFile::read(self.contexts.file.as_ref()?).ok()??;
        let mut names = file.config.contexts.into_iter().map(|context| context.name);
        names.find(|name| {
            matches!(named.strip_prefix(name.as_bytes()), Some([] | [b'/' | b':', ..]))
        })
    }

    /// How to reach the cluster at `endpoints`. The variables of the first cluster don't apply to
    /// it.
    pub fn destination(
        &self,
        endpoints: &str,
        flags: &DestinationOptions,
        environment: &Environment,
    ) -> Result<ConnectionSettings> {
        let mut options = options(flags, environment);
        options.settings.set(table::ENDPOINTS, endpoints);
        let nothing = Environment::new(self.mode, []);
        let settings = match Self::without_context(&options, &nothing, self.mode) {
            Ok(settings) => settings.connection,
            Err(error) if self.mode.is_native() => {
                return Err(error.about("the destination's settings"));
            }
            Err(error) => return Err(error),
        };
        let confirmed = self.confirmed.as_ref();
        let is_confirmed = self.contexts.is_confirmed_cluster(&settings);
        Ok(ConnectionSettings {
            unmatched_confirmation: if is_confirmed { None } else { confirmed.cloned() },
            protected: self.contexts.protected(confirmed, None),
            own_flags: Some(self.own_flags(options, &settings, environment)),
            endpoints: settings.endpoints,
            has_default_endpoints: false,
            // Do not use the source's tunnel, because `localhost` could then be the source itself.
            tunnel: None,
            tls: settings.tls,
            identity: settings.identity,
            round_trip: settings.round_trip,
            metrics_history: settings.metrics_history,
            ..self.connection.clone()
        })
    }

    /// How to reach the cluster with this name: `@NAME` is a context, `NAME` a context or else
    /// endpoints. Warns if no context can protect that cluster, because the config file is out of
    /// reach.
    pub fn named_destination(
        &self,
        name: &str,
        flags: &DestinationOptions,
        environment: &Environment,
        reporter: &Reporter,
    ) -> Result<ConnectionSettings> {
        if let Some(settings) = self.of_context(name, flags, environment)? {
            return Ok(settings.connection);
        }
        if let Some(file) = &self.contexts.file
            && self.contexts.is_file_out_of_reach()
        {
            reporter.warn_always(&format!(
                "cannot read the config file {}: the destination is treated as an address, so it is not protected by any context",
                shown_name(file)
            ));
        }
        self.destination(name, flags, environment)
    }

    /// The settings of the context `name`. `None` if `name` has no `@` and is not a context.
    pub fn of_context(
        &self,
        name: &str,
        flags: &DestinationOptions,
        environment: &Environment,
    ) -> Result<Option<Self>> {
        let path = self.contexts.file.clone().unwrap_or_default();
        let file = match ConfigFile::read(&path) {
            Ok(file) => file.unwrap_or_else(|| ConfigFile::empty(&path)),
            Err(error) if !name.starts_with('@') && self.contexts.is_file_out_of_reach() => {
                // Taking a context for a host could write to another cluster.
                if has_port_or_scheme(name) {
                    return Ok(None);
                }
                return Err(error.hint(format!(
                    "if '{}' is a host, add its port; if it is a context, check that HOME is your own home directory, or use --config",
                    printable(name.as_bytes())
                )));
            }
            Err(error) => return Err(error),
        };

        let context = match name.strip_prefix('@') {
            Some(context) => file.context(context)?,
            None => match file.context(name) {
                Ok(context) => context,
                Err(_) => return Ok(None),
            },
        };

        let mut options = options(flags, environment);
        options.settings.set(table::CONTEXT, &*context.name);
        options.settings.set(table::CONFIG, file.path.display().to_string());
        options.confirm_context.clone_from(&self.confirmed);
        let without_cluster = environment.clone().without_cluster();
        let mut settings = Self::resolve(&options, &without_cluster, self.mode)?;
        settings.check_password()?;

        // Leave `--config` out of suggested commands unless the user gave it, because they find the
        // same file anyway.
        if self.given.settings.get(table::CONFIG).is_none() {
            options.settings.remove(table::CONFIG);
        }
        let own_flags = self.own_flags(options, &settings.connection, environment);
        settings.connection.own_flags = Some(own_flags);
        settings.connection.command_timeout = self.connection.command_timeout;
        Ok(Some(settings))
    }

    /// These settings with other `--endpoints`. The user of a context applies only to its own
    /// endpoints.
    pub fn with_endpoints(&self, endpoints: &str, environment: &Environment) -> Result<Self> {
        let mut options = self.given.clone();
        options.settings.set(table::ENDPOINTS, endpoints);
        // Remove the discovery domain, because it would override the endpoints.
        options.settings.remove(table::DISCOVERY_SRV);
        let mut settings = Self::resolve(&options, environment, self.mode)?;
        // Reuse the open tunnel, so that the user has to log in only once.
        if let (Some(new), Some(open)) = (&mut settings.connection.tunnel, &self.connection.tunnel)
            && new.via() == open.via()
        {
            *new = Arc::clone(open);
        }
        settings.connection.own_flags = Some(Arc::new(settings.connection_flags()));
        Ok(settings)
    }

    /// The flags of a command that is suggested for a second cluster.
    fn own_flags(
        &self,
        mut options: GlobalOptions,
        settings: &ConnectionSettings,
        environment: &Environment,
    ) -> Arc<ConnectionFlags> {
        // Add an empty `--via`, because in the same shell the command would otherwise use the first
        // cluster's tunnel.
        let has_tunnel = self.connection.tunnel.is_some() || environment.get(VIA).is_some();
        if has_tunnel && settings.tunnel.is_none() {
            options.settings.set(table::VIA, "");
        }
        let has_login = settings.identity.is_some();
        Arc::new(options.settings.connection_flags(has_login))
    }
}

fn has_port_or_scheme(name: &str) -> bool {
    match name.rsplit_once(':') {
        Some((_, port)) => port.parse::<u16>().is_ok() || name.contains("://"),
        None => false,
    }
}

/// Converts the `--dest-*` flags and variables to ordinary global options.
fn options(flags: &DestinationOptions, environment: &Environment) -> GlobalOptions {
    let secret = |secret: &Option<SecretString>| {
        let secret = secret.as_ref()?.expose_secret();
        Some(secret.to_owned())
    };
    let variable = |variable| environment.get(variable).map(|found| found.value);
    let path = |path: &Option<std::path::PathBuf>| Some(path.as_ref()?.display().to_string());
    let user = secret(&flags.dest_user);
    // A password in `--dest-user` wins over the password variable.
    let has_password = user.as_ref().is_some_and(|user| user.contains(':'));
    let password = if has_password { None } else { variable(DEST_PASSWORD) };
    let given = [
        (table::CERT, path(&flags.dest_cert)),
        (table::KEY, path(&flags.dest_key)),
        (table::CACERT, path(&flags.dest_cacert)),
        (table::INSECURE_TRANSPORT, flags.dest_insecure_transport.map(|it| it.to_string())),
        (table::USER, user.or_else(|| variable(DEST_USER))),
        (table::PASSWORD, secret(&flags.dest_password).or(password)),
    ];
    let mut options = GlobalOptions::default();
    for (setting, value) in given {
        if let Some(value) = value {
            options.settings.set(setting, value);
        }
    }
    options
}

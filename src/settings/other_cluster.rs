//! Notices if flags choose one cluster, while variables or the current context belong to another.

use std::ffi::OsString;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::error::{DialFailure, Kind, Stage};
use etcdtool_client::base::golang::list;
use etcdtool_client::base::joined_with_and;
use etcdtool_client::{Endpoint, Error};

use super::domain::Domain;
use super::merge::Values;
use super::options::GlobalOptions;
use super::table::{
    self, ADDRESS, AUTH_JWT_TOKEN, AUTH_JWT_TOKEN_FILE, CACERT, CERT, CONFIG, CONTEXT,
    DISCOVERY_SRV, DISCOVERY_SRV_NAME, ENDPOINTS, INSECURE_TRANSPORT, KEY, PASSWORD, PASSWORD_FILE,
    Setting, TLS_SERVER_NAME, USER, VIA,
};
use super::{Contexts, Origin, Settings};

/// Parts of a word with which a command chooses its own cluster.
const CHOICES: &[&str] = &[
    "--context",
    "--endpoints",
    "--discovery-srv",
    "--via",
    "ETCDTOOL_CONTEXT",
    "ETCDTOOL_ENDPOINTS",
];

const TLS: &[&Setting] = &[CACERT, CERT, KEY, TLS_SERVER_NAME, INSECURE_TRANSPORT];
/// The certificate is here too, because its common name can be the user.
const LOGIN: &[&Setting] =
    &[CERT, KEY, USER, PASSWORD, PASSWORD_FILE, AUTH_JWT_TOKEN, AUTH_JWT_TOKEN_FILE];

impl Settings {
    /// The warning for a `command` of the user that may run this program on another cluster,
    /// because it inherits the variables but not the flags. The words are not parsed, since they
    /// can be a shell script.
    pub fn warning_for_child(
        &self,
        command: &[OsString],
        environment: &Environment,
    ) -> Option<String> {
        let has = |part: &str| command.iter().any(|word| word.to_string_lossy().contains(part));
        if !has("etcdtool") || CHOICES.iter().any(|choice| has(choice)) {
            return None;
        }

        // An empty flag counts, too, because it turns off a variable or the current context.
        let mut given = vec![CONTEXT, ENDPOINTS, DISCOVERY_SRV, VIA, CONFIG];
        given.retain(|it| self.given.settings.get(it).is_some());
        if given.is_empty() || self.has_same_cluster_without_flags(environment)? {
            return None;
        }

        let mut flags = Vec::new();
        let mut variables = Vec::new();
        for setting in &given {
            flags.push(format!("--{}", setting.name));
            variables.push(setting.variable().of_etcdtool());
        }
        let flags = joined_with_and(&flags);
        let mut warning =
            format!("the command does not get {flags}, so etcdtool in it may use another cluster");
        if given.iter().any(|it| self.given.settings.get(it) == Some("")) {
            // No variable can stand for an empty flag, because an empty variable counts as unset.
            return Some(format!("{warning}: pass {flags} to that etcdtool, too"));
        }
        warning += &format!(": to choose for both, set {} instead", joined_with_and(&variables));

        // As a variable, the context would lose against an address in another variable.
        if given.contains(&CONTEXT) {
            for setting in ADDRESS {
                let variable = setting.variable();
                let found =
                    environment.get(variable).filter(|it| it.name == variable.of_etcdtool());
                if let Some(found) = found
                    && !given.contains(&setting)
                {
                    warning += &format!(", and unset {}", found.name);
                }
            }
        }
        Some(warning)
    }

    /// `None` if the settings are invalid without flags, so that a command would reach no cluster.
    /// This reads no password file, which may be a pipe that can be read only once.
    fn has_same_cluster_without_flags(&self, environment: &Environment) -> Option<bool> {
        let options = GlobalOptions::default();
        let (_, chosen) = Contexts::choose(&options, environment, self.mode).ok()?;
        let values = Values::merge(&options, environment, self.mode, chosen.as_ref()).ok()?;

        let via = self.connection.tunnel.as_ref().map(|tunnel| tunnel.via());
        let domain = self.connection.discovery.as_ref().map(Domain::of_discovery);
        let other_domain =
            values.text(DISCOVERY_SRV).map(|it| Domain::new(it, values.text(DISCOVERY_SRV_NAME)));
        if via != values.via().as_ref() || domain != other_domain {
            return Some(false);
        }
        Some(domain.is_some() || self.has_any_of(values.text_or_default(ENDPOINTS)))
    }

    /// Whether the connection has one of the endpoints in this list.
    fn has_any_of(&self, endpoints: &str) -> bool {
        let is_own = |given: Endpoint| {
            self.connection.endpoints.iter().any(|own| own.address() == given.address())
        };
        list::items(endpoints).iter().any(|it| Endpoint::parse(it.trim(), false).is_ok_and(is_own))
    }

    /// If TLS or the login has failed, names the variables for another cluster that were used.
    pub fn blame_variables(&self, error: Error, environment: &Environment) -> Error {
        // A cause can also be about the destination of a copy, to which the variables do not apply.
        let mut causes = error.causes().to_vec();
        causes.retain(|cause| cause.endpoint.as_ref().is_none_or(|it| self.has_any_of(it)));
        let settings = if causes.iter().any(|cause| cause.stage == Stage::Tls) {
            TLS
        } else if error.kind() == Kind::Refused && causes.len() == error.causes().len() {
            LOGIN
        } else {
            return error;
        };
        let Some(hint) = self.foreign_variables(settings, environment) else {
            return error;
        };

        let is_mismatch = causes.iter().any(|it| it.dial == Some(DialFailure::TlsMismatch));
        if is_mismatch && self.connection.endpoints.iter().all(Endpoint::is_tls) {
            // Replace the usual hint, which blames flags that the line does not have.
            return error.hint(format!("{hint}, or write http:// before the context's endpoints"));
        }
        error.add_hint(hint)
    }

    /// Like [`Settings::blame_variables`], for a failure that has no error to add a hint to.
    pub fn note_on_variables(&self, environment: &Environment) -> Option<String> {
        self.foreign_variables(&[TLS, LOGIN].concat(), environment)
    }

    /// Names the variables that provide one of these settings for a named context, although their
    /// own endpoints belong to another cluster. They are used anyway, because one CA or user can
    /// serve several clusters.
    fn foreign_variables(
        &self,
        settings: &[&Setting],
        environment: &Environment,
    ) -> Option<String> {
        let context = self.contexts.named.as_ref().and(self.contexts.chosen.as_ref())?;
        let endpoints = environment.get(ENDPOINTS.variable())?;
        if self.has_any_of(&endpoints.value) {
            return None;
        }

        let mut variables = Vec::new();
        for setting in table::settings().filter(|it| settings.contains(it)) {
            if let Origin::Variable(name) = &self.explanation(setting)?.origin {
                variables.push(name);
            }
        }
        let (apply, them) =
            if variables.len() == 1 { ("applies", "it") } else { ("apply", "them") };
        let variables = joined_with_and(&variables);
        (!variables.is_empty()).then(|| {
            format!(
                "{} names another cluster, but {variables} also {apply} to the context {context}: unset {them} for this command",
                endpoints.name
            )
        })
    }
}

//! Keeps the command of a lock from sending another cluster's password to the lock's cluster.
//!
//! If the variables name another address than the inherited one, the inner call ignores each
//! password or token in them, unless the outer command has logged in with it, or the job has
//! changed it.

use std::collections::BTreeMap;
use std::path::Path;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::base::prompt;
use etcdtool_client::{Identity, Secret};
use secrecy::ExposeSecret;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::cluster_address::ClusterAddress;
use super::contexts::address_of;
use super::identity::can_read_again;
use super::options::GlobalOptions;
use super::table::{CERT, Kind, PASSWORD, PASSWORDS, Setting, USER, WHO};
use super::{Contexts, Rank, Settings};

/// The variables with another cluster's login, each with a checksum of its value. The checksum
/// shows whether the command has exported a value of its own, and is too short to reveal a secret.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct ForeignLogin(BTreeMap<String, u16>);

impl ForeignLogin {
    /// Finds the login in the variables, if they name another address than the flags that the
    /// command of the `outer` etcdtool has `inherited`.
    pub(super) fn find(
        outer: &Settings,
        inherited: &GlobalOptions,
        environment: &Environment,
    ) -> Self {
        let variables = variables_of(login_settings(), environment);
        if variables.is_empty() || !names_other_cluster(inherited, environment) {
            return Self::default();
        }

        let own = outer.connection.identity.as_ref();
        let mut foreign = variables.clone();
        foreign.retain(|(name, value)| !is_part_of(own, name, value));
        // The outer user may have the same name, but that is no use without its password.
        let has_login_on_line =
            [USER, PASSWORD].iter().any(|it| outer.given.settings.get(it).is_some());
        if !foreign.is_empty() || has_login_on_line {
            foreign.extend(variables.into_iter().filter(|(name, value)| is_bare_user(name, value)));
        }
        Self(foreign.into_iter().map(|(name, value)| (name.to_owned(), checksum(value))).collect())
    }

    /// The variables that still have the foreign value. A bare user name is not ignored if a
    /// password remains for it, so `options` must already have the inherited flags.
    pub(super) fn variables_to_ignore(
        &self,
        options: &GlobalOptions,
        environment: &Environment,
    ) -> Vec<String> {
        let is_foreign = |(name, value): &(&str, &str)| self.0.get(*name) == Some(&checksum(value));
        let passwords = variables_of(PASSWORDS.iter().copied(), environment);
        let has_password = PASSWORDS.iter().any(|it| options.settings.get(it).is_some())
            || !passwords.iter().all(is_foreign);

        let mut ignored = variables_of(login_settings(), environment);
        ignored.retain(is_foreign);
        if has_password {
            ignored.retain(|(name, value)| !is_bare_user(name, value));
        }
        ignored.into_iter().map(|(name, _)| name.to_owned()).collect()
    }
}

fn is_bare_user(name: &str, value: &str) -> bool {
    USER.variable().has_name(name) && !value.contains(':')
}

/// Whether the login has the user name, the password or the token that this variable provides.
fn is_part_of(login: Option<&Identity>, name: &str, value: &str) -> bool {
    let (user, secret) = match login {
        Some(Identity::User { name, password }) => (Some(name.as_str()), password.known()),
        Some(Identity::Token(token)) => (None, Some(token)),
        None => return false,
    };
    let is_secret = |text: &str| secret.is_some_and(|it| it.read().expose_secret() == text);

    match login_settings().find(|setting| setting.variable().has_name(name)) {
        Some(setting) if setting == USER => {
            user == Some(value) || value.split_once(':').is_some_and(|(_, text)| is_secret(text))
        }
        Some(Setting { kind: Kind::Path, .. }) => {
            let path = Path::new(value);
            // Reading a pipe could block, or take the job's input.
            secret.and_then(Secret::file) == Some(path)
                || can_read_again(path)
                    && prompt::first_line_of(path).is_ok_and(|line| is_secret(line.expose_secret()))
        }
        // A password on standard input is not in the variables.
        Some(Setting { kind: Kind::Switch, .. }) => true,
        _ => is_secret(value),
    }
}

/// The settings of a login. A certificate is not among them, because it gives no secret away.
fn login_settings() -> impl Iterator<Item = &'static Setting> + Clone {
    WHO.iter().chain(PASSWORDS).copied().filter(|setting| *setting != CERT)
}

/// The names and values of these settings' variables.
fn variables_of(
    settings: impl Iterator<Item = &'static Setting> + Clone,
    environment: &Environment,
) -> Vec<(&str, &str)> {
    let is_wanted = |name: &str| settings.clone().any(|it| it.variable().has_name(name));
    environment.with_prefix().filter(|(name, _)| is_wanted(name)).collect()
}

/// Whether a variable, or the context in `ETCDTOOL_CONTEXT`, has another address than the `flags`.
fn names_other_cluster(flags: &GlobalOptions, environment: &Environment) -> bool {
    let of_flags = ClusterAddress::of(|it| flags.settings.get(it).map(str::to_owned));
    if of_flags.is_empty() {
        return false;
    }
    let mut named = vec![ClusterAddress::of(|it| Some(environment.get(it.variable())?.value))];
    if let Ok((_, Some(chosen))) = Contexts::choose(flags, environment, Mode::Native)
        && chosen.rank == Rank::ContextOfVariable
    {
        named.push(address_of(&chosen.context));
    }
    named.iter().any(|address| !address.is_empty() && !address.is_same_cluster(&of_flags))
}

fn checksum(value: &str) -> u16 {
    u16::from_be_bytes(Sha256::digest(value).first_chunk().copied().unwrap_or_default())
}

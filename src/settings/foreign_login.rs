//! Keeps the command of a lock from sending another cluster's password to the lock's cluster.
//!
//! That command inherits the address in the lock's flags, but never a password from the command
//! line. It would fall back to the login in the variables, even if they describe another cluster.

use std::collections::BTreeMap;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::{Identity, Secret};
use secrecy::ExposeSecret;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use super::cluster_address::ClusterAddress;
use super::contexts::address_of;
use super::options::GlobalOptions;
use super::table::{CERT, PASSWORDS, Setting, USER, WHO};
use super::{Contexts, Rank, Settings};

/// The variables with another cluster's login, each with a checksum of its value. The checksum
/// shows whether the command has exported a value of its own, and is too short to reveal a secret.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct ForeignLogin(BTreeMap<String, u16>);

impl ForeignLogin {
    /// Finds the login in the variables, if they name another cluster than the flags of the `outer`
    /// etcdtool, which has not used that login. `inherited` are the flags that its command gets.
    pub(super) fn find(
        outer: &Settings,
        inherited: &GlobalOptions,
        environment: &Environment,
    ) -> Self {
        let variables = variables_of(login_settings(), environment);
        let may_differ = login_settings().any(|it| outer.given.settings.get(it).is_some())
            || !outer.given.foreign_variables.is_empty();
        if variables.is_empty() || !may_differ || !names_other_cluster(inherited, environment) {
            return Self::default();
        }

        let own = outer.connection.identity.as_ref();
        let inner = Settings::resolve(inherited, environment, outer.mode);
        if inner.is_ok_and(|inner| is_same_login(own, inner.connection.identity.as_ref())) {
            return Self::default();
        }
        Self(
            variables.into_iter().map(|(name, value)| (name.to_owned(), checksum(value))).collect(),
        )
    }

    /// The variables that still have the foreign value. A bare user name is not ignored if the
    /// command has a password of its own, in `options` or in a variable.
    pub(super) fn variables_to_ignore(
        &self,
        options: &GlobalOptions,
        environment: &Environment,
    ) -> Vec<String> {
        let is_foreign = |(name, value): &(&str, &str)| self.0.get(*name) == Some(&checksum(value));
        let passwords = variables_of(PASSWORDS.iter().copied(), environment);
        let has_own_password = PASSWORDS.iter().any(|it| options.settings.get(it).is_some())
            || !passwords.iter().all(is_foreign);

        let mut ignored = variables_of(login_settings(), environment);
        ignored.retain(is_foreign);
        if has_own_password {
            ignored.retain(|(name, value)| !USER.variable().has_name(name) || value.contains(':'));
        }
        ignored.into_iter().map(|(name, _)| name.to_owned()).collect()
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

fn is_same_login(one: Option<&Identity>, other: Option<&Identity>) -> bool {
    let (one_name, one_secret) = parts_of(one);
    let (other_name, other_secret) = parts_of(other);
    let secrets = [one_secret, other_secret].map(|it| it.map(Secret::read));
    let [one_secret, other_secret] =
        secrets.each_ref().map(|it| Some(it.as_ref()?.expose_secret()));
    one_name == other_name && one_secret == other_secret
}

/// The user's name, and the password or the token if it is known without a prompt or a program.
fn parts_of(identity: Option<&Identity>) -> (Option<&str>, Option<&Secret>) {
    match identity {
        Some(Identity::User { name, password }) => (Some(name), password.known()),
        Some(Identity::Token(token)) => (None, Some(token)),
        None => (None, None),
    }
}

fn checksum(value: &str) -> u16 {
    u16::from_be_bytes(Sha256::digest(value).first_chunk().copied().unwrap_or_default())
}

//! Finds variables that have no effect because their name is slightly wrong.

use etcdtool_client::base::env::{self, ETCDCTLS, Environment, OURS, Variable};
use etcdtool_client::base::golang::list;
use etcdtool_client::base::nearest;
use etcdtool_client::{ConnectionSettings, Error};

use super::cluster_address::ClusterAddress;
use super::merge::given;
use super::options::GlobalOptions;
use super::table::{ADDRESS, CLUSTER, ENDPOINTS, settings};

/// Names used by etcdctl 2, etcd and other clients that are too different for fuzzy matching, each
/// with our name.
const SYNONYMS: &[(&str, &str)] = &[
    ("CA", "CACERT"),
    ("CA_FILE", "CACERT"),
    ("CACERT_FILE", "CACERT"),
    ("TRUSTED_CA_FILE", "CACERT"),
    ("CERT_FILE", "CERT"),
    ("KEY_FILE", "KEY"),
    ("HOST", "ENDPOINTS"),
    ("PEERS", "ENDPOINTS"),
    ("URL", "ENDPOINTS"),
    ("USERNAME", "USER"),
    ("TIMEOUT", "COMMAND_TIMEOUT"),
];

/// A variable that is not known, but resembles a known one.
struct Misspelled<'a> {
    name: &'a str,
    value: &'a str,
    meant: Variable,
}

impl Misspelled<'_> {
    fn right_name(&self) -> String {
        let of_etcdctl = self.meant.of_etcdctl();
        if self.name.starts_with(ETCDCTLS) && self.meant.has_name(&of_etcdctl) {
            return of_etcdctl;
        }
        self.meant.of_etcdtool()
    }
}

/// Returns a warning for each misspelled variable. It has no value, which may be a secret.
pub(super) fn warnings(environment: &Environment) -> Vec<String> {
    let warning = |it: &Misspelled<'_>| {
        format!("the variable {} is ignored: did you mean {}?", it.name, it.right_name())
    };
    find(environment).iter().map(warning).collect()
}

/// The error if only a misspelled variable names a cluster, and the command would use another one.
pub(super) fn address(
    options: &GlobalOptions,
    environment: &Environment,
    in_use: &ConnectionSettings,
) -> Option<Error> {
    if CLUSTER.iter().any(|it| given(it, options, environment).is_some()) {
        return None;
    }
    let in_use = ClusterAddress::of_connection(in_use);
    for variable in find(environment) {
        let Some(meant) = ADDRESS.into_iter().find(|it| it.variable() == variable.meant) else {
            continue;
        };
        let named = ClusterAddress::of(|it| (it == meant).then(|| variable.value.to_owned()));
        let is_download = meant == ENDPOINTS && has_path(variable.value);
        if named.is_empty() || is_download || named.is_same_cluster(&in_use) {
            continue;
        }
        let name = variable.name;
        let message = format!(
            "the variable {name} is not recognized, so the command would not use the cluster that it points to"
        );
        let hint = format!("rename it to {}, or unset it", variable.right_name());
        return Some(Error::usage(message).hint(hint));
    }
    None
}

/// Whether the list has an HTTP URL with a path, such as a link to download etcd.
fn has_path(endpoints: &str) -> bool {
    list::items(endpoints).iter().any(|item| {
        let rest = item.split_once("://").map_or(item.as_str(), |(_, rest)| rest);
        !item.starts_with("unix") && rest.trim_end_matches('/').contains('/')
    })
}

fn find(environment: &Environment) -> Vec<Misspelled<'_>> {
    let known: Vec<_> = settings()
        .filter(|it| it.sources.has_variable())
        .map(|it| it.variable())
        .chain(env::OF_COMMANDS)
        .collect();
    let mut found = Vec::new();
    for (name, value) in environment.with_prefix() {
        if known.iter().any(|it| it.has_name(name)) {
            continue;
        }
        // Accept it if the right variable has the same value: a profile may set both, for
        // different etcdctl versions.
        if let Some(meant) = meant(name, &known)
            && environment.get(meant).is_none_or(|it| it.value != value)
        {
            found.push(Misspelled { name, value, meant });
        }
    }
    found
}

fn meant(name: &str, known: &[Variable]) -> Option<Variable> {
    let bare = |name: &str| name.replacen(OURS, "", 1).replacen(ETCDCTLS, "", 1);
    let name = bare(name).to_uppercase();
    let names: Vec<_> = known.iter().map(|it| bare(&it.of_etcdtool())).collect();
    let synonyms = SYNONYMS.iter().map(|(synonym, _)| *synonym);
    let guess = nearest(&name, names.iter().map(String::as_str).chain(synonyms))?;
    let synonym = SYNONYMS.iter().find(|(synonym, _)| *synonym == guess);
    let right = format!("{OURS}{}", synonym.map_or(guess, |(_, right)| right));
    known.iter().copied().find(|it| it.has_name(&right))
}

//! Finds variables that have no effect because their name is slightly wrong.

use etcdtool_client::base::env::{self, ETCDCTLS, Environment, OURS, Variable};
use etcdtool_client::base::nearest;

use super::table::settings;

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

/// Returns a warning for each unknown variable that resembles a known one. Values are left out,
/// because they may be secrets.
pub(super) fn warnings(environment: &Environment) -> Vec<String> {
    let known: Vec<_> = settings()
        .filter(|it| it.sources.has_variable())
        .map(|it| it.variable())
        .chain(env::OF_COMMANDS)
        .collect();
    let warnings = environment.with_prefix().filter_map(|(name, value)| {
        if known.iter().any(|it| it.has_name(name)) {
            return None;
        }
        let meant = meant(name, &known)?;
        // Do not warn if the right variable has the same value: a profile may set both, for
        // different etcdctl versions.
        if environment.get(meant).is_some_and(|it| it.value == value) {
            return None;
        }
        let same_prefix =
            Some(meant.of_etcdctl()).filter(|it| name.starts_with(ETCDCTLS) && meant.has_name(it));
        let right = same_prefix.unwrap_or_else(|| meant.of_etcdtool());
        Some(format!("the variable {name} is ignored: did you mean {right}?"))
    });
    warnings.collect()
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

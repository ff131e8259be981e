//! Settings of etcd that a later version no longer accepts.

use etcdtool_client::cluster::Minor;

use super::settings::{EtcdSettings, Form, Setting};
use crate::health::{Finding, Level};

const FLAGS: &str = "flags";

const V3_5: Minor = Minor::new(3, 5);
const V3_6: Minor = Minor::new(3, 6);
const V3_7: Minor = Minor::new(3, 7);
const V3_8: Minor = Minor::new(3, 8);

/// Removed settings: the version that removed each, the setting, and what to do instead. A setting
/// is a flag name, `NAME=VALUE`, or a prefix that ends with a hyphen.
const REMOVED: &[(Minor, &str, &str)] = &[
    (V3_5, "debug", "use --log-level=debug"),
    (V3_5, "experimental-backend-bbolt-freelist-type", "3.5 has it without 'experimental-'"),
    (V3_5, "log-output", "use --log-outputs"),
    (V3_5, "log-package-levels", "use --log-level"),
    (V3_5, "logger=capnslog", "use --logger=zap"),
    (V3_6, "discovery-fallback=proxy", "remove it"),
    (V3_6, "enable-v2", "remove it"),
    (V3_6, "experimental-enable-v2v3", "remove it"),
    (V3_6, "proxy", "remove it"),
    (V3_6, "proxy-", "remove it"),
    (V3_6, "v2-deprecation=not-yet", "remove it"),
    (V3_7, "discovery", "use --discovery-token"),
    (V3_7, "discovery-proxy", "remove it"),
    (V3_7, "experimental-", "3.6 has it without 'experimental-' or in --feature-gates"),
    (V3_8, "max-snapshots", "remove it"),
    (V3_8, "v2-deprecation", "remove it"),
];

impl Setting {
    /// Whether an entry of `REMOVED` is about this setting.
    fn is(&self, removed: &str) -> bool {
        match removed.split_once('=') {
            Some((name, value)) => self.name == name && self.value == value,
            None => {
                self.name == removed || (removed.ends_with('-') && self.name.starts_with(removed))
            }
        }
    }

    /// How the new version reacts to a removed setting, and how serious that is.
    fn effect(&self, removed: &str) -> (Level, &'static str) {
        match self.form {
            Form::Variable if !removed.contains('=') => (Level::Warn, "ignores"),
            Form::ConfigKey if self.name != "logger" => (Level::Warn, "ignores"),
            Form::Passed => (Level::Critical, "does not accept"),
            _ => (Level::Critical, "does not accept, so that it would not start"),
        }
    }
}

/// Returns findings for settings that version `to` no longer accepts, and for sources that could
/// not be searched.
pub fn removed_flags(sources: &[EtcdSettings], to: Minor) -> Vec<Finding> {
    let applicable = REMOVED.iter().filter(|(version, ..)| *version <= to);
    let mut findings = Vec::new();
    for settings in sources {
        let source = &settings.source;
        let mut found = Vec::new();
        for setting in &settings.all {
            if let Some(&(_, removed, advice)) =
                applicable.clone().find(|(_, it, _)| setting.is(it))
            {
                found.push((setting, removed, advice));
            }
        }
        found.sort_by_key(|(it, ..)| (&it.name, &it.written, it.form));
        found.dedup_by_key(|(it, ..)| (it.written.clone(), it.form));
        for (setting, removed, advice) in found {
            let (level, effect) = setting.effect(removed);
            let written = &setting.written;
            let value =
                removed.split_once('=').map(|(_, value)| format!(" {value}")).unwrap_or_default();
            let message =
                format!("{source} sets {written}{value}, which etcd {to} {effect}; {advice}");
            findings.push(Finding::new(level, FLAGS, message));
        }
        if let Some(problem) = &settings.problem {
            let message = format!(
                "{source} cannot be searched for removed flags: {problem}; name the file as etcd or its service reads it"
            );
            findings.push(Finding::new(Level::Critical, FLAGS, message));
        }
    }
    findings
}

#[cfg(test)]
mod tests {
    use super::*;

    fn removed(text: &str, to: Minor) -> Vec<(Level, String)> {
        let source = EtcdSettings::of_file("it", text);
        let findings = removed_flags(&[source], to).into_iter();
        let word = |message: &str| message.split([' ', ',']).nth(2).unwrap_or_default().to_owned();
        findings.map(|it| (it.level, word(&it.message))).collect()
    }

    #[test]
    fn removed_settings_are_found_in_every_kind_of_file() {
        let to = Minor::new(3, 7);
        for (text, level, written) in [
            (
                "ExecStart=/usr/bin/etcd --name a \\\n  --experimental-x=1",
                Level::Critical,
                "--experimental-x",
            ),
            ("    - --experimental-x=1\n    - --name=a", Level::Critical, "--experimental-x"),
            ("command: [\"etcd\",\"-experimental-x\",\"1\"]", Level::Critical, "-experimental-x"),
            ("Environment=\"ETCD_EXPERIMENTAL_X=1\"", Level::Warn, "ETCD_EXPERIMENTAL_X"),
            ("experimental-x: 1", Level::Warn, "experimental-x"),
            ("\"experimental-x\": 1", Level::Warn, "experimental-x"),
        ] {
            assert_eq!(removed(text, to), [(level, written.to_owned())], "{text}");
        }
    }

    #[test]
    fn other_settings_and_comments_are_accepted() {
        let (older, newer) = (Minor::new(3, 6), Minor::new(3, 7));
        for (text, to) in [
            ("# --experimental-x", newer),
            ("--discovery-srv=a --discovery-token b", newer),
            ("--experimental-x", older),
        ] {
            assert_eq!(removed(text, to), [], "{text}");
        }
    }

    #[test]
    fn removed_values_are_found_where_etcd_does_not_start() {
        for (to, name, value) in [
            (V3_5, "logger", "capnslog"),
            (V3_6, "discovery-fallback", "proxy"),
            (V3_6, "v2-deprecation", "not-yet"),
        ] {
            let variable = format!("ETCD_{}", name.to_uppercase().replace('-', "_"));
            let in_file = match name {
                "logger" => Level::Critical,
                _ => Level::Warn,
            };
            for (text, level, written) in [
                (format!("--{name}={value}"), Level::Critical, format!("--{name}")),
                (format!("- --{name}\n- {value}"), Level::Critical, format!("--{name}")),
                (format!("{variable}='{value}'"), Level::Critical, variable),
                (format!("{name}: {value}"), in_file, name.to_owned()),
            ] {
                assert_eq!(removed(&text, to), [(level, written)], "{text}");
            }
            assert_eq!(removed(&format!("--{name}=other"), to), []);
        }
    }

    #[test]
    fn flags_that_an_earlier_version_removed_are_found() {
        for to in [Minor::new(3, 6), Minor::new(3, 7), Minor::new(3, 9)] {
            let flags = removed("--proxy=off --proxy-dial-timeout=1 --enable-v2", to);
            assert_eq!(flags.len(), 3, "{to}");
        }
    }
}

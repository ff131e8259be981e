//! Settings of etcd that an earlier or a later version does not accept.

use etcdtool_client::cluster::Minor;

use self::Support::{Added, Removed};
use crate::health::{Check, Finding, Level, Member};
use crate::settings::{EtcdSettings, Setting, Syntax};

const V3_5: Minor = Minor::new(3, 5);
const V3_6: Minor = Minor::new(3, 6);
const V3_7: Minor = Minor::new(3, 7);
const V3_8: Minor = Minor::new(3, 8);

enum Support {
    Added(Minor),
    Removed(Minor),
}

/// The version that added or removed some settings, the settings, and what to do instead. A setting
/// is a flag name, `NAME=VALUE`, or a prefix that ends with a hyphen.
#[rustfmt::skip]
const CHANGES: &[(Support, &str, &str)] = &[
    (Removed(V3_5), "debug", "use --log-level=debug"),
    (Removed(V3_5), "experimental-backend-bbolt-freelist-type", "in 3.5, drop the 'experimental-' prefix"),
    (Removed(V3_5), "log-output", "use --log-outputs"),
    (Removed(V3_5), "log-package-levels", "use --log-level"),
    (Removed(V3_5), "logger=capnslog", "use --logger=zap"),
    (Removed(V3_6), "auto-compaction-mode=", "remove it, or set it to periodic"),
    (Removed(V3_6), "discovery-fallback=proxy enable-v2 experimental-enable-v2v3 proxy proxy- v2-deprecation=not-yet", "remove it"),
    (Removed(V3_7), "discovery", "use --discovery-token"),
    (Removed(V3_7), "discovery-proxy", "remove it"),
    (Removed(V3_7), "experimental-", "3.6 supports it without the 'experimental-' prefix, or in --feature-gates"),
    (Removed(V3_8), "max-snapshots v2-deprecation", "remove it"),
    (Added(V3_6), "feature-gates", "3.5 has --experimental-* flags instead"),
    (Added(V3_6), "bootstrap-defrag-threshold-megabytes compact-hash-check-time compaction- corrupt-check-time distributed-tracing-
        downgrade-check-time enable-distributed-tracing memory-mlock peer-skip-client-san-verification snapshot-catchup-entries
        warning-apply-duration watch-progress-notify-interval", "the newest 3.5 supports it with the 'experimental-' prefix"),
    (Added(V3_6), "discovery-cacert discovery-cert discovery-dial-timeout discovery-endpoints discovery-insecure- discovery-keepalive-
        discovery-key discovery-password discovery-request-timeout discovery-token discovery-user log-format max-learners
        experimental-warning-unary-request-duration warning-unary-request-duration", "remove it"),
    (Added(V3_7), "feature-gates=FastLeaseKeepAlive feature-gates=PriorityRequest", "remove that gate"),
];

/// etcd checks the values of these flags while it parses them. So it rejects a wrong value even if
/// a later flag overrides it, but not in a config file.
const CHECKED_BY_PARSER: [&str; 2] = ["discovery-fallback", "v2-deprecation"];

const V2_DANGER: &str = "a single v2 request or GET /health sent to a 3.5 member that serves the v2 API crashes all 3.6 members, and they cannot be restarted";
const V2_ADVICE: &str = "first restart the member without enable-v2, while it is still on etcd 3.5";

/// Returns findings for settings that a member of version `from` cannot keep with version `to`, and
/// for a source that could not be searched.
pub fn incompatible_flags(settings: &EtcdSettings, from: Minor, to: Minor) -> Vec<Finding> {
    let source = &settings.source;
    let mut sorted = Vec::from_iter(&settings.all);
    sorted.sort_by_key(|setting| (&setting.name, &setting.written));

    let mut findings = Vec::new();
    for setting in sorted {
        if let Some((level, message)) = judge(setting, settings, from, to) {
            findings.push(Finding::new(level, Check::Flags, format!("{source} sets {message}")));
        }
    }
    findings.dedup_by(|one, other| one.message == other.message);

    if let Some(problem) = &settings.problem {
        let message = format!(
            "{source} cannot be searched for removed flags: {problem}; pass the file in the form in which etcd or its service reads it"
        );
        findings.push(Finding::new(Level::Critical, Check::Flags, message));
    }
    findings
}

/// The finding for a member that has answered a v2 request, but whose settings do not show why.
pub fn serves_v2_api(member: &Member) -> Finding {
    let message = format!("serves the v2 API: {V2_DANGER}; {V2_ADVICE}");
    Finding::of(member, Level::Critical, Check::Flags, message)
}

/// Describes how version `to` reacts to the setting; `None` if it accepts the setting.
fn judge(setting: &Setting, all: &EtcdSettings, from: Minor, to: Minor) -> Option<(Level, String)> {
    let written = &setting.written;
    let may_be_on = setting.is_inherited() || !setting.is_off();
    let may_serve_v2 = setting.name == "enable-v2" && may_be_on && (from < V3_6) != (to < V3_6);
    if may_serve_v2 && setting.is_on() && !is_overridden(setting, all) {
        let advice = if from < to { V2_ADVICE } else { "remove it first" };
        return Some((Level::Critical, format!("{written}: {V2_DANGER}; {advice}")));
    }
    if may_serve_v2 && setting.syntax.is_variable() {
        return Some((
            Level::Warn,
            format!("{written}: make sure that it is off, because {V2_DANGER}"),
        ));
    }

    let (entry, advice) = CHANGES.iter().find_map(|(support, entries, advice)| {
        let is_missing = match *support {
            Added(version) => to < version && version <= from,
            Removed(version) => version <= to,
        };
        let mut entries = entries.split_whitespace();
        Some((entries.find(|entry| is_missing && matches(setting, entry))?, advice))
    })?;
    let value = entry.split_once('=').map(|(_, value)| value);
    let checks_final_value = value.is_some() && !CHECKED_BY_PARSER.contains(&&*setting.name);
    if checks_final_value && setting.name != "feature-gates" && is_overridden(setting, all) {
        return None;
    }

    let (level, effect) = match setting.syntax {
        syntax if syntax.is_variable() && value.is_none() => (Level::Warn, "ignores"),
        Syntax::ConfigKey if !checks_final_value => (Level::Warn, "ignores"),
        Syntax::Passed => (Level::Critical, "does not accept"),
        _ => (Level::Critical, "does not accept, so it would not start"),
    };
    let shown = match value {
        Some("") => format!("{written} to an empty value"),
        Some(value) => format!("{written} {value}"),
        None => written.clone(),
    };
    Some((level, format!("{shown}, which etcd {to} {effect}; {advice}")))
}

/// Whether an entry of `CHANGES` is about this setting.
fn matches(setting: &Setting, entry: &str) -> bool {
    match entry.split_once('=') {
        None => setting.name == entry || (entry.ends_with('-') && setting.name.starts_with(entry)),
        Some((name, _)) if setting.name != name => false,
        // etcd treats an empty variable as unset.
        Some((_, "")) => setting.value.as_deref() == Some("") && !setting.syntax.is_variable(),
        Some((_, value)) => setting.value_or_default().split([',', '=']).any(|it| it == value),
    }
}

/// Whether a later occurrence changes the setting's value. Always false in a file with several
/// members, because each occurrence may then belong to a different member.
fn is_overridden(setting: &Setting, all: &EtcdSettings) -> bool {
    let last = all.named(&setting.name).filter(|it| it.syntax == setting.syntax).last();
    all.named("name").count() <= 1 && last.is_some_and(|last| last.value != setting.value)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn removed(text: &str, to: Minor) -> Vec<(Level, String)> {
        let source = EtcdSettings::of_file("it", text);
        let findings = incompatible_flags(&source, to, to).into_iter();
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
    fn unknown_values_do_not_block_an_upgrade() {
        for (text, level) in [
            ("- ETCD_ENABLE_V2=${V2:-true}", Some(Level::Critical)),
            ("- ETCD_ENABLE_V2=${V2:-false}", Some(Level::Warn)),
            ("- ETCD_ENABLE_V2\n- TZ=UTC", Some(Level::Warn)),
            ("- \"ETCD_PROXY\"", Some(Level::Warn)),
            ("- name: ETCD_ENABLE_V2\n  valueFrom: {}", Some(Level::Warn)),
            ("sh -c 'etcd --auto-compaction-mode='\"$M\"", None),
        ] {
            let findings = incompatible_flags(&EtcdSettings::of_file("it", text), V3_5, V3_6);
            assert_eq!(findings.first().map(|it| it.level), level, "{text}");
        }
    }

    #[test]
    fn variable_that_compose_inherits_may_turn_the_v2_api_on() {
        for text in [
            "environment:\n- ETCD_ENABLE_V2",
            "environment: [ETCD_ENABLE_V2, TZ=UTC]",
            "environment:\n  ETCD_ENABLE_V2:",
        ] {
            let findings = incompatible_flags(&EtcdSettings::of_file("it", text), V3_5, V3_6);
            assert!(findings[0].message.contains("make sure that it is off"), "{text}");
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

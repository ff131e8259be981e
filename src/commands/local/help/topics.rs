//! The pages of docs/, so that a user who has only the program can read them.

/// A page of the manual.
pub struct Page {
    pub name: &'static str,
    pub summary: &'static str,
    text: &'static str,
}

macro_rules! pages {
    ($($name:literal $summary:literal)*) => {
        &[$(Page {
            name: $name,
            summary: $summary,
            text: include_str!(concat!("../../../../docs/", $name, ".md")),
        }),*]
    };
}

/// The manual's pages, in reading order.
pub const PAGES: &[Page] = pages! {
    "install"         "Packages, completion, Windows"
    "tutorial"        "Ten minutes on a local cluster"
    "concepts"        "Revisions, leases, the quorum; where history is kept"
    "from-etcdctl"    "What differs from etcdctl and etcdutl; replacing them"
    "connecting"      "Endpoints, TLS, login, contexts, proxies"
    "tunnels"         "Connect through SSH or Kubernetes"
    "keys"            "Read, write, edit, copy and delete keys; transactions"
    "watching"        "Watch keys, follow a prefix, resume, wait for a key"
    "leases"          "Keys that expire; locks and elections"
    "members"         "List, add, remove and replace members"
    "security"        "Users, roles, renewing certificates"
    "maintenance"     "Status, alarms, defragmentation, upgrades, load tests"
    "scripting"       "JSON, exit codes, confirmation prompts"
    "patterns"        "Scripts that are safe to repeat: IDs, cron jobs, queues"
    "import-export"   "Export, import and compare keys"
    "deploy"          "Keep a prefix in Git, and deploy it with apply"
    "mirror"          "Mirror keys; move to another cluster"
    "undo"            "Undo a change or a deletion"
    "monitoring"      "Health checks in CI, thresholds, probes, the live view"
    "troubleshooting" "Errors, a full database, a refused certificate, slowness"
    "backup"          "Snapshots, schedules, encryption, object stores"
    "restore"         "Restore a cluster; recover from a lost majority"
    "kubernetes"      "Read, check and restore Kubernetes objects"
    "commands"        "Reference: all commands, and which one to choose"
    "settings"        "Reference: variables, the config file, timeouts"
    "causes"          "Reference: the IDs of `diagnose` and `kube check`"
    "formats"         "Reference: exports, imports, backups, metrics"
    "limits"          "Reference: misleading results; memory and disk use"
    "measurements"    "Reference: speed, size and accuracy"
};

/// Further topics: the name, the page, and the headings of its sections, or none for the whole
/// page. Hints refer to these names.
#[rustfmt::skip]
const PARTS: &[(&str, &str, &[&str])] = &[
    ("apply",             "deploy",          &[]),
    ("auth",              "security",        &[]),
    ("backups",           "backup",          &[]),
    ("bench",             "maintenance",     &["Load tests"]),
    ("browse",            "keys",            &["Browse"]),
    ("certificate",       "troubleshooting", &["A certificate is refused"]),
    ("certificates",      "security",        &["Renew the certificates", "Replace the CA"]),
    ("contexts",          "connecting",      &["Contexts"]),
    ("diagnose",          "troubleshooting", &["The cluster is slow", "A member does not start"]),
    ("diff",              "import-export",   &["Compare"]),
    ("errors",            "troubleshooting", &["Errors"]),
    ("etcdctl",           "from-etcdctl",    &[]),
    ("etcdutl",           "from-etcdctl",    &["Replace etcdutl"]),
    ("exit-codes",        "scripting",       &["Exit codes"]),
    ("export",            "import-export",   &["Export"]),
    ("full",              "troubleshooting", &["The database is full"]),
    ("health",            "monitoring",      &[]),
    ("import",            "import-export",   &["Import"]),
    ("locks",             "leases",          &[]),
    ("lost-majority",     "restore",         &["The majority is lost"]),
    ("moving",            "mirror",          &["Move to another cluster"]),
    ("nospace",           "troubleshooting", &["The database is full"]),
    ("object-stores",     "settings",        &["Object stores"]),
    ("output",            "scripting",       &["Output", "Exit codes"]),
    ("ping",              "connecting",      &["Test a connection"]),
    ("quorum",            "restore",         &["The majority is lost"]),
    ("quota",             "troubleshooting", &["The database is full"]),
    ("recovery",          "undo",            &[]),
    ("retries",           "scripting",       &["An unknown outcome"]),
    ("schedule",          "backup",          &["On a schedule", "Continuous backup"]),
    ("space",             "troubleshooting", &["The database is full"]),
    ("top",               "monitoring",      &["Watch the members live"]),
    ("upgrades",          "maintenance",     &["Upgrade", "Downgrade"]),
    ("windows",           "install",         &["Windows"]),
];

pub(super) fn names() -> impl Iterator<Item = &'static str> {
    PAGES.iter().map(|page| page.name).chain(PARTS.iter().map(|(name, ..)| *name))
}

/// The text of a topic, in Markdown.
pub(super) fn text(topic: &str) -> Option<String> {
    let part = PARTS.iter().find(|(name, ..)| *name == topic);
    let (name, headings) = part.map_or((topic, &[][..]), |&(_, page, headings)| (page, headings));
    let page = PAGES.iter().find(|page| page.name == name)?.text;
    if headings.is_empty() {
        return Some(page.to_owned());
    }
    let sections = page.split("\n## ").filter(|section| {
        let heading = section.lines().next().unwrap_or_default();
        headings.contains(&heading)
    });
    let mut text = String::new();
    for section in sections {
        // The other sections are not shown, so links to them name the page.
        text += &format!("## {}\n", section.replace("](#", &format!("]({name}.md#")));
    }
    Some(text + &format!("The whole page: `etcdtool help {name}`\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_part_has_its_sections() {
        for (name, _, headings) in PARTS {
            let text = text(name).unwrap();
            for heading in *headings {
                assert!(text.contains(&format!("## {heading}\n")), "{name}");
            }
        }
    }
}

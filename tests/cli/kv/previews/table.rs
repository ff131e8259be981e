//! Runs each command that changes keys with `--dry-run` and then for real, and compares the two.

use serde_json::Value;

use super::{Keys, Site};
use crate::support::Finished;

const EXPORT: &str = "export src.jsonl --prefix @src/";
const IMPORT: &str = "import src.jsonl --strip-prefix @src/ --add-prefix @dst/";
const MIRROR: &str = "mirror DESTINATION --once --prefix @src/ --dest-prefix @dst/";
/// Changes a value and a lease, deletes a key and creates one.
const CHANGES: &str = "put @src/a new; put @src/c new --lease LEASE; del @src/b; put @src/z new";

/// The commands that prepare a case, and the command under test.
fn cases() -> Vec<(String, String)> {
    let file_mirror = format!("{MIRROR} --checkpoint-file checkpoint.json");
    let key_mirror = format!("{MIRROR} --checkpoint-key checkpoints/@");
    #[rustfmt::skip]
    let cases = [
        ("", "put @new v"),
        ("", "put @new v --ttl 1h"),
        ("", "put @src/a new"),
        ("", "put @src/a 1 --ttl 1h"),
        ("", "put @src/a new --ignore-lease"),
        ("", "put @src/c new --lease LEASE"),
        ("put @object k8s:enc:aescbc:v1:key:x", "put @object other --force"),
        ("", "edit @src/a -- echo new"),
        ("", "del @src/a"),
        ("", "del @src/ --prefix"),
        ("", "del @dst/ --prefix --grep old"),
        ("", "del @dst/ --prefix --match **"),
        ("", "lease revoke LEASE"),
        ("", "copy @src/ @dst/"),
        ("", "copy @src/ @dst/ --if-absent"),
        ("", "copy @src/ @dst/ --to DESTINATION --leases drop"),
        ("", "copy @src/ @dst --force"),
        ("", "rename @src/ @new/"),
        ("", "rename @src/ @dst/ --overwrite"),
        ("", "rename @src/ @dst/ --overwrite --batched"),
        (EXPORT, IMPORT),
        (EXPORT, &format!("{IMPORT} --leases keep")),
        (EXPORT, &format!("{IMPORT} --leases new --lease-ttl 1h")),
        (EXPORT, &format!("{IMPORT} --if-absent")),
        (EXPORT, &format!("{IMPORT} --skip-leased")),
        (EXPORT, &format!("{IMPORT} --prefix @src/ --prune")),
        (&format!("{EXPORT}; {IMPORT} --leases keep --undo undo.jsonl"), "import undo.jsonl"),
        (CHANGES, "revert @src/ --prefix --rev REVISION"),
        ("lease revoke LEASE", "revert @src/ --prefix --rev REVISION --ended-leases permanent"),
        ("snapshot save old.db; lease revoke LEASE", "undelete @src/ --prefix --from old.db --ended-leases renew"),
        ("del @src/ --prefix", "undelete @src/ --prefix --rev REVISION"),
        ("", MIRROR),
        ("", &format!("{MIRROR} --prune")),
        (&format!("{MIRROR}; {CHANGES}"), MIRROR),
        (&format!("{file_mirror}; {CHANGES}"), &file_mirror),
        (&format!("{key_mirror}; {CHANGES}"), &key_mirror),
        (&format!("{MIRROR}; {CHANGES}"), &file_mirror),
    ];
    cases.map(|(setup, line)| (setup.to_owned(), line.to_owned())).into()
}

#[test]
#[ignore = "slow: many cases"]
fn each_preview_announces_the_keys_counts_and_warnings_of_its_run() {
    for with_leases in [false, true] {
        for (number, (setup, line)) in cases().into_iter().enumerate() {
            println!("leases: {with_leases}; {setup}; {line}");
            let site = Site::new(&format!("/table-{with_leases}-{number}/"), with_leases);
            site.prepare(&setup);
            compare(&site, &line);
        }
    }
}

fn compare(site: &Site, line: &str) {
    // The flags go before `--`, because the words after it belong to a filter.
    let with = |flags: &str| match line.split_once(" -- ") {
        Some((command, filter)) => format!("{command} {flags} -- {filter}"),
        None => format!("{line} {flags}"),
    };

    let before = site.keys();
    let preview = site.run(&with("--dry-run")).expect(0);
    let needs_flag = ["put", "revert", "undelete", "import src"].map(|it| line.starts_with(it));
    let values = if needs_flag.contains(&true) { "--values" } else { "" };
    let announced = site.run(&with(&format!("--dry-run -o json {values}"))).expect(0).json();
    assert_eq!(site.keys(), before);
    let run = site.run(line).expect(0);
    let effect = Effect { before, after: site.keys() };

    compare_keys(line, &announced, &effect);
    compare_expiry(&preview, &effect);
    // A suggested command repeats the flags of the command that suggests it.
    let previewed = preview.stderr_text().replace(" --dry-run", "");
    for message in run.stderr_text().lines() {
        let is_due = message.starts_with("warning:") || message.contains("are not imported");
        assert!(!is_due || previewed.contains(message), "{run}\n{preview}");
    }
    assert!(!run.stderr_text().contains(") would "), "{run}");
}

/// The keys before and after the run.
struct Effect {
    before: Keys,
    after: Keys,
}

impl Effect {
    /// The keys after the run whose old and new lease match. The old one is `None` for a new key.
    fn written(&self, matches: impl Fn(Option<i64>, i64) -> bool) -> Vec<&str> {
        let mut keys = Vec::new();
        for (name, new) in &self.after {
            let old = self.before.get(name);
            if old != Some(new) && matches(old.map(|old| old.1), new.1) {
                keys.push(name.1.as_str());
            }
        }
        keys
    }

    fn new_keys(&self) -> Vec<&str> {
        self.written(|old, _| old.is_none())
    }

    fn changed(&self) -> Vec<&str> {
        self.written(|old, _| old.is_some())
    }

    fn deleted(&self) -> Vec<&str> {
        let gone = self.before.keys().filter(|name| !self.after.contains_key(name));
        gone.map(|(_, key)| key.as_str()).collect()
    }

    /// Checks the value and the lease that a preview shows for a key of the source.
    fn check_change(&self, change: &Value) {
        let name = (0, change["key"].as_str().unwrap().to_owned());
        let Some((value, lease)) = self.after.get(&name) else {
            return assert!(change["new"].is_null(), "{change}");
        };
        assert_eq!(change["new"]["value"], **value, "{change}");
        match change["new"]["lease"].as_str() {
            None => assert_eq!(*lease, 0, "{change}"),
            Some("new") => {
                assert!(*lease != 0 && self.before.values().all(|old| old.1 != *lease), "{change}");
            }
            Some(id) => assert_eq!(id, format!("{lease:016x}"), "{change}"),
        }
    }
}

fn names<'a>(items: impl IntoIterator<Item = &'a Value>) -> Vec<&'a str> {
    items.into_iter().map(|item| item.get("key").unwrap_or(item).as_str().unwrap()).collect()
}

fn compare_keys(line: &str, announced: &Value, effect: &Effect) {
    let count = |field: &str| announced[field].as_u64().unwrap() as usize;
    let list = |field: &str| announced[field].as_array().unwrap();
    let (new, changed, deleted) = (effect.new_keys(), effect.changed(), effect.deleted());
    let counts = [new.len(), changed.len(), deleted.len()];

    match line.split(' ').next().unwrap() {
        "put" | "edit" | "revert" | "undelete" => {
            let changes = announced.as_array().cloned().unwrap_or_else(|| vec![announced.clone()]);
            let of_kind = |kind: &str| names(changes.iter().filter(|it| it["change"] == kind));
            assert_eq!(["added", "changed", "removed"].map(of_kind), [new, changed, deleted]);
            changes.iter().for_each(|change| effect.check_change(change));
        }
        command @ ("del" | "lease") => {
            let field = if command == "del" { "kvs" } else { "keys" };
            assert_eq!([vec![], vec![], names(list(field))], [new, changed, deleted]);
        }
        "copy" => assert_eq!([count("new"), count("changed"), 0], counts),
        "rename" => {
            let moved = count("new") + count("changed") + count("equal");
            assert_eq!([count("new"), count("changed"), moved], counts);
        }
        "mirror" => assert_eq!([count("new"), count("changed"), count("deletes")], counts),
        "import" if line.contains("undo") => {
            assert_eq!([count("written"), count("deleted")], [counts.iter().sum(), deleted.len()]);
        }
        "import" => {
            assert_eq!([count("new"), count("changed"), count("pruned")], counts);
            let mut first_changes = names(list("first_changes"));
            first_changes.sort_unstable();
            assert_eq!([first_changes, names(list("first_pruned"))], [changed, deleted]);
            list("first_changes").iter().for_each(|change| effect.check_change(change));
        }
        other => panic!("unknown command {other}"),
    }
}

/// Checks that the preview names exactly the keys that have begun or ceased to expire.
fn compare_expiry(preview: &Finished, effect: &Effect) {
    for (text, keys) in [
        ("created with a lease", effect.written(|old, new| old.is_none() && new != 0)),
        ("would get a lease", effect.written(|old, new| old == Some(0) && new != 0)),
        ("never expire", effect.written(|old, new| old.is_some_and(|it| it != 0) && new == 0)),
    ] {
        let message = preview.stderr_text().lines().find(|line| line.contains(text));
        assert_eq!(message.is_some(), !keys.is_empty(), "{text}: {keys:?}\n{preview}");
        if let Some(message) = message {
            let is_named = keys.iter().any(|key| message.contains(&format!("'{key}'")));
            assert!(is_named && message.contains(&format!(" {} key", keys.len())), "{message}");
        }
    }
}

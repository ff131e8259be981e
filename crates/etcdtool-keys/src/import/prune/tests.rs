use std::assert_matches;

use etcdtool_client::base::error::Kind;

use super::plan::{PrunePlan, check_has_keys, check_limit, plan, pruned_prefix};
use super::*;
use crate::records::{Header, Range};
use crate::{Notice, PrefixRewrite};

/// A file with these keys, as they are written.
fn file(keys: &str) -> Inspected {
    Inspected {
        keys: keys.split_whitespace().count() as u64,
        names: keys.split_whitespace().map(Vec::from).collect(),
        ..Inspected::default()
    }
}

fn export(prefix: &str, keys: &str) -> Inspected {
    let header = Some(Header {
        cluster_id: 1,
        revision: 1,
        server_version: None,
        tool_version: String::new(),
        range: Range::from(&KeyRange::prefix(prefix)),
        leases: false,
        part: None,
        filtered: false,
    });
    Inspected { header, ..file(keys) }
}

fn pair(key: &str) -> Pair<'_> {
    Pair { key: key.as_bytes(), ..Pair::default() }
}

/// Prunes a cluster with three keys.
fn prune(prefix: &str, rewrite: &PrefixRewrite, files: &[Inspected]) -> PrunePlan {
    let selected = prefix.as_bytes();
    let prefix = pruned_prefix(selected, rewrite).unwrap();
    let mut stale = StaleKeys::default();
    for key in ["app/db/a", "app/web/a", "apple/a"].map(pair) {
        if key.key.starts_with(&prefix) {
            stale.add(key, files);
        }
    }
    plan(selected, &prefix, rewrite, false, files, stale)
}

fn deleted(plan: &PrunePlan) -> Vec<&[u8]> {
    plan.deletions.iter().map(KeyChange::key).collect()
}

#[test]
fn pruned_prefix_is_that_of_the_written_keys() {
    for (prefix, stripped, added, expected) in [
        ("a/", "", "", Some("a/")),
        ("", "", "b/", Some("b/")),
        ("a/x/", "a/", "b/", Some("b/x/")),
        ("a/", "a/x/", "b/", Some("b/")),
        ("", "", "", None),
        ("a/", "a/", "", None),
    ] {
        let pruned = pruned_prefix(prefix.as_bytes(), &PrefixRewrite::new(stripped, added));
        let expected = expected.map(Vec::from).ok_or(Kind::Usage);
        assert_eq!(pruned.map_err(|error| error.kind()), expected);
    }
}

#[test]
fn files_without_keys_are_refused() {
    assert!(check_has_keys(b"a/", &[]).is_err());
    assert!(check_has_keys(b"a/", &[file(""), file("")]).is_err());
    check_has_keys(b"a/", &[file(""), file("a/1")]).unwrap();
}

#[test]
fn keys_of_any_file_leased_keys_and_checkpoints_stay() {
    let files = [file("a/first"), file("a/second")];
    let warning = Notice::Warning("--prune keeps 1 key with a lease".into());
    for (skips_leased, notices) in [(false, vec![warning]), (true, vec![])] {
        let (mut lock, mut checkpoint) = (pair("a/lock"), pair("a/mirror"));
        (lock.lease, checkpoint.value) = (5, br#"{"format":"etcdtool-mirror"}"#);
        let mut stale = StaleKeys::default();
        for key in [pair("a/first"), lock, checkpoint, pair("a/old"), pair("a/second")] {
            stale.add(key, &files);
        }
        let plan = plan(b"a/", b"a/", &PrefixRewrite::default(), skips_leased, &files, stale);
        assert_eq!(deleted(&plan), [b"a/old"]);
        assert_eq!(plan.notices, notices);
    }
}

#[test]
fn keys_that_the_files_do_not_cover_are_refused_with_the_corrected_flags() {
    let page = |keys| Inspected { has_more: true, ..file(keys) };
    #[rustfmt::skip]
    let cases = [
        ("app", "", "", file("app/db/a app/web/a"), "outside of 'app/'", "use --prefix app/"),
        ("app/", "", "", export("app/web/", "app/web/a"), "the exported range", "use --prefix app/web/"),
        ("", "old/", "app/", export("old/web/", "app/web/a"), "the exported range", "use --prefix old/web/"),
        ("", "", "app", file("appdb/a"), "becomes 'appNAME'", "use --add-prefix app/"),
        ("", "", "app", file("app/db/a"), "outside of 'app/'", "use --strip-prefix / --add-prefix app/"),
        ("", "old", "app/", file("app//db/a"), "becomes 'app//NAME'", "use --strip-prefix old/ --add-prefix app/"),
        ("", "", "app/", file("app/app/db/a"), "would become 'app/app/…'", "use --prefix app/ instead"),
        ("app/", "", "", page("app/db/a"), "missing pages", "without --limit"),
    ];
    for (prefix, stripped, added, file, danger, remedy) in cases {
        let plan = prune(prefix, &PrefixRewrite::new(stripped, added), &[file]);
        let refusal = format!("{:?}", plan.refusal);
        assert!(refusal.contains(danger) && refusal.contains(remedy), "{danger}: {refusal}");
        assert_eq!(plan.notices, []);
    }

    // A later page does not show that none is missing before it.
    let pages = [file("app/new"), page("app/db/a")];
    assert!(prune("app/", &PrefixRewrite::default(), &pages).refusal.is_some());
}

#[test]
fn removed_folder_has_one_warning_that_quiet_does_not_hide() {
    for (prefix, added, keys, warning) in [
        ("app/", "", "app/web/a", "('app/db/a') outside of 'app/web/'"),
        ("", "app/", "app/b", "existing keys under 'app/'"),
        ("", "ap", "apricot", "existing keys under 'ap'"),
    ] {
        let plan = prune(prefix, &PrefixRewrite::new("", added), &[file(keys)]);
        let is_named = matches!(&*plan.notices, [Notice::Risk(text)] if text.contains(warning));
        assert!(is_named && plan.refusal.is_none(), "{warning}: {plan:?}");
    }
}

#[test]
fn ordinary_pruning_has_no_warning() {
    for (prefix, stripped, added, file, deletions) in [
        ("app/", "", "", file("app/db/a app/new"), 1),
        ("app/", "", "", export("app/", "app/db/a app/new"), 1),
        ("", "old/", "app/", export("old/", "app/db/a app/new"), 1),
        ("new/", "", "", file("new/a"), 0),
    ] {
        let plan = prune(prefix, &PrefixRewrite::new(stripped, added), &[file]);
        assert!(plan.refusal.is_none(), "{plan:?}");
        assert_eq!((plan.deletions.len(), plan.notices), (deletions, vec![]));
    }
}

#[test]
fn keys_outside_of_the_prefix_are_a_risk_only_with_deletions() {
    let notices = |keys| {
        let mut file = file(keys);
        file.invalid.left_out.add(b"web/a");
        prune("app/", &PrefixRewrite::default(), &[file]).notices
    };
    let (deleting, harmless) = (notices("app/db/a app/new"), notices("app/db/a app/web/a"));
    assert_matches!(&*deleting, [Notice::Risk(text)] if text.contains("out 1 key ('web/a')"));
    assert_matches!(&*harmless, [Notice::Warning(_)]);
}

#[test]
fn limit_allows_as_many_deletions_as_it_names() {
    let plan = prune("app/", &PrefixRewrite::default(), &[file("app/new")]);
    check_limit(plan.deletions.len(), None).unwrap();
    check_limit(plan.deletions.len(), Some(2)).unwrap();
    let refused = check_limit(plan.deletions.len(), Some(1)).unwrap_err();
    assert_eq!(refused.kind(), Kind::ConditionNotMet);
}

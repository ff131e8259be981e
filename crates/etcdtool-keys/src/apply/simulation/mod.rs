//! Plans random sources for random clusters, and compares the result with a model that looks at one
//! key at a time.

mod documents;

use std::collections::{BTreeMap, BTreeSet};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::document::Document;
use super::plan::Planner;
use super::{Desired, Inputs, Plan, Scope, Source};
use crate::records::{Directory, Part, Patterns, Record, Shape};

type Cluster = BTreeMap<String, PbKeyValue>;

const PREFIX: &str = "app/";
const EXCLUDED: [&str; 2] = ["app/c", "app/jobs/"];
const READ_AT: i64 = 100;

fn random_name(rng: &mut Rng) -> String {
    let folder = rng.choice(["", "", "a/", "c/", "hosts/", "jobs/", "vault/", "z/"]).unwrap();
    let name = rng.choice(["0", "1", "2", "b", "b~", ".lock", "notes.md", "", "/x"]).unwrap();
    format!("{folder}{name}")
}

/// The model's own reading of the patterns, and of the names that a file can have.
fn can_be_file(name: &str) -> bool {
    let last = name.rsplit('/').next().unwrap();
    !name.split('/').any(str::is_empty)
        && !name.starts_with("vault/")
        && ["0", "1", "2", "b", "x"].contains(&last)
}

fn is_excluded(key: &str) -> bool {
    EXCLUDED.iter().any(|exclude| key.starts_with(exclude))
}

/// Adds a random source to `sources`, and its keys to `wanted`. `removed` gets the keys that its
/// list replaces.
fn add_source(
    rng: &mut Rng,
    sources: &mut Vec<Source>,
    wanted: &mut BTreeMap<String, String>,
    removed: &mut BTreeSet<String>,
) {
    let is_directory = rng.bool();
    let has_list = !is_directory && rng.bool();
    if has_list {
        removed.extend(
            wanted.extract_if(.., |key, _| key.starts_with("app/hosts/")).map(|(key, _)| key),
        );
    }

    let mut records = BTreeMap::new();
    for _ in 0..rng.usize(..12) {
        let name = random_name(rng);
        if name.is_empty() || (is_directory && !can_be_file(&name)) {
            continue;
        }
        let (content, as_file) =
            rng.choice([("1", "1"), ("1\n", "1"), ("2\r\n", "2"), ("1\n\n", "1\n\n")]).unwrap();
        wanted.insert(
            format!("{PREFIX}{name}"),
            if is_directory { as_file } else { content }.to_owned(),
        );
        records.insert(
            name.clone(),
            Record { key: name.into(), value: content.into(), ..Record::default() },
        );
    }

    let records = records.into_values().collect();
    sources.push(if is_directory {
        Source {
            directory: Some(Directory { records, ..Directory::default() }),
            ..Source::default()
        }
    } else {
        let list = Part { folder: b"hosts/".to_vec(), shape: Shape::List, line: 1, is_top: false };
        let outline = Vec::from_iter(has_list.then_some(list));
        let documents = vec![Document { records, outline, ..Document::default() }];
        Source { documents, ..Source::default() }
    });
}

fn random_cluster(rng: &mut Rng) -> Cluster {
    let mut cluster = Cluster::new();
    for _ in 0..rng.usize(..40) {
        let key = format!(
            "{}{}",
            rng.choice([PREFIX, PREFIX, PREFIX, "apple/"]).unwrap(),
            random_name(rng)
        );
        let stored = PbKeyValue {
            key: key.clone().into(),
            value: rng.choice(["1", "2", "1\n"]).unwrap().into(),
            lease: i64::from(rng.u8(..5) == 0),
            mod_revision: rng.i64(1..=READ_AT),
            ..PbKeyValue::default()
        };
        cluster.insert(key, stored);
    }
    cluster
}

fn plan(desired: &Desired<'_>, cluster: &Cluster) -> Plan {
    let mut planner = Planner::new(desired);
    for range in desired.scope.ranges() {
        for stored in cluster.values().filter(|stored| range.contains(&stored.key)) {
            planner.add(stored.clone());
        }
    }
    planner.finish(READ_AT)
}

fn applied(plan: &Plan, cluster: &Cluster) -> Cluster {
    let mut after = cluster.clone();
    for change in &plan.changes {
        let key = String::from_utf8(change.key().to_vec()).unwrap();
        assert_eq!(change.current.as_ref(), cluster.get(&key), "the plan has seen the old value");
        match &change.wanted {
            Some(new) => after.insert(key, new.clone()),
            None => after.remove(&key),
        };
    }
    after
}

fn run(rng: &mut Rng) {
    let (mut sources, mut wanted, mut removed) = (Vec::new(), BTreeMap::new(), BTreeSet::new());
    for _ in 0..rng.usize(1..4) {
        add_source(rng, &mut sources, &mut wanted, &mut removed);
    }
    wanted.retain(|key, _| !is_excluded(key));
    let has_directory = sources.iter().any(|source| source.directory.is_some());
    let has_list = sources.iter().flat_map(|source| &source.documents).any(Document::is_tree);
    let patterns =
        Patterns::parse(&[(String::new(), "*.md\nvault/\n!vault/b".to_owned())]).unwrap();
    let scope = Scope::new(PREFIX.into(), EXCLUDED.map(Vec::from).into()).unwrap();
    let prunes = rng.bool();
    let patterns = has_directory.then_some(patterns);
    let inputs = Inputs { sources, patterns, prunes, ..Inputs::default() };
    let Ok(desired) = Desired::new(&scope, &inputs) else {
        return assert!(wanted.is_empty());
    };

    let before = random_cluster(rng);
    let first = plan(&desired, &before);
    let after = applied(&first, &before);
    let mut has_surplus = false;
    let mut removes_protected = false;
    for key in before.keys().chain(after.keys()).chain(wanted.keys()) {
        let (old, new) = (before.get(key), after.get(key));
        let name = key.trim_prefix(PREFIX);
        let is_foreign =
            !key.starts_with(PREFIX) || is_excluded(key) || old.is_some_and(|it| it.lease != 0);
        let is_item = has_list && ["hosts/0", "hosts/1", "hosts/2"].contains(&name);
        let is_removed = is_item || removed.contains(key);
        let is_protected =
            has_directory && ["b~", ".lock", ".md"].iter().any(|end| name.ends_with(end));
        removes_protected |=
            is_removed && is_protected && old.is_some() && !is_foreign && !wanted.contains_key(key);
        match wanted.get(key) {
            _ if is_foreign => assert_eq!(old, new, "{key} belongs to another program"),
            Some(value) if old.is_some_and(|old| old.value == value.as_bytes()) => {
                assert_eq!(old, new, "{key} is equal");
            }
            Some(value) => assert_eq!(new.unwrap().value, value.as_bytes(), "{key}"),
            None if prunes
                && !name.is_empty()
                && (!has_directory || can_be_file(name) || is_removed) =>
            {
                assert_eq!(new, None, "{key}")
            }
            None => {
                assert_eq!(old, new, "no source speaks for {key}");
                has_surplus |= is_removed;
            }
        }
    }

    let is_held = |(key, value): (&String, &String)| {
        before.get(key).is_some_and(|old| old.lease != 0 && old.value != value.as_bytes())
    };
    assert_eq!(first.check_leased().is_err(), wanted.iter().any(is_held));
    let is_replaced = after.len() < before.len() + wanted.len()
        && !wanted.keys().any(|key| before.contains_key(key));
    assert_eq!(!first.refusals.is_empty(), has_surplus || is_replaced || removes_protected);
    assert!(plan(&desired, &after).changes.is_empty(), "a second run writes nothing");

    for limit in [1, 2, 5, 128] {
        let ranges = first.stretches.ranges(limit);
        let is_guarded = |key: &[u8]| ranges.iter().any(|range| range.contains(key));
        assert!(ranges.len() <= limit);
        assert!(
            first.changes.iter().all(|change| is_guarded(change.key())),
            "a change has no condition"
        );
        for (key, old) in before.iter().filter(|_| limit == 128) {
            let is_own = old.lease == 0 && (wanted.contains_key(key) || !after.contains_key(key));
            assert_eq!(is_guarded(key.as_bytes()), is_own, "{key}");
        }
    }
}

#[test]
fn plan_makes_the_prefix_match_and_touches_nothing_else() {
    for_each_seed(2000, run);
}

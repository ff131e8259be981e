//! Applies random documents and overlays. The model merges nested values as Helm does, while the
//! code under test works on flat names.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::Result;
use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;
use serde_json::{Map, Value, json};

use super::{Cluster, applied, plan};
use crate::apply::{Desired, Inputs, Scope, Source};
use crate::records::{Directory, Layout, Patterns, ReadOptions, Record};

type Keys = BTreeMap<String, String>;

/// The model marks a map that stands for a list with this name.
const LIST: &str = "*";

fn random_value(rng: &mut Rng, depth: usize, nulls: bool) -> Value {
    match rng.u8(..if depth == 0 { 5 } else { 11 }) {
        0 if nulls => Value::Null,
        0..5 => json!(rng.u8(..3).to_string()),
        5 | 6 => (0..rng.usize(..3)).map(|_| random_value(rng, depth - 1, false)).collect(),
        _ => random_map(rng, depth - 1, nulls),
    }
}

fn random_map(rng: &mut Rng, depth: usize, nulls: bool) -> Value {
    let names = if rng.u8(..4) == 0 { ["0", "1"] } else { ["a", "b"] };
    let mut map = Map::new();
    for name in names {
        if rng.u8(..4) > 0 {
            map.insert(name.to_owned(), random_value(rng, depth, nulls));
        }
    }
    map.into()
}

/// A directory with these files, which is read by the real code.
fn directory(files: Keys, layout: Layout, scope: &Scope) -> Result<Source> {
    let record = |(path, text): (String, String)| Record {
        key: path.into(),
        value: text.into(),
        ..Record::default()
    };
    let directory =
        Directory { records: files.into_iter().map(record).collect(), ..Directory::default() };
    Source::of_directory(
        directory,
        Path::new("dir"),
        layout,
        scope,
        &ReadOptions::default(),
        |_| Ok(()),
    )
}

fn inputs(sources: Vec<Source>, layout: Layout, prunes: bool) -> Inputs {
    let patterns = Patterns::parse(&[(String::new(), "secrets.yaml\n*.toml".to_owned())]).ok();
    Inputs { sources, layout, patterns, prunes, ..Inputs::default() }
}

fn cluster_of(keys: Keys) -> Cluster {
    let stored = |(key, value): (String, String)| {
        (key.clone(), PbKeyValue { key: key.into(), value: value.into(), ..PbKeyValue::default() })
    };
    keys.into_iter().map(stored).collect()
}

fn values_of(cluster: &Cluster) -> Keys {
    let text = |stored: &PbKeyValue| String::from_utf8(stored.value.clone()).unwrap();
    cluster.iter().map(|(key, stored)| (key.clone(), text(stored))).collect()
}

/// The documents as one nested value, and the raw files beside it.
#[derive(Default)]
struct Model {
    tree: Map<String, Value>,
    raw: Keys,
}

impl Model {
    /// Merges `later` into the field `name` of `map`. Returns false if a null removes nothing, not
    /// even one of the keys that were `ever_wanted`.
    fn merge(
        map: &mut Map<String, Value>,
        name: &str,
        key: &str,
        later: &Value,
        raw: &mut Keys,
        ever_wanted: &BTreeSet<String>,
    ) -> bool {
        let is_cleared = |other: &String| other == key || other.starts_with(&format!("{key}/"));
        let mut clear = || {
            let files = raw.extract_if(.., |other, _| is_cleared(other)).count();
            map.remove(name).is_some() || files > 0
        };
        let fields: Vec<(String, &Value)> = match later {
            Value::Null => return clear() || ever_wanted.iter().any(is_cleared),
            Value::Array(items) => {
                clear();
                map.insert(name.to_owned(), json!({LIST: null}));
                (0..).map(|index| index.to_string()).zip(items).collect()
            }
            Value::Object(fields) => {
                let is_list = map.get(name).is_some_and(|earlier| earlier.get(LIST).is_some());
                let changes_items = fields.contains_key("0") || fields.contains_key("1");
                if !map.get(name).is_some_and(Value::is_object) || (is_list && !changes_items) {
                    map.insert(name.to_owned(), json!({}));
                }
                fields.iter().map(|(name, value)| (name.clone(), value)).collect()
            }
            _ => {
                raw.remove(key);
                map.insert(name.to_owned(), later.clone());
                return true;
            }
        };
        let inner = map[name].as_object_mut().unwrap();
        fields.iter().all(|(name, value)| {
            Self::merge(inner, name, &format!("{key}/{name}"), value, raw, ever_wanted)
        })
    }

    fn add_raw(&mut self, name: &str, value: &str) {
        self.raw.insert(format!("app/{name}"), value.to_owned());
        let mut map = &mut self.tree;
        let (folders, last) = name.rsplit_once('/').unwrap();
        for folder in folders.split('/') {
            let Some(Value::Object(inner)) = map.get_mut(folder) else {
                return;
            };
            map = inner;
        }
        if map.get(last).is_some_and(Value::is_string) {
            map.remove(last);
        }
    }

    /// All keys, and whether a map inside the document gives none.
    fn keys(&self) -> (Keys, bool) {
        let (mut keys, mut empty_maps) = (self.raw.clone(), Vec::new());
        let mut rest =
            Vec::from_iter(self.tree.iter().map(|(name, it)| (format!("app/{name}"), it)));
        while let Some((key, value)) = rest.pop() {
            match value {
                Value::String(text) => _ = keys.insert(key, text.clone()),
                Value::Object(map) if map.is_empty() && key != "app/doc" => empty_maps.push(key),
                Value::Object(map) => {
                    rest.extend(map.iter().map(|(name, it)| (format!("{key}/{name}"), it)))
                }
                _ => {}
            }
        }
        let has_key =
            |map: &String| keys.keys().any(|key| key == map || key.starts_with(&format!("{map}/")));
        let has_empty_map = !empty_maps.iter().all(has_key);
        (keys, has_empty_map)
    }
}

fn expand(rng: &mut Rng) {
    let scope = Scope::new("app/".into(), Vec::new()).unwrap();
    let (mut model, mut sources, mut is_valid) = (Model::default(), Vec::new(), true);
    let mut ever_wanted = BTreeSet::new();
    for layer in 0..rng.usize(1..5) {
        let mut files = Keys::from([("anchor/0".to_owned(), "1".to_owned())]);
        model.add_raw("anchor/0", "1");
        if rng.u8(..3) == 0 {
            let name = rng.choice(["doc/a", "doc/a/b", "doc/b/0", "doc/a/a/a"]).unwrap();
            model.add_raw(name, "raw");
            files.insert(name.to_owned(), "raw".to_owned());
        } else {
            let document = random_map(rng, 2, layer > 0);
            if document != json!({}) {
                is_valid &= Model::merge(
                    &mut model.tree,
                    "doc",
                    "app/doc",
                    &document,
                    &mut model.raw,
                    &ever_wanted,
                );
            }
            files.insert(
                format!("doc.{}", rng.choice(["json", "yaml"]).unwrap()),
                document.to_string(),
            );
        }
        sources.push(directory(files, Layout::Expand, &scope).unwrap());
        ever_wanted.extend(model.keys().0.into_keys());
    }
    let inputs = inputs(sources, Layout::Expand, rng.bool());
    let Ok(desired) = Desired::new(&scope, &inputs) else {
        return assert!(!is_valid, "only a null that removes nothing is an error");
    };
    assert!(is_valid);

    let (mut expected, has_empty_map) = model.keys();
    let has_removed = ever_wanted.iter().any(|key| !expected.contains_key(key));
    let protected = ["app/", "app/secrets/db/password", "app/doc/.lock"].map(str::to_owned);
    let obsolete = ["app/gone/port", "app/doc/old"].map(str::to_owned);
    let stored = ever_wanted.into_iter().chain(protected.clone()).chain(obsolete);
    let before = cluster_of(stored.map(|key| (key, "0".to_owned())).collect());
    for key in before.keys().filter(|key| !inputs.prunes || protected.contains(key)) {
        expected.entry(key.clone()).or_insert_with(|| "0".to_owned());
    }

    let first = plan(&desired, &before);
    let after = applied(&first, &before);
    assert_eq!(values_of(&after), expected);
    let refusals = usize::from(has_empty_map) + usize::from(has_removed && !inputs.prunes);
    assert_eq!(first.refusals.len(), refusals);
    assert!(plan(&desired, &after).changes.is_empty(), "a second run writes nothing");
}

/// The algorithm of RFC 7396.
fn merge_patch(target: Option<Value>, patch: &Value) -> Value {
    let Value::Object(changes) = patch else {
        return patch.clone();
    };
    let mut fields = target.and_then(|it| it.as_object().cloned()).unwrap_or_default();
    for (name, change) in changes {
        let old = fields.remove(name);
        if !change.is_null() {
            fields.insert(name.clone(), merge_patch(old, change));
        }
    }
    fields.into()
}

fn convert_to_json(rng: &mut Rng) {
    let scope = Scope::new("app/".into(), Vec::new()).unwrap();
    let documents = Vec::from_iter((0..rng.usize(1..5)).map(|_| random_map(rng, 2, true)));
    let source = |document: &Value| {
        directory([("doc.yaml".to_owned(), document.to_string())].into(), Layout::Json, &scope)
            .unwrap()
    };
    let inputs = inputs(documents.iter().map(source).collect(), Layout::Json, true);
    let desired = Desired::new(&scope, &inputs).unwrap();
    let expected =
        documents.into_iter().reduce(|merged, patch| merge_patch(Some(merged), &patch)).unwrap();

    let stored = if rng.bool() { expected.clone() } else { random_map(rng, 1, true) };
    let keys =
        [("app/doc", format!("{stored:#}")), ("app/secrets", "0".into()), ("app/gone", "0".into())];
    let before = cluster_of(keys.map(|(key, value)| (key.to_owned(), value)).into());
    let first = plan(&desired, &before);
    let after = values_of(&applied(&first, &before));
    assert_eq!(Vec::from_iter(after.keys()), ["app/doc", "app/secrets"]);
    assert_eq!(after["app/doc"].parse::<Value>().unwrap(), expected);
    assert_eq!(first.counts.changed, usize::from(stored != expected), "only the meaning counts");
}

fn merge_into_stored(rng: &mut Rng) {
    let scope = Scope::new("app/".into(), Vec::new()).unwrap();
    let documents = Vec::from_iter((0..rng.usize(1..4)).map(|_| random_map(rng, 2, true)));
    let source = |document: &Value| {
        let files = [("doc.yaml".to_owned(), document.to_string())];
        directory(files.into(), Layout::Merge, &scope).unwrap()
    };
    let inputs = inputs(documents.iter().map(source).collect(), Layout::Merge, rng.bool());
    let desired = Desired::new(&scope, &inputs).unwrap();

    let mut stored = rng.bool().then(|| random_value(rng, 3, true));
    if let Some(Value::Object(fields)) = &mut stored {
        fields.insert("pause".to_owned(), json!(true));
    }
    let before =
        cluster_of(stored.iter().map(|it| ("app/doc".to_owned(), format!("{it:#}"))).collect());
    let expected = documents.iter().fold(stored.clone(), |it, patch| Some(merge_patch(it, patch)));

    let first = plan(&desired, &before);
    let after = applied(&first, &before);
    let value: Value = values_of(&after)["app/doc"].parse().unwrap();
    let is_object = stored.as_ref().is_some_and(Value::is_object);
    assert_eq!(value.get("pause").is_some(), is_object, "a field that no document names stays");
    assert_eq!(Some(value), expected);
    assert_eq!(first.changes.is_empty(), stored == expected, "only the meaning counts");
    assert_eq!(first.refusals.len(), usize::from(stored.is_some() && !is_object));
    assert!(plan(&desired, &after).changes.is_empty(), "a second run writes nothing");
}

#[test]
fn merged_documents_patch_the_stored_value_one_after_the_other() {
    for_each_seed(2000, merge_into_stored);
}

#[test]
fn expanded_documents_are_merged_as_helm_merges_values() {
    for_each_seed(2000, expand);
}

#[test]
fn json_documents_are_merge_patches() {
    for_each_seed(1000, convert_to_json);
}

//! The schemas in `docs/schema/` follow the conventions in `docs/scripting.md`.

use std::collections::BTreeSet;
use std::fs;

use serde_json::{Value, json};

/// Released fields that break a convention, as `TYPE.FIELD`. They cannot change; new fields do not
/// belong here.
const RELEASED: &[&str] = &[
    "BackupRecord.checked",
    "BackupRecord.compared",
    "BackupRecord.damage",
    "BackupRecord.stored",
    "CanIOutput.allowed",
    "Environment.ETCD_INITIAL_ADVERTISE_PEER_URLS",
    "Environment.ETCD_INITIAL_CLUSTER",
    "Environment.ETCD_INITIAL_CLUSTER_STATE",
    "Environment.ETCD_NAME",
    "ImportDocument.undecided",
    "KubeGetOutput.apiVersion",
    "StepView.error",
    "StoredFile.recipients",
    "TxnDocument.succeeded",
];

/// Fields that are called `problem`, because they explain a verdict and can be set although nothing
/// has failed.
const EXPLANATIONS: [&str; 1] = ["CheckedMember.problem"];

/// Bytes are in exactly one of `NAME` and `NAME_base64`.
const BYTES: [&str; 3] = ["key", "value", "range_end"];
/// Other names for `ok`.
const SUCCESS: [&str; 7] = ["well", "passed", "sound", "allowed", "success", "succeeded", "is_ok"];
/// Other names for `error`.
const FAILURE: [&str; 4] = ["problem", "failure", "err", "error_message"];
/// The documents of checks, besides those whose names have the word `check`.
const CHECKS: [&str; 9] = [
    "backup-status",
    "diagnose",
    "endpoint-hashkv",
    "endpoint-hashkv-compare",
    "endpoint-health",
    "endpoint-status",
    "health",
    "member-can-stop",
    "ping",
];
/// Files that the program reads, with formats of their own.
const FILES: [&str; 3] = ["auth-export", "backup-file", "txn-file"];

fn has_type(field: &Value, name: &str) -> bool {
    field["type"] == name || field["type"] == json!([name, "null"])
}

/// The convention that a field of this object breaks.
fn violation(object: &Value, name: &str) -> Option<&'static str> {
    let fields = &object["properties"];
    let (field, lacks) = (&fields[name], |other| fields.get(other).is_none());
    let mut required = object["required"].as_array().into_iter().flatten();
    let is_bytes = BYTES.contains(&name.trim_end_matches("_base64"));
    let is_id = ["id", "lease", "leader"].contains(&name) || name.ends_with("_id");
    let is_snake_case = name.bytes().all(|it| matches!(it, b'a'..=b'z' | b'0'..=b'9' | b'_'));
    Some(match name {
        _ if !is_snake_case => "names are in snake_case",
        _ if !is_bytes && !required.any(|it| it == name) => "each field is always present",
        _ if is_id && !has_type(field, "string") => "IDs are hex strings",
        "ok" if field["type"] != "boolean" => "`ok` is a boolean",
        "error" if field["type"] != json!(["string", "null"]) => "`error` is a string or null",
        "healthy" if has_type(field, "boolean") && lacks("ok") => "success is `ok`",
        _ if SUCCESS.contains(&name) && has_type(field, "boolean") => "success is `ok`",
        _ if FAILURE.contains(&name) && has_type(field, "string") => "a failure is `error`",
        _ => return None,
    })
}

/// Adds the violations in a schema and in its parts. `owner` is the name of the enclosing type.
fn collect(schema: &Value, owner: &str, found: &mut BTreeSet<(String, &'static str)>) {
    let entries = |keyword: &str| schema[keyword].as_object().into_iter().flatten();
    for (name, field) in entries("properties") {
        found.extend(violation(schema, name).map(|rule| (format!("{owner}.{name}"), rule)));
        collect(field, owner, found);
    }
    for (name, definition) in entries("$defs") {
        collect(definition, name, found);
    }
    let choices = ["anyOf", "oneOf", "allOf"].map(|keyword| schema[keyword].as_array());
    let parts = ["items", "additionalProperties"].map(|keyword| schema.get(keyword));
    for part in choices.into_iter().flatten().flatten().chain(parts.into_iter().flatten()) {
        collect(part, owner, found);
    }
}

#[test]
fn outputs_follow_the_conventions() {
    let mut found = BTreeSet::new();
    for entry in fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/docs/schema")).unwrap() {
        let path = entry.unwrap().path();
        let name = path.file_stem().unwrap().to_str().unwrap();
        let schema: Value = serde_json::from_slice(&fs::read(&path).unwrap()).unwrap();
        if !FILES.contains(&name) {
            collect(&schema, schema["title"].as_str().unwrap(), &mut found);
        }
        if CHECKS.contains(&name) || name.split('-').any(|word| word == "check") {
            assert!(schema["properties"]["ok"].is_object(), "{name} has no `ok`");
        }
    }
    found.retain(|(field, _)| !EXPLANATIONS.contains(&field.as_str()));
    let new = found.iter().filter(|(field, _)| !RELEASED.contains(&field.as_str()));
    assert_eq!(Vec::from_iter(new), Vec::<&(String, &str)>::new());
    for field in RELEASED {
        assert!(found.iter().any(|it| it.0 == *field), "{field} is no exception");
    }
}

#[test]
fn each_convention_is_checked() {
    let fields = json!({
        "tookMs": {"type": "integer"},
        "member_id": {"type": "integer"},
        "error": {"type": "object"},
        "passed": {"type": "boolean"},
        "name": {"type": "string"},
    });
    let mut required = Vec::from_iter(fields.as_object().unwrap().keys().cloned());
    required.retain(|name| name != "name");
    let part = json!({"properties": {"problem": {"type": "string"}, "ok": {}}, "required": ["problem", "ok"]});
    let schema =
        json!({"properties": fields, "required": required, "$defs": {"Part": {"items": part}}});
    let mut found = BTreeSet::new();
    collect(&schema, "Root", &mut found);
    assert_eq!(BTreeSet::from_iter(found.iter().map(|it| it.1)).len(), 7, "{found:?}");
}

//! JSON output matches the published schemas.

mod conventions;

use serde_json::Value;

use crate::support::{Cluster, Servers, run, tool};

static SERVERS: Servers = Servers::new();

/// Fails the test unless `value` matches `schema`, a part of `root`. Unlike JSON Schema it refuses
/// unknown fields.
fn assert_matches(root: &Value, schema: &Value, value: &Value, place: &str) {
    if let Some(name) = schema["$ref"].as_str() {
        let pointer = name.trim_start_matches('#');
        return assert_matches(root, root.pointer(pointer).unwrap(), value, place);
    }
    if let Some(choices) = schema["anyOf"].as_array().or(schema["oneOf"].as_array()) {
        let fits = |choice: &&Value| fits(root, choice, value);
        let choice = choices.iter().find(fits);
        let choice = choice.unwrap_or_else(|| panic!("{place}: {value} fits none of {choices:?}"));
        return assert_matches(root, choice, value, place);
    }
    assert!(fits(root, schema, value), "{place}: {value} is not {schema}");
    for (index, item) in value.as_array().into_iter().flatten().enumerate() {
        assert_matches(root, &schema["items"], item, &format!("{place}[{index}]"));
    }
    let Some(fields) = value.as_object() else {
        return;
    };
    for required in schema["required"].as_array().into_iter().flatten() {
        let name = required.as_str().unwrap();
        assert!(fields.contains_key(name), "{place} has no {name}: {value}");
    }
    for (name, field) in fields {
        let known = schema["properties"].get(name).or(schema.get("additionalProperties"));
        let known = known.unwrap_or_else(|| panic!("{place}.{name} is not in the schema"));
        assert_matches(root, known, field, &format!("{place}.{name}"));
    }
}

/// Whether the value has the schema's type, and its constant if there is one.
fn fits(root: &Value, schema: &Value, value: &Value) -> bool {
    if let Some(name) = schema["$ref"].as_str() {
        return fits(root, root.pointer(name.trim_start_matches('#')).unwrap(), value);
    }
    if let Some(choices) = schema["anyOf"].as_array().or(schema["oneOf"].as_array()) {
        return choices.iter().any(|choice| fits(root, choice, value));
    }
    let is = |name: &str| match name {
        "null" => value.is_null(),
        "boolean" => value.is_boolean(),
        "integer" => value.is_i64() || value.is_u64(),
        "number" => value.is_number(),
        "string" => value.is_string(),
        "array" => value.is_array(),
        "object" => value.is_object(),
        other => panic!("the schema has a type {other}"),
    };
    let of_type = match &schema["type"] {
        Value::String(name) => is(name),
        Value::Array(names) => names.iter().any(|name| is(name.as_str().unwrap())),
        _ => true,
    };
    let tag = schema["properties"]["type"]["const"].as_str();
    of_type
        && schema.get("const").is_none_or(|constant| constant == value)
        && schema["enum"].as_array().is_none_or(|choices| choices.contains(value))
        && tag.is_none_or(|tag| value["type"] == *tag)
}

/// Fails the test unless the document matches the schema of this name.
pub(crate) fn check(name: &str, document: &Value) {
    let schemas = etcdtool::internal::cli::schemas();
    let (_, schema) = schemas.into_iter().find(|(known, _)| *known == name).unwrap();
    let schema = serde_json::to_value(&schema).unwrap();
    assert_matches(&schema, &schema, document, name);
}

fn check_output(server: &Cluster, name: &str, words: &[&str], stdin: &str) {
    let finished = tool(server, words.iter().chain(&["-o", "json"])).stdin(stdin).run();
    check(name, &finished.json());
}

#[test]
fn json_output_matches_its_schemas() {
    SERVERS.each(|server| {
        check_output(server, "put", &["put", "schema", "1"], "");
        check_output(server, "put", &["put", "schema", "2", "--prev-kv"], "");
        check_output(server, "put", &["put", "schema", "3", "--if-absent"], "");
        check_output(server, "get", &["get", "schema"], "");
        check_output(server, "wait", &["wait", "schema"], "");
        check_output(server, "history", &["history", "schema", "--diff"], "");
        check_output(server, "revert", &["revert", "schema", "--rev", "2"], "");
        check_output(server, "get", &["get", "schema", "--keys-only"], "");
        let txn = "val(\"schema\") = \"2\"\n\nput schema 4 --prev-kv\nget schema\ndel other --prev-kv\n\n\n";
        check_output(server, "txn", &["txn"], txn);
        check_output(server, "del", &["del", "schema", "--prev-kv"], "");
        check_output(server, "compaction", &["compaction", "--latest"], "");
        check_output(server, "lease-grant", &["lease", "grant", "60", "--id", "5c4e3a"], "");
        check_output(server, "put", &["put", "schema/leased", "1", "--lease", "5c4e3a"], "");
        for flags in ["--ttl 10m", "--ttl 10m --if-value 1"] {
            let put = run(server, &format!("put schema/expiring 1 {flags} -o json")).json();
            let stored = run(server, "get schema/expiring -o json").json();
            assert!(put["lease"].is_string() && put["lease"] == stored["kvs"][0]["lease"], "{put}");
        }
        check_output(server, "lease-timetolive", &["lease", "timetolive", "5c4e3a"], "");
        check_output(server, "lease-timetolive", &["lease", "timetolive", "5c4e3a", "--keys"], "");
        check_output(server, "lease-keep-alive", &["lease", "keep-alive", "5c4e3a", "--once"], "");
        check_output(server, "lease-list", &["lease", "list"], "");
        check_output(server, "lease-revoke", &["lease", "revoke", "5c4e3a"], "");
        check_output(server, "member-list", &["member", "list"], "");
        check_output(server, "member-can-stop", &["member", "can-stop", "m1"], "");
        let add = ["member", "add", "m2", "--peer-urls", "http://127.0.0.1:1", "--learner"];
        check_output(server, "member-plan", &[&add[..], &["--dry-run"]].concat(), "");
        check_output(server, "member-remove", &["member", "promote", "m1"], "");
        check_output(server, "move-leader", &["move-leader", "m1"], "");
        if server.version.at_least(&[3, 6]) {
            check_output(server, "downgrade", &["downgrade", "cancel"], "");
        }
        check_output(server, "endpoint-status", &["endpoint", "status"], "");
        let dead = format!("{},127.0.0.1:1", server.endpoint_list());
        check_output(server, "endpoint-status", &["endpoint", "status", "--endpoints", &dead], "");
        check_output(server, "ping", &["ping", "--endpoints", &dead], "");
        check_output(server, "endpoint-health", &["endpoint", "health", "--endpoints", &dead], "");
        check_output(server, "endpoint-hashkv", &["endpoint", "hashkv", "--endpoints", &dead], "");
        check_output(server, "endpoint-hashkv", &["endpoint", "hashkv", "--backend"], "");
        let compare = ["endpoint", "hashkv", "--compare", "--endpoints", &dead];
        check_output(server, "endpoint-hashkv-compare", &compare, "");
        check_output(server, "alarm", &["alarm", "list"], "");
        check_output(server, "version", &["version"], "");
    });
}

#[test]
fn json_of_binary_keys_and_errors_matches_its_schemas() {
    use std::os::unix::ffi::OsStrExt;
    let server = SERVERS.newest();
    let key = std::ffi::OsStr::from_bytes(b"schema-\xff");
    tool(server, [std::ffi::OsStr::new("put"), key, key]).run().expect(0);
    check_output(server, "get", &["get", "schema-", "--prefix"], "");
    let failed = tool(server, ["get", "schema", "--endpoints", "127.0.0.1:1", "-o", "json"]).run();
    check("error", &serde_json::from_slice(&failed.stderr).unwrap());
}

use std::path::PathBuf;

use super::*;

/// The detected format and the keys, or the error.
fn read(name: &str, text: &str) -> String {
    let options = ReadOptions { name: PathBuf::from(name), ..ReadOptions::default() };
    let records = match Records::open(text.as_bytes(), &options) {
        Ok(records) => records,
        Err(error) => return refused(&error, name),
    };
    let format = records.format().name();
    let keys = records.map(|record| match record {
        Ok(record) => {
            let (key, value) = (record.key.escape_ascii(), record.value.escape_ascii());
            format!("{key}={value}")
        }
        Err(error) => refused(&error, name),
    });
    let keys: Vec<_> = keys.collect();
    format!("{format}: {}", keys.join(" "))
}

fn refused(error: &RecordError, name: &str) -> String {
    let error = error.explained(name);
    let mut parts = vec![error.message().to_owned()];
    parts.extend(error.causes().iter().map(|cause| cause.message.clone()));
    parts.join(": ")
}

const ETCDCTL_JSON: &str = r#"{"header":{"cluster_id":925728,"revision":7},"kvs":[{"key":"YS9i","create_revision":2,"mod_revision":2,"version":1,"value":"MQ=="},{"key":"YS9j","create_revision":3,"mod_revision":3,"version":1,"lease":7587}],"count":2}"#;
const ETCDCTL_FIELDS: &str = "\"ClusterID\" : 925\n\"Revision\" : 7\n\"Key\" : \"a/b\"\n\"CreateRevision\" : 7\n\"Value\" : \"\u{e9}\\xff\\n\"\n\"Lease\" : 0\n\"Key\" : \"a/c\"\n\"Value\" : \"\"\n\"More\" : false\n\"Count\" : 2\n";

#[test]
#[rustfmt::skip]
fn unambiguous_formats_are_detected_with_any_name() {
    for (text, expected) in [
        (ETCDCTL_JSON, "etcdctl-json: a/b=1 a/c="),
        (r#"[{"key":"YS9i","create_revision":2,"mod_revision":2,"version":1,"value":"MQ=="}]"#, "etcdctl-json: a/b=1"),
        (r#"{"key":"YS9i","create_revision":2,"mod_revision":2,"version":1,"value":"MQ=="}"#, "etcdctl-json: a/b=1"),
        (r#"{"header":{"cluster_id":925728,"revision":7}}"#, "etcdctl-json: "),
        (ETCDCTL_FIELDS, "etcdctl-fields: a/b=\\xc3\\xa9\\xff\\n a/c="),
        (r#"{"header":{"cluster_id":"80787"},"kvs":[{"key":"abcd","create_revision":2,"lease":null,"value":"efgh"},{"key_base64":"/w==","lease":"12ab","value_base64":"/w=="}],"count":2,"more":false}"#, "records: abcd=efgh \\xff=\\xff"),
        ("header:\n  cluster_id: 80787eba3814ef63\nkvs:\n- key: a\n  create_revision: 2\n  lease: null\n  value: |-\n    two\n    lines\ncount: 1\nmore: false\n", "records: a=two\\nlines"),
        (r#"{"key":"a","create_revision":2,"mod_revision":3,"version":1,"lease":null,"value":"b"}"#, "jsonl: a=b"),
        ("{\"key\":\"a\",\"value\":\"b\"}\n{\"key\":\"c\",\"value\":\"d\"}", "jsonl: a=b c=d"),
        ("[\n  {\"key\": \"a\", \"value\": 5432},\n  {\"key\": \"b\", \"value\": \"x\"},\n]", "records: a=5432 b=x"),
        ("- key: a\n  value: 1.10\n", "records: a=1.10"),
        ("[\n\t{\n\t\t\"key\": \"a/b\",\n\t\t\"flags\": 0,\n\t\t\"value\": \"MQ==\"\n\t}\n]", "consul: a/b=1"),
        (r#"[{"LockIndex":0,"Key":"a","Flags":0,"Value":null,"CreateIndex":1,"ModifyIndex":1}]"#, "consul: a="),
    ] {
        for name in [
            "-",
            "keys.txt",
            "keys.json",
            "keys.yaml",
            "keys.jsonl",
            "keys.csv.gz",
        ] {
            assert_eq!(read(name, text), expected, "{name}: {text}");
        }
    }
}

#[test]
#[rustfmt::skip]
fn likely_formats_are_detected_without_an_extension() {
    for (text, expected) in [
        ("{\"key\":\"a\",\"value\":\"b\"}\n", "jsonl: a=b"),
        ("{\"a\":{\"b\":1}}", "tree: a/b=1"),
        ("# x\na:\n  b: 1\n", "tree: a/b=1"),
        ("KEY;Value\na;1\n", "csv: a=1"),
        ("# x\nexport A_B='1 #'\nC=x # y\n", "env: A_B=1 # C=x"),
        ("A = \"x\" # y\nB = hello\n", "env: A=x B=hello"),
        ("! x\na.b = 1 2\nc=3\n", "properties: a.b=1 2 c=3"),
        ("title = \"x\"\n[a.b]\nc = 1_000\n", "toml: title=x a/b/c=1_000"),
        ("config/host\ndb.example\n", "etcdctl-get: config/host=db.example"),
    ] {
        for name in ["-", "keys", "keys.txt"] {
            assert_eq!(read(name, text), expected, "{name}: {text}");
        }
    }
}

#[test]
fn extension_decides_for_ambiguous_content() {
    for (name, text, expected) in [
        ("one.jsonl", "{\"key\":\"a\",\"value\":\"b\"}", "jsonl: a=b"),
        ("a.env", "a.b=\"1\"", "env: a.b=1"),
        (".env", "a=\"1\"", "env: a=1"),
        ("a.properties", "a=\"1\"", "properties: a=\\\"1\\\""),
        ("a.toml", "a.b=\"1\"", "toml: a/b=1"),
        ("a.lines", "b\n1\na\n2\n", "lines: b=1 a=2"),
        ("a.YML", "# a", "tree: "),
        ("a.yaml", "a=b: 1", "tree: a=b=1"),
    ] {
        assert_eq!(read(name, text), expected, "{name}: {text}");
    }
}

#[test]
#[rustfmt::skip]
fn unsupported_files_are_refused() {
    let refused = [
        ("a.json", "{\"key\":\"a\",\"value\":\"b\"}"),
        ("a.yaml", "key: a\nvalue: b\n"),
        ("a.json", "[1, 2]"),
        ("a.yaml", "apiVersion: v1\nkind: ConfigMap\ndata:\n  a: b\n"),
        ("-", "{\"header\":{\"cluster_id\":1},\"members\":[]}"),
        ("a.ini", "[a]\nb = c\n"),
        ("a.txt", "\\x61\n\\x62\n"),
        ("a.txt", "a/b\n\na/c\n\n"),
        ("a.txt", "a/b\na/c\na/d\na/e\n"),
        ("a.txt", "a/b\ntwo\nlines\na/c\nx\ny\n"),
        ("a.txt", "/a/b\n1\n/a/c\nhost: x\nport: 1\nuser: y\n"),
        ("-", "#!/bin/sh\necho hi\n"),
        ("a.xml", "<a>\n<b>1</b>\n<c>2</c>\n</a>\n"),
        ("-", "Schl\u{fc}ssel;Wert\ngr\u{f6}\u{df}e;1,5\n"),
        ("a.env", "A=-a \\\nB=1\n"),
        ("a.env", "A=$'x\\ny'\n"),
        ("a.env", "# a\rB=1\r"),
        ("a.properties", "a=1\rb=2\r"),
        ("a.txt", "Dear all,\nplease import this.\n"),
        ("a.txt", "alpha\nbeta\ngamma\nomega\n"),
        ("-", "name,setting\na,1\n"),
        ("a.txt", "{\"header\":{\"cluster_id\":1},\"kvs\":[{\"key\":\"YQ==\",\"create_revision\":1}]}"),
        ("-", ""),
    ]
    .map(|(name, text)| read(name, text));
    insta::assert_snapshot!(refused.join("\n"));
    let mut snapshot = vec![0; 16];
    snapshot.extend([0xed, 0xda, 0x0c, 0xed]);
    let error = Records::open(&*snapshot, &ReadOptions::default())
        .err()
        .unwrap();
    assert_eq!(error.to_string(), "the file is an etcd snapshot");
}

#[test]
fn first_json_line_is_enough() {
    let is_enough = |name: &str, text: &str| begins_with_record(text.as_bytes(), Path::new(name));
    assert!(is_enough("-", "{\"key\":\"a\",\"value\":\"b\"}\n"));
    assert!(!is_enough("-", "{\"key\":\"a\",\"value\":\"b\"}"));
    assert!(!is_enough("a.json", "{\"key\":\"a\",\"value\":\"b\"}\n"));
    assert!(!is_enough("-", "a\n"));
}

const V2_KEY: &str = r#"{"key":"/a","value":"1","modifiedIndex":5,"createdIndex":5}"#;

#[test]
fn responses_of_the_v2_api_are_detected() {
    let directory = format!(r#"{{"dir":true,"nodes":[{V2_KEY}]}}"#);
    for text in [
        V2_KEY.to_owned(),
        format!(r#"{{"action":"get","node":{V2_KEY},"prevNode":{V2_KEY}}}"#),
        format!(r#"{{"action":"get","node":{directory}}}"#),
        directory,
    ] {
        assert_eq!(read("keys.json", &text), "etcd-v2: /a=1", "{text}");
    }
    let empty = r#"{"action":"get","node":{"dir":true}}"#;
    assert_eq!(read("keys.json", empty), "etcd-v2: ");
    assert_eq!(read("a.json", r#"{"dir":"/a","nodes":3}"#), "tree: dir=/a nodes=3");
    let error = r#"{"errorCode":100,"message":"Key not found","cause":"/x","index":6}"#;
    assert!(read("-", error).contains("it is an etcd error message"));
}

#[test]
fn copied_text_is_refused_with_its_cause() {
    for (name, text, reason) in [
        ("a.json", "```json\n{\"a\": 1}\n```\n", "a Markdown code block"),
        ("a.yaml", "a:\n  b: 1\n  c:\u{a0}2\n  d: 3\n", "line 3 contains a non-breaking space"),
        ("a.toml", "a =\u{a0}1\n", "non-breaking space"),
        ("a.properties", "a =\u{a0}1\n", "non-breaking space"),
    ] {
        let refused = read(name, text);
        assert!(refused.contains(reason), "{name}: {refused}");
    }
    for name in ["-", "a.json", "a.yaml", "a.toml", "a.properties", "a.csv", "a.lines"] {
        for text in ["", " \r\n"] {
            assert!(read(name, text).ends_with("the file is empty"), "{name}");
        }
    }
}

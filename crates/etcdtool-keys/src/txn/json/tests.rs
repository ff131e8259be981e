use etcd_client::{SortOrder, SortTarget};
use etcdtool_client::kv::{
    CompareOperator, CompareTarget, DeleteRequest, GetRequest, KeyRange, PutRequest, Sort,
};

use super::*;

#[test]
fn requests_are_read() {
    let text = r#"{
        "compare": [
            {"key": "a", "target": "create_revision", "operator": "!=", "value": "-1"},
            {"key": "a", "target": "value", "operator": ">", "value_base64": "/w=="},
            {"key": "a", "target": "lease", "operator": "<", "value": "1f"}
        ],
        "success": [
            {"put": {"key": "a", "value": "b", "lease": "1f", "prev_kv": true}},
            {"put": {"key_base64": "AP8=", "ignore_value": true, "ignore_lease": true}},
            {"get": {"key": "a", "prefix": true, "limit": 10, "sort_by": "mod_revision", "order": "descend",
                     "max_mod_revision": 9}}
        ],
        "failure": [
            {"delete": {"key": "a", "range_end": "z", "prev_kv": true}},
            {"delete": {"key": "", "from_key": true}}
        ]
    }"#;
    let put = PutRequest {
        key: b"a".to_vec(),
        value: b"b".to_vec(),
        lease: 0x1f,
        prev_kv: true,
        ..PutRequest::default()
    };
    let touch = PutRequest {
        key: b"\0\xff".to_vec(),
        ignore_value: true,
        ignore_lease: true,
        ..PutRequest::default()
    };
    let get = GetRequest {
        limit: 10,
        sort: Sort { target: SortTarget::Mod, order: SortOrder::Descend },
        mod_revision: (0, 9),
        ..GetRequest::of(KeyRange::prefix("a"))
    };
    let compare = |operator, target| Compare { key: b"a".to_vec(), operator, target };
    let delete = |range, prev_kv| Operation::Delete(DeleteRequest { range, prev_kv });
    let expected = TxnRequest {
        compares: vec![
            compare(CompareOperator::NotEqual, CompareTarget::CreateRevision(-1)),
            compare(CompareOperator::Greater, CompareTarget::Value(vec![0xff])),
            compare(CompareOperator::Less, CompareTarget::Lease(0x1f)),
        ],
        success: vec![Operation::Put(put), Operation::Put(touch), Operation::Get(get)],
        failure: vec![
            delete(KeyRange::between("a", "z"), true),
            delete(KeyRange::from_key(""), false),
        ],
    };
    assert_eq!(parse(text), Ok(expected));
    assert_eq!(parse("{}"), Ok(TxnRequest::default()));
}

#[test]
fn documented_example_is_read() {
    let documented: String = include_str!("../json.rs")
        .lines()
        .skip_while(|line| *line != "/// ```json")
        .skip(1)
        .take_while(|line| *line != "/// ```")
        .map(|line| line.trim_start_matches("///"))
        .collect();
    let request = parse(&documented).unwrap();
    let sizes = [&request.success, &request.failure].map(Vec::len);
    assert_eq!((request.compares.len(), sizes), (5, [5, 2]));
}

/// JSON texts, and the beginnings of their errors.
const ERRORS: &str = r#"
{"then":[]} => unknown field `then`
{"compare":[{"operator":"=","target":"value","value":"a"}]} => missing field `key`
{"compare":[{"operator":"=","key":"a","target":"value"}]} => missing field `value`
{"compare":[{"operator":"=","key":"a","target":"lease","value":31}]} => expected value to be a quoted string
{"compare":[{"operator":"=","key":"a","target":"lease","value":"x"}]} => expected a lease ID
{"compare":[{"operator":"=","key":"a","target":"version","value":"x"}]} => expected a number
{"compare":[{"operator":"=","key":"a","target":"version","value":1.5}]} => expected text or a 64-bit integer
{"compare":[{"operator":"=","key":"a","target":"version","value_base64":""}]} => value_base64 can only
{"compare":[{"operator":"=","key":"a","target":"size","value":1}]} => unknown variant `size`
{"success":[{"get":{"key":"a"},"delete":{"key":"a"}}]} => expected one of put, get and delete
{"success":[1]} => invalid type: integer `1`, expected an object
{"success":[{"put":{"key":"a"}}]} => missing field `value`
{"success":[{"put":{"key":"a","value":"","ignore_value":true}}]} => value and ignore_value
{"success":[{"put":{"key":"a","value":"","lease":"1","ignore_lease":true}}]} => lease and ignore_lease
{"success":[{"get":{"key":"a","key_base64":""}}]} => key and key_base64 cannot be used together
{"success":[{"get":{"key_base64":"?"}}]} => key_base64: 
{"success":[{"delete":{"key":"a","prefix":true,"range_end":"z"}}]} => prefix, from_key and
"#;

#[test]
fn errors_name_the_field() {
    for case in ERRORS.trim().lines() {
        let (text, message) = case.split_once(" => ").unwrap();
        let error = parse(text).unwrap_err();
        assert!(error.message.starts_with(message), "{text}: {error}");
        assert_eq!(error.line, Some(1));
        assert!(!error.message.contains(" at line "), "{error}");
    }
}

#[test]
fn errors_have_a_line_and_column() {
    let text = "{\r\n  \"success\": [\r\n    {\"get\": {\"key\": \"é\", \"key_base64\": \"\"}},\r\n    1\r\n  ]\r\n}";
    let error = parse(text).unwrap_err();
    assert_eq!((error.line, error.column), (Some(3), 43), "{error}");
    let secret =
        r#"{"success": [{"put": {"key": "a", "value": "x", "prev_kv": "my, \"secret\""}}]}"#;
    let message = parse(secret).unwrap_err().message;
    assert_eq!(message, "invalid type: string, expected a boolean");
    let error = parse("{\n\"é\": 1}").unwrap_err();
    assert_eq!((error.line, error.column), (Some(2), 3), "{error}");
    let error = parse("{\n").unwrap_err();
    assert_eq!((error.line, error.column), (Some(2), 1), "{error}");
    let error = parse("").unwrap_err();
    assert_eq!((error.line, error.column), (Some(1), 1), "{error}");
}

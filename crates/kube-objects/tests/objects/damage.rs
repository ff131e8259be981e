//! Values that the API server cannot read.

use kube_objects::{Error, decode, decode_parts, is_built_in_kind, validate};
use serde_json::{Value, json};

/// The content within nested fields with these numbers, the outermost first.
fn nested(numbers: &[u8], content: &[u8]) -> Vec<u8> {
    numbers.iter().rev().fold(content.to_vec(), |inner, number| {
        let mut field = varint(usize::from(*number) << 3 | 2);
        field.extend(varint(inner.len()));
        [field, inner].concat()
    })
}

fn varint(number: usize) -> Vec<u8> {
    match u8::try_from(number) {
        Ok(byte) if byte < 0x80 => vec![byte],
        _ => [vec![number.to_le_bytes()[0] | 0x80], varint(number >> 7)].concat(),
    }
}

/// Reads an object of the core group. `trailer` follows the object in the envelope.
fn read(kind: &str, object: &[u8], trailer: &[u8]) -> Result<(), Error> {
    let type_meta = [nested(&[1], b"v1"), nested(&[2], kind.as_bytes())].concat();
    let value = [b"k8s\0", &*nested(&[1], &type_meta), &nested(&[2], object), trailer].concat();
    let whole = decode(&value, 1).and_then(|it| validate(&it.json));
    let parts = decode_parts(&value, 1, &["/metadata/name"]);
    assert_eq!(parts.and_then(|it| validate(&it.json)), whole);
    whole
}

/// Reads a quota with this message as a quantity.
fn read_quantity(message: &[u8]) -> Result<(), Error> {
    read("ResourceQuota", &nested(&[2, 1, 2], message), b"")
}

fn is_damaged(result: Result<(), Error>) -> bool {
    matches!(result, Err(Error::Damaged(_)))
}

#[test]
fn field_numbers_are_positive_and_have_31_bits() {
    assert_eq!(read("Secret", b"\x78\x01", b""), Ok(()));
    for field in [&b"\x00\x01"[..], b"\x02\x00", b"\x80\x80\x80\x80\x40\x01"] {
        assert!(is_damaged(read("Secret", field, b"")), "{field:?}");
        assert!(is_damaged(read("Secret", &nested(&[1], field), b"")));
        assert!(is_damaged(read("Secret", &nested(&[1, 8], field), b"")));
        assert!(is_damaged(read("Secret", b"", field)));
        assert!(is_damaged(read_quantity(field)));
    }
}

#[test]
fn special_messages_are_read_to_their_end_and_with_their_types() {
    assert_eq!(read("Secret", b"", b"\x1a\x00\x22\x00"), Ok(()));
    for trailer in [b"\x08\x00", b"\x10\x00", b"\x18\x00", b"\x20\x00"] {
        assert!(is_damaged(read("Secret", b"", trailer)), "{trailer:?}");
    }
    assert_eq!(read_quantity(b"\x0a\x011"), Ok(()));
    for message in [&b"\x08\x01"[..], b"\x0a\x011\x12\x05"] {
        assert!(is_damaged(read_quantity(message)), "{message:?}");
    }
    let read_port = |message| read("Service", &nested(&[2, 1, 4], message), b"");
    assert_eq!(read_port(b"\x08\x01\x1a\x01a"), Ok(()));
    assert!(is_damaged(read_port(b"\x08\x02")));
}

#[test]
fn quantities_have_the_syntax_of_kubernetes() {
    let read_text = |text: &str| read_quantity(&nested(&[1], text.as_bytes()));
    for text in ["0", "250m", "-1.5Gi", "+.5", "5.", "1e3", "1E-3", "2E", "2Ei", "100n"] {
        assert_eq!(read_text(text), Ok(()), "{text}");
    }
    for text in ["", "25pm", "1K", "1mi", "1e", "1e1.5", "1.2.3", "--1", "10 ", "1Gi1", "e-20"] {
        assert!(is_damaged(read_text(text)), "{text}");
    }
    assert_eq!(read_quantity(b""), Ok(()));
    let quota = json!({"apiVersion": "v1", "kind": "ResourceQuota", "spec": {"hard": {"a": " 1 ", "b": 0.5}}});
    assert_eq!(validate(&quota), Ok(()));
}

fn validate_as(kind: &str, mut object: Value) -> Result<(), Error> {
    let (version, kind) = kind.rsplit_once('/').unwrap();
    (object["apiVersion"], object["kind"]) = (version.into(), kind.into());
    validate(&object)
}

#[test]
fn times_in_json_have_the_syntax_of_go() {
    for (time, is_time, is_micro_time) in [
        ("2024-02-29T23:59:59Z", true, false),
        ("2024-02-29T10:00:00.123456+02:00", true, true),
        ("2024-02-29T10:00:00.1Z", true, false),
        ("2025-02-29T10:00:00Z", false, false),
        ("2024-02-29T24:00:00Z", false, false),
        ("2024-02-29T10:00:60Z", false, false),
        ("2024-02-29t10:00:00Z", false, false),
        ("2024-02-29T10:00:00.Z", false, false),
        ("2024-02-29T10:00:00", false, false),
        ("2024-+2-29T10:00:00Z", false, false),
        ("", false, false),
    ] {
        let is_valid = |object| validate_as("coordination.k8s.io/v1/Lease", object).is_ok();
        assert_eq!(is_valid(json!({"metadata": {"creationTimestamp": time}})), is_time, "{time}");
        assert_eq!(is_valid(json!({"spec": {"renewTime": time}})), is_micro_time, "{time}");
    }
}

#[test]
fn definitions_api_services_and_converted_annotations_are_validated() {
    let definition = "apiextensions.k8s.io/v1beta1/CustomResourceDefinition";
    let annotated = |value| json!({"metadata": {"annotations": {"deprecated.daemonset.template.generation": value}}});
    let changed_at = |time| json!({"status": {"conditions": [{"lastTransitionTime": time}]}});
    let trusting = |bundle| json!({"spec": {"caBundle": bundle}});
    for (kind, valid, invalid) in [
        (definition, changed_at("2024-01-01T00:00:00Z"), changed_at("2024-01-01T00:0p:00Z")),
        ("apiregistration.k8s.io/v1/APIService", trusting("YQ=="), trusting("Y!==")),
        ("apps/v1/DaemonSet", annotated("1"), annotated("q")),
    ] {
        assert_eq!(validate_as(kind, valid), Ok(()), "{kind}");
        assert!(is_damaged(validate_as(kind, invalid)), "{kind}");
    }
}

#[test]
fn only_the_version_of_a_built_in_kind_can_be_new() {
    for name in ["v2/Pod", "apps/v2beta1/Deployment", "apiregistration.k8s.io/v2/APIService"] {
        assert!(is_built_in_kind(name), "{name}");
    }
    for name in ["v1/pod", "w1/Pod", "vq/Pod", "/Pod", "apqs/v1/Deployment", "apps.v1/Deployment"] {
        assert!(!is_built_in_kind(name), "{name}");
    }
}

#[test]
fn managed_fields_have_one_verdict_also_if_they_are_skipped() {
    let read_fields = |text: &str| read("Pod", &nested(&[1, 17, 7, 1], text.as_bytes()), b"");
    for text in [r#"{"k:{\"name\":\"é\"}":{".":{}}}"#, r#"{"a":[1,null]}"#] {
        assert_eq!(read_fields(text), Ok(()), "{text}");
    }
    // Its verdict depends on the features of serde_json.
    let _ = read_fields(r#"{"$serde_json::private::RawValue":"{"}"#);
    let deep = format!("{}{{}}{}", r#"{"a":"#.repeat(130), "}".repeat(130));
    for text in [r#"{"f:\ud800":{}}"#, r#"{"a":1e999}"#, r#"{"a":{}"#, &deep] {
        assert!(is_damaged(read_fields(text)), "{text}");
    }
}

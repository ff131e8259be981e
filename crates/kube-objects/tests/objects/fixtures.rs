//! Kubernetes' own test data: each kind with every field set, as stored and as JSON.

use std::collections::BTreeMap;
use std::io::Read;

use kube_objects::{Error, Object, decode, decode_parts, validate};
use serde_json::Value;

fn fixtures() -> BTreeMap<String, Vec<u8>> {
    unpack(include_bytes!("../fixtures.tar.zst"))
}

fn unpack(packed: &[u8]) -> BTreeMap<String, Vec<u8>> {
    let mut archive = tar::Archive::new(zstd::Decoder::new(packed).unwrap());
    let files = archive.entries().unwrap().map(|file| {
        let mut file = file.unwrap();
        let name = file.path().unwrap().to_str().unwrap().to_owned();
        let mut content = Vec::new();
        file.read_to_end(&mut content).unwrap();
        (name, content)
    });
    files.collect()
}

#[test]
fn every_kind_decodes_to_the_json_of_kubernetes() {
    assert_all_decode(&fixtures());
}

/// A release can give a field another type, and a cluster still has objects with the old one.
#[test]
fn every_kind_of_the_previous_release_still_decodes() {
    assert_all_decode(&unpack(include_bytes!("../previous.tar.zst")));
}

fn assert_all_decode(files: &BTreeMap<String, Vec<u8>>) {
    let mut kinds = 0;
    let mut different = Vec::new();
    for (name, stored) in files {
        let Some(kind) = name.strip_suffix(".pb") else {
            continue;
        };
        kinds += 1;
        let mut expected: Value = serde_json::from_slice(&files[&format!("{kind}.json")]).unwrap();
        if let Some(metadata) = expected.get_mut("metadata").and_then(Value::as_object_mut) {
            metadata.insert("resourceVersion".into(), "7".into());
        }
        assert_eq!(validate(&expected), Ok(()), "{kind}");
        match decode(stored, 7) {
            Ok(object) if object.json == expected && object.unknown_fields.is_empty() => {}
            Ok(object) => different.push(format!("{kind}\n{expected}\n{}", object.json)),
            Err(error) => different.push(format!("{kind}: {error}")),
        }
    }
    assert!(kinds >= 150, "{kinds} kinds");
    assert!(different.is_empty(), "{} of {kinds}:\n{}", different.len(), different.join("\n"));
}

#[test]
fn cancelled_deletion_changes_only_its_fields_in_every_kind() {
    let mut edited = 0;
    for (name, stored) in fixtures() {
        let mut expected = decode(&stored, 7).unwrap().json;
        let Some(owner) = expected.pointer("/metadata/ownerReferences/0/uid") else {
            continue;
        };
        let owners = [owner.as_str().unwrap().to_owned()];
        let mut value = kube_objects::cancel_deletion(&stored, &owners).unwrap();
        let metadata = expected["metadata"].as_object_mut().unwrap();
        for field in ["deletionTimestamp", "deletionGracePeriodSeconds", "ownerReferences"] {
            metadata.remove(field).unwrap();
        }
        if expected["kind"] == "Namespace" {
            expected["status"]["phase"] = "Active".into();
            let finalizers = expected["spec"]["finalizers"].as_array_mut().unwrap();
            finalizers.push("kubernetes".into());
        } else if expected["kind"] == "PersistentVolume" {
            expected["spec"]["persistentVolumeReclaimPolicy"] = "Retain".into();
            value = kube_objects::retain_volume(&value).unwrap();
        }
        assert_eq!(decode(&value, 7).unwrap().json, expected, "{name}");
        edited += 1;
    }
    assert!(edited >= 250, "{edited} values");
}

/// Damaged values are refused or decoded, but never end the program.
#[test]
fn damaged_values_do_no_harm() {
    for (name, stored) in fixtures() {
        for cut in (0..stored.len()).step_by(stored.len() / 7) {
            let _ = decode(&stored[..cut], 1);
            let mut damaged = stored.clone();
            damaged[cut] ^= 0xff;
            let _ = decode(&damaged, 1);
            let _ = kube_objects::cancel_deletion(&damaged, &[]);
        }
        assert!(decode(&stored[..8], 1).is_err(), "{name}");
    }
}

const POINTERS: [&str; 4] =
    ["/metadata/name", "/metadata/annotations", "/metadata/ownerReferences", "/spec/volumes"];

/// All that a caller of `decode_parts` may rely on.
fn essence(object: Result<Object, Error>) -> impl PartialEq + std::fmt::Debug {
    object.map(|object| {
        let fields = POINTERS.map(|it| object.json.pointer(it).cloned());
        (validate(&object.json), object.unknown_fields, fields)
    })
}

#[test]
fn parts_equal_those_of_the_whole_object_also_after_damage() {
    let compare = |name: &str, stored: &[u8]| {
        let parts = essence(decode_parts(stored, 7, &POINTERS));
        assert_eq!(parts, essence(decode(stored, 7)), "{name}");
    };
    for (name, stored) in fixtures().iter().filter(|it| it.0.ends_with(".pb")) {
        compare(name, stored);
        // Each of the 8 bits comes in turn, because the step is odd.
        let changes = if name == "core.v1.Pod.pb" { 500 } else { 5 };
        for bit in (32..stored.len() * 8).step_by((stored.len() * 8 / changes) | 1) {
            let mut damaged = stored.clone();
            damaged[bit / 8] ^= 1 << (bit % 8);
            compare(&format!("{name}, bit {bit}"), &damaged);
        }
    }
}

#[test]
fn other_parts_of_a_valid_object_are_left_out() {
    let pod = decode_parts(&fixtures()["core.v1.Pod.pb"], 7, &POINTERS).unwrap();
    assert_eq!(pod.json["metadata"]["name"], "nameValue");
    assert_eq!(pod.json["metadata"]["managedFields"], Value::Null);
    assert_eq!(pod.json["spec"]["containers"], Value::Null);
}

#[test]
fn fractions_keep_their_stored_digits() {
    for number in ["0.21291890726713458", "123456.78901234567", "-122.41941550000001"] {
        let value = format!(r#"{{"apiVersion":"a/v1","kind":"A","size":{number}}}"#);
        assert_eq!(decode(value.as_bytes(), 1).unwrap().json["size"].to_string(), number);
    }
}

//! Objects in the compression frames of Kubernetes 1.38.

use std::io::Write as _;

use etcdtool_client::base::yaml;
use flate2::Compression;
use flate2::write::DeflateEncoder;
use kube_objects::{EncryptionKeys, Envelope};
use serde_json::json;

use super::undeleting::assert_prints;
use super::{Kubernetes, held, varint};

const KEY: &str = "secrets/shop/packed";

fn frame(algorithm: u8, payload: &[u8]) -> Vec<u8> {
    let start = [0, b'k', b'8', b's', algorithm];
    let mut crc = u32::MAX;
    for byte in start.iter().chain(payload) {
        crc ^= u32::from(*byte);
        for _ in 0..8 {
            crc = (crc >> 1) ^ (0x82f6_3b78 * (crc & 1));
        }
    }
    [&start, (!crc).to_le_bytes().as_slice(), payload].concat()
}

/// A frame that claims to inflate to `size` bytes.
fn deflated(value: &[u8], size: usize) -> Vec<u8> {
    let mut encoder = DeflateEncoder::new(varint(size), Compression::fast());
    encoder.write_all(value).unwrap();
    frame(1, &encoder.finish().unwrap())
}

/// Encrypts the value with the aescbc key, like one of the stored secrets.
fn encrypted(kubernetes: &Kubernetes, value: &[u8]) -> Vec<u8> {
    let config = yaml::first_document(include_str!("encryption.yaml")).unwrap();
    let model = kubernetes.raw("secrets/shop/old-key-1");
    let keys = EncryptionKeys::from_config(&config).unwrap();
    keys.encrypt_like(b"", Envelope::of(&model).unwrap(), value, &[7; 24]).unwrap()
}

#[test]
fn frame_is_inflated_or_reported_as_damaged_or_unchecked() {
    let kubernetes = Kubernetes::start();
    kubernetes.store(KEY, "v1 Secret", json!({"data": {"a": "Yg=="}}));
    let value = kubernetes.raw(KEY);
    let mut flipped = frame(0, &value);
    flipped[5] ^= 1;
    for (stored, problem) in [
        (deflated(&value, value.len()), None),
        (frame(0, &value), None),
        (flipped, Some("its checksum is wrong")),
        (deflated(&value, value.len() - 1), Some("its compressed data is invalid")),
        (deflated(&value, 1 << 40), Some("more than 64 MiB")),
        (frame(2, &value), Some("not checked, because the compression algorithm 2 is unknown")),
    ] {
        for (stored, is_plain) in [(encrypted(&kubernetes, &stored), false), (stored, true)] {
            kubernetes.store_raw(KEY, &stored);
            let checked = kubernetes.kube("check");
            let Some(problem) = problem else {
                checked.expect(0);
                assert_prints(&kubernetes.kube("get secret/packed -n shop"), &["a: Yg=="]);
                continue;
            };
            let is_damaged = !problem.starts_with("not checked");
            let text = checked.stdout_text();
            assert!(checked.code != 0 && text.contains("damaged") == is_damaged, "{checked}");
            assert!(text.contains(problem) || is_damaged && !is_plain, "{checked}");
            assert_eq!(text.contains("etcdtool rename"), is_damaged && is_plain, "{checked}");
        }
    }
}

#[test]
fn undelete_writes_the_object_back_uncompressed() {
    let kubernetes = Kubernetes::start();
    kubernetes.store(KEY, "v1 Secret", held("secret", true));
    let value = kubernetes.raw(KEY);
    kubernetes.store_raw(KEY, &deflated(&value, value.len()));
    kubernetes.undelete("secret/packed").expect(0);
    assert!(!kubernetes.is_deleted(KEY));
}

//! The first bytes of a value in one of the binary encodings of Kubernetes.

pub(crate) const PROTOBUF: &[u8] = b"k8s\0";
pub(crate) const CBOR: &[u8] = b"\xd9\xd9\xf7";
pub(crate) const COMPRESSED: &[u8] = b"\0k8s";

pub(crate) fn has_magic(value: &[u8]) -> bool {
    value.starts_with(PROTOBUF) || value.starts_with(CBOR) || value.starts_with(COMPRESSED)
}

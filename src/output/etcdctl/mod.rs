//! etcdctl's formats (`-w`), identical to the byte.

mod base64;
pub(crate) mod fields;
pub(crate) mod json;
mod messages;
pub(crate) mod table;

use std::io::{self, Write};

use prost::Message;

use self::json::GoValue;
use super::Text;
use crate::settings::options::WriteOut;

pub(crate) const ALL: &[WriteOut] =
    &[WriteOut::Simple, WriteOut::Fields, WriteOut::Json, WriteOut::Protobuf, WriteOut::Table];

/// The formats for single messages; etcdctl has tables for lists only.
pub(crate) const NO_TABLE: &[WriteOut] =
    &[WriteOut::Simple, WriteOut::Fields, WriteOut::Json, WriteOut::Protobuf];

pub(crate) const SIMPLE_JSON_PROTOBUF: &[WriteOut] =
    &[WriteOut::Simple, WriteOut::Json, WriteOut::Protobuf];

/// The formats for outputs that combine several protobuf messages.
pub(crate) const NO_PROTOBUF: &[WriteOut] =
    &[WriteOut::Simple, WriteOut::Fields, WriteOut::Json, WriteOut::Table];

/// Writes a response in `format`: its bytes for `protobuf`, else JSON.
pub(crate) fn response<M: Message + GoValue>(
    format: WriteOut,
    out: &mut Text<'_>,
    response: &M,
) -> io::Result<()> {
    match format {
        WriteOut::Protobuf => out.write_all(&response.encode_to_vec()),
        _ => json::write(out, response),
    }
}

//! Finds message and field boundaries in protobuf data that is still arriving.

use prost::encoding::{WireType, decode_key, decode_varint};

/// gRPC puts a compression flag and the length before each message.
pub(crate) const FRAME: usize = 5;
const VARINT: usize = 10;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Malformed;

impl From<prost::DecodeError> for Malformed {
    fn from(_: prost::DecodeError) -> Self {
        Self
    }
}

/// The field at the start of `rest`, in a message with `left` more bytes: its number, the offset of
/// its content, and its end, which may be beyond `rest`. `None` if more bytes are needed.
pub(crate) fn field(rest: &[u8], left: usize) -> Result<Option<(u32, usize, usize)>, Malformed> {
    let message = rest.get(..left.min(rest.len())).unwrap_or_default();
    let mut cursor = message;
    let found = (|| {
        let (tag, kind) = decode_key(&mut cursor)?;
        let before = message.len() - cursor.len();
        let length = match kind {
            WireType::Varint => {
                decode_varint(&mut cursor)?;
                message.len() - cursor.len() - before
            }
            WireType::SixtyFourBit => 8,
            WireType::ThirtyTwoBit => 4,
            WireType::LengthDelimited => {
                let length = decode_varint(&mut cursor)?;
                let content = message.len() - cursor.len();
                let length = usize::try_from(length).map_err(|_| Malformed)?;
                let end = content.checked_add(length).ok_or(Malformed)?;
                return Ok((tag, content, end));
            }
            WireType::StartGroup | WireType::EndGroup => return Err(Malformed),
        };
        Ok((tag, before, before + length))
    })();

    match found {
        Ok((_, _, end)) if end > left => Err(Malformed),
        Ok(found) => Ok(Some(found)),
        // An incomplete field looks malformed, so wait for more bytes.
        Err(Malformed) if message.len() < left && message.len() < 2 * VARINT => Ok(None),
        Err(malformed) => Err(malformed),
    }
}

//! CBOR as the API server writes it for custom resources: strings can be byte strings.

use minicbor::Decoder;
use minicbor::data::Type;
use serde_json::{Map, Value};

use crate::Error;
use crate::message::float;

const MAX_DEPTH: usize = 128;

pub(crate) fn decode(bytes: &[u8]) -> Result<Value, Error> {
    value(&mut Decoder::new(bytes), MAX_DEPTH)
        .map_err(|_| Error::Damaged("it contains invalid CBOR"))
}

fn value(input: &mut Decoder<'_>, depth: usize) -> Result<Value, minicbor::decode::Error> {
    let Some(depth) = depth.checked_sub(1) else {
        return Err(minicbor::decode::Error::message("nested too deeply"));
    };
    Ok(match input.datatype()? {
        Type::Bool => input.bool()?.into(),
        Type::Null | Type::Undefined => {
            input.skip()?;
            Value::Null
        }
        Type::F16 => float(half(input)?),
        Type::F32 => float(input.f32()?.into()),
        Type::F64 => float(input.f64()?),
        Type::Bytes | Type::BytesIndef | Type::String | Type::StringIndef => text(input)?.into(),
        Type::Tag => {
            input.tag()?;
            value(input, depth)?
        }
        Type::Array | Type::ArrayIndef => {
            let mut left = input.array()?;
            let mut items = Vec::new();
            while has_next(input, &mut left)? {
                items.push(value(input, depth)?);
            }
            items.into()
        }
        Type::Map | Type::MapIndef => {
            let mut left = input.map()?;
            let mut items = Map::new();
            while has_next(input, &mut left)? {
                items.insert(text(input)?, value(input, depth)?);
            }
            items.into()
        }
        _ => input.i64()?.into(),
    })
}

/// Whether a list or a map has another item. `left` is none if its length is not stored.
fn has_next(
    input: &mut Decoder<'_>,
    left: &mut Option<u64>,
) -> Result<bool, minicbor::decode::Error> {
    if let Some(left) = left {
        let has_next = *left > 0;
        *left = left.saturating_sub(1);
        return Ok(has_next);
    }
    let has_next = input.datatype()? != Type::Break;
    if !has_next {
        input.skip()?;
    }
    Ok(has_next)
}

/// Reads a float of 16 bits. The API server stores neither infinity nor NaN.
fn half(input: &mut Decoder<'_>) -> Result<f64, minicbor::decode::Error> {
    let start = input.position() + 1;
    input.skip()?;
    let bits = input
        .input()
        .get(start..)
        .and_then(|rest| rest.first_chunk())
        .map_or(0, |bytes| u16::from_be_bytes(*bytes));
    let exponent = i32::from(bits >> 10 & 31);
    let fraction = f64::from(bits & 1023);
    let number = match exponent {
        0 => fraction * 2_f64.powi(-24),
        _ => (1024.0 + fraction) * 2_f64.powi(exponent - 25),
    };
    Ok(if bits >> 15 == 1 { -number } else { number })
}

fn text(input: &mut Decoder<'_>) -> Result<String, minicbor::decode::Error> {
    let bytes = match input.datatype()? {
        Type::String | Type::StringIndef => {
            let parts = input.str_iter()?;
            return parts.collect();
        }
        _ => input.bytes_iter()?.collect::<Result<Vec<_>, _>>()?.concat(),
    };
    Ok(String::from_utf8_lossy_owned(bytes))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn each_type_is_decoded() {
        let object = b"\xd9\xd9\xf7\xa3\x44kind\x46Widget\x44size\x22\x45parts\x9f\xf5\xf6\x61a\xfa\x3f\xc0\x00\x00\xf9\xbe\x00\xff";
        let expected = json!({"kind": "Widget", "size": -3, "parts": [true, null, "a", 1.5, -1.5]});
        assert_eq!(decode(object), Ok(expected));
    }

    #[test]
    fn damage_is_an_error() {
        for damaged in
            [&b"\xa1"[..], b"\xff", b"\x9b\xff\xff\xff\xff\xff\xff\xff\xff", &[0x81; 100_000]]
        {
            assert!(decode(damaged).is_err(), "{damaged:?}");
        }
    }
}

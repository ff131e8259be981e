//! The protobuf wire format. Messages are decoded without copying.

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Value<'a> {
    Number(u64),
    Bytes(&'a [u8]),
}

/// Calls `set` with the number and the value of each field. Returns none if the message is damaged.
pub(crate) fn fields<'a>(mut message: &'a [u8], mut set: impl FnMut(u64, Value<'a>)) -> Option<()> {
    while !message.is_empty() {
        let (number, value) = take_field(&mut message)?;
        set(number, value);
    }
    Some(())
}

/// The number in a field, or 0.
pub(crate) fn number(message: &[u8], wanted: u64) -> u64 {
    let mut found = 0;
    fields(message, |field, value| {
        if let Value::Number(number) = value
            && field == wanted
        {
            found = number;
        }
    });
    found
}

/// The bytes in a field; empty if the field is missing.
pub(crate) fn bytes(message: &[u8], wanted: u64) -> &[u8] {
    let mut found = &[][..];
    fields(message, |field, value| {
        if let Value::Bytes(bytes) = value
            && field == wanted
        {
            found = bytes;
        }
    });
    found
}

/// Removes the first field from a message, and returns its number and its value.
#[inline(always)]
pub(crate) fn take_field<'a>(message: &mut &'a [u8]) -> Option<(u64, Value<'a>)> {
    let tag = varint(message)?;
    let value = match tag & 7 {
        0 => Value::Number(varint(message)?),
        1 => Value::Number(u64::from_le_bytes(*take(message, 8)?.first_chunk()?)),
        2 => {
            let size = usize::try_from(varint(message)?).ok()?;
            Value::Bytes(take(message, size)?)
        }
        5 => Value::Number(u32::from_le_bytes(*take(message, 4)?.first_chunk()?).into()),
        _ => return None,
    };
    (tag >> 3 > 0).then_some((tag >> 3, value))
}

/// Consumes the integer `field` (below 16) if the message starts with it, and otherwise returns
/// `default`. Returns `None` if the field is malformed.
#[inline(always)]
pub(crate) fn take_number_or(message: &mut &[u8], field: u8, default: i64) -> Option<i64> {
    if take_tag(message, field << 3) {
        varint(message).map(u64::cast_signed)
    } else {
        Some(default)
    }
}

/// Like [`take_number_or`], but for a bytes field, which is empty by default.
#[inline(always)]
pub(crate) fn take_bytes<'a>(message: &mut &'a [u8], field: u8) -> Option<&'a [u8]> {
    if !take_tag(message, field << 3 | 2) {
        return Some(&[]);
    }
    let size = usize::try_from(varint(message)?).ok()?;
    take(message, size)
}

fn take_tag(message: &mut &[u8], tag: u8) -> bool {
    message.first() == Some(&tag) && message.split_off_first().is_some()
}

fn take<'a>(message: &mut &'a [u8], size: usize) -> Option<&'a [u8]> {
    message.split_off(..size)
}

#[inline(always)]
fn varint(message: &mut &[u8]) -> Option<u64> {
    match *message {
        // Fast path, because most numbers fit into one byte.
        [byte, rest @ ..] if *byte < 0x80 => {
            *message = rest;
            Some((*byte).into())
        }
        _ => long_varint(message),
    }
}

#[inline(always)]
fn long_varint(message: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for (index, byte) in message.iter().take(10).enumerate() {
        number |= u64::from(byte & 0x7F) << (7 * index);
        if *byte < 0x80 {
            *message = message.get(index + 1..)?;
            return Some(number);
        }
    }
    None
}

/// A message that is being written.
#[derive(Clone, Debug, Default)]
pub(crate) struct Message(pub(crate) Vec<u8>);

impl Message {
    pub(crate) fn number(mut self, field: u8, number: u64) -> Self {
        self.varint(u64::from(field) << 3);
        self.varint(number);
        self
    }

    pub(crate) fn bytes(mut self, field: u8, bytes: &[u8]) -> Self {
        self.varint(u64::from(field) << 3 | 2);
        self.varint(bytes.len() as u64);
        self.0.extend(bytes);
        self
    }

    fn varint(&mut self, mut number: u64) {
        while number >= 0x80 {
            self.0.push(number as u8 | 0x80);
            number >>= 7;
        }
        self.0.push(number as u8);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn written_fields_are_read() {
        let message = Message::default().number(1, u64::MAX).bytes(15, &[7; 300]);
        let message = message.number(2, 0).number(3, 128).0;
        let expected = [
            (1, Value::Number(u64::MAX)),
            (15, Value::Bytes(&[7; 300])),
            (2, Value::Number(0)),
            (3, Value::Number(128)),
        ];
        assert_eq!(read(&message).unwrap(), expected);
    }

    fn read(message: &[u8]) -> Option<Vec<(u64, Value<'_>)>> {
        let mut all = Vec::new();
        fields(message, |number, value| all.push((number, value)))?;
        Some(all)
    }

    #[test]
    fn each_type_of_field_is_read() {
        let message = b"\x08\x96\x01\x12\x02ab\x1D\x01\0\0\0\x21\x02\0\0\0\0\0\0\0";
        let expected = [
            (1, Value::Number(150)),
            (2, Value::Bytes(b"ab")),
            (3, Value::Number(1)),
            (4, Value::Number(2)),
        ];
        assert_eq!(read(message).unwrap(), expected);
        let negative = b"\x08\xFF\xFF\xFF\xFF\xFF\xFF\xFF\xFF\xFF\x01";
        assert_eq!(read(negative).unwrap(), [(1, Value::Number(u64::MAX))]);
    }

    #[test]
    fn damaged_messages_are_refused() {
        for message in [
            &b"\x08"[..],
            b"\x12\x03ab",
            b"\x12\xFF\xFF\xFF\xFF\xFF\xFF\xFF\xFF\xFF\x01",
            b"\x08\xFF\xFF\xFF\xFF\xFF\xFF\xFF\xFF\xFF\xFF",
            b"\x1D\x01",
            b"\x0B",
            b"\x00\x01",
        ] {
            assert_eq!(read(message), None, "{message:?}");
        }
    }
}

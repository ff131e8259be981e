//! The fields of a protobuf message.

use crate::Error;

const CUT_OFF: Error = Error::Damaged("it ends within a field");

#[derive(Clone, Copy)]
pub(crate) enum Wire<'a> {
    Varint(u64),
    Fixed64(u64),
    Fixed32(u32),
    Bytes(&'a [u8]),
}

impl<'a> Wire<'a> {
    pub(crate) fn bytes(self) -> Result<&'a [u8], Error> {
        match self {
            Self::Bytes(bytes) => Ok(bytes),
            _ => Err(Error::Damaged("a field has the wrong type")),
        }
    }

    pub(crate) fn integer(self) -> Result<i64, Error> {
        match self {
            Self::Varint(number) => Ok(number.cast_signed()),
            _ => Err(Error::Damaged("a field has the wrong type")),
        }
    }

    pub(crate) fn float(self) -> Result<f64, Error> {
        match self {
            Self::Fixed64(bits) => Ok(f64::from_bits(bits)),
            Self::Fixed32(bits) => Ok(f32::from_bits(bits).into()),
            _ => Err(Error::Damaged("a field has the wrong type")),
        }
    }

    pub(crate) fn text(self) -> Result<String, Error> {
        Ok(String::from_utf8_lossy(self.bytes()?).into_owned())
    }
}

/// Iterates over the numbers and values of the fields. Ends after an error.
pub(crate) struct Fields<'a>(&'a [u8]);

impl<'a> Fields<'a> {
    pub(crate) fn of(message: &'a [u8]) -> Self {
        Self(message)
    }

    /// The number of bytes after the last returned field.
    pub(crate) fn remaining(&self) -> usize {
        self.0.len()
    }

    #[inline]
    fn field(&mut self) -> Result<(u64, Wire<'a>), Error> {
        let tag = self.varint()?;
        if !i32::try_from(tag >> 3).is_ok_and(|number| number > 0) {
            return Err(Error::Damaged("a field has an invalid number"));
        }
        let value = match tag & 7 {
            0 => Wire::Varint(self.varint()?),
            1 => Wire::Fixed64(u64::from_le_bytes(self.array()?)),
            2 => {
                let length = usize::try_from(self.varint()?).map_err(|_| CUT_OFF)?;
                Wire::Bytes(self.take(length)?)
            }
            5 => Wire::Fixed32(u32::from_le_bytes(self.array()?)),
            _ => return Err(Error::Damaged("a field has an invalid type")),
        };
        Ok((tag >> 3, value))
    }

    fn varint(&mut self) -> Result<u64, Error> {
        let mut number = 0;
        for shift in (0..64).step_by(7) {
            let [byte] = self.array()?;
            number |= u64::from(byte & 0x7f) << shift;
            if byte < 0x80 {
                return Ok(number);
            }
        }
        Err(Error::Damaged("a number is too long"))
    }

    fn array<const N: usize>(&mut self) -> Result<[u8; N], Error> {
        let (array, rest) = self.0.split_first_chunk().ok_or(CUT_OFF)?;
        self.0 = rest;
        Ok(*array)
    }

    fn take(&mut self, length: usize) -> Result<&'a [u8], Error> {
        let (bytes, rest) = self.0.split_at_checked(length).ok_or(CUT_OFF)?;
        self.0 = rest;
        Ok(bytes)
    }
}

impl<'a> Iterator for Fields<'a> {
    type Item = Result<(u64, Wire<'a>), Error>;

    #[inline]
    fn next(&mut self) -> Option<Self::Item> {
        if self.0.is_empty() {
            return None;
        }
        let field = self.field();
        if field.is_err() {
            self.0 = &[];
        }
        Some(field)
    }
}

/// The varint at the start of the bytes, and the bytes after it.
pub(crate) fn split_varint(bytes: &[u8]) -> Result<(u64, &[u8]), Error> {
    let mut reader = Fields(bytes);
    Ok((reader.varint()?, reader.0))
}

/// The last field with this number, which is the one that Go keeps. The whole message must be
/// valid, and `read` must accept every occurrence of the field.
pub(crate) fn last_field<'a, T>(
    message: &'a [u8],
    number: u64,
    read: fn(Wire<'a>) -> Result<T, Error>,
) -> Result<Option<T>, Error> {
    let mut last = None;
    for field in Fields::of(message) {
        let (found, wire) = field?;
        if found == number {
            last = Some(read(wire)?);
        }
    }
    Ok(last)
}

/// The bytes of a field; empty if it is absent.
pub(crate) fn bytes_field(message: &[u8], number: u64) -> Result<&[u8], Error> {
    Ok(last_field(message, number, Wire::bytes)?.unwrap_or_default())
}

/// The integer of a field; 0 if it is absent.
pub(crate) fn integer_field(message: &[u8], number: u64) -> Result<i64, Error> {
    Ok(last_field(message, number, Wire::integer)?.unwrap_or_default())
}

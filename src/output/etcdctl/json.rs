//! Go's JSON encoding: `omitempty` fields, base64 for bytes, and its escapes in strings.

use std::io::{self, Write};

use serde::ser::{Serialize, SerializeSeq as _, SerializeStruct, Serializer};
use serde_json::ser::Formatter;

use super::base64;
use crate::output::Text;
use crate::output::key_value::Key;

/// Writes a document and a line break.
pub(crate) fn write(out: &mut Text<'_>, value: &impl GoValue) -> io::Result<()> {
    part(out, value, false)?;
    out.write_all(b"\n")
}

/// Like `write`, but with member and cluster IDs in hex if `--hex` is set. etcdctl does that only
/// for member responses.
pub(crate) fn write_members(out: &mut Text<'_>, value: &impl GoValue) -> io::Result<()> {
    part(out, value, out.hex)?;
    out.write_all(b"\n")
}

/// Writes a part of a document.
pub(crate) fn part(out: &mut Text<'_>, value: &impl GoValue, hex: bool) -> io::Result<()> {
    let mut serializer = serde_json::Serializer::with_formatter(out, GoFormatter);
    Ok(Go { value, hex }.serialize(&mut serializer)?)
}

/// A value that Go's encoder can write.
pub(crate) trait GoValue {
    /// Whether `omitempty` leaves out a field with this value. `hex` is whether IDs are strings of
    /// hex digits.
    fn is_empty(&self, hex: bool) -> bool;

    fn serialize<S: Serializer>(&self, hex: bool, serializer: S) -> Result<S::Ok, S::Error>;
}

/// A Go structure: see `go_structs!`.
pub(crate) trait GoStruct {
    fn fields<S: SerializeStruct>(&self, hex: bool, object: &mut S) -> Result<(), S::Error>;
}

impl<T: GoStruct> GoValue for T {
    fn is_empty(&self, _: bool) -> bool {
        false
    }

    fn serialize<S: Serializer>(&self, hex: bool, serializer: S) -> Result<S::Ok, S::Error> {
        // The length need not be exact, because serde_json only checks whether it is 0.
        let mut object = serializer.serialize_struct("", 1)?;
        self.fields(hex, &mut object)?;
        object.end()
    }
}

/// Defines the JSON of structures by the names and values of their fields. A field is left out
/// while it's empty, unless its value is `Always`. `..other` inserts the fields of another
/// structure.
macro_rules! go_structs {
    ($($type:ty as $this:ident {
        $(..$inserted:expr,)? $($name:literal: $value:expr),* $(,)?
    })*) => {$(
        impl $crate::output::etcdctl::json::GoStruct for $type {
            fn fields<S: serde::ser::SerializeStruct>(
                &self,
                hex: bool,
                object: &mut S,
            ) -> Result<(), S::Error> {
                use $crate::output::etcdctl::json;
                let $this = self;
                $(json::GoStruct::fields(&$inserted, hex, object)?;)?
                $(json::field(object, $name, &$value, hex)?;)*
                Ok(())
            }
        }
    )*};
}
pub(crate) use go_structs;

pub(crate) fn field<S: SerializeStruct>(
    object: &mut S,
    name: &'static str,
    value: &impl GoValue,
    hex: bool,
) -> Result<(), S::Error> {
    if value.is_empty(hex) { Ok(()) } else { object.serialize_field(name, &Go { value, hex }) }
}

/// Connects `GoValue` to serde.
struct Go<'a, T> {
    value: &'a T,
    hex: bool,
}

impl<T: GoValue> Serialize for Go<'_, T> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.value.serialize(self.hex, serializer)
    }
}

macro_rules! go_values {
    ($($type:ty: $value:ident => $is_empty:expr, $method:ident($written:expr);)*) => {$(
        impl GoValue for $type {
            fn is_empty(&self, _: bool) -> bool {
                let $value = self;
                $is_empty
            }

            fn serialize<S: Serializer>(&self, _: bool, serializer: S) -> Result<S::Ok, S::Error> {
                let $value = self;
                serializer.$method($written)
            }
        }
    )*};
}

go_values! {
    bool: value => !*value, serialize_bool(*value);
    i32: value => *value == 0, serialize_i32(*value);
    u32: value => *value == 0, serialize_u32(*value);
    i64: value => *value == 0, serialize_i64(*value);
    u64: value => *value == 0, serialize_u64(*value);
    &str: value => str::is_empty(value), serialize_str(value);
    String: value => String::is_empty(value), serialize_str(value);
    &[u8]: value => <[u8]>::is_empty(value), serialize_bytes(value);
    Vec<u8>: value => Vec::is_empty(value), serialize_bytes(value);
    Key<'_>: value => value.bytes().is_empty(), serialize_bytes(value.bytes());
}

/// The ID of a member or cluster.
pub(crate) struct Id(pub(crate) u64);

impl GoValue for Id {
    fn is_empty(&self, hex: bool) -> bool {
        !hex && self.0 == 0
    }

    fn serialize<S: Serializer>(&self, hex: bool, serializer: S) -> Result<S::Ok, S::Error> {
        if hex {
            serializer.collect_str(&format_args!("{:x}", self.0))
        } else {
            serializer.serialize_u64(self.0)
        }
    }
}

impl<T: GoValue> GoValue for Option<T> {
    fn is_empty(&self, _: bool) -> bool {
        self.is_none()
    }

    fn serialize<S: Serializer>(&self, hex: bool, serializer: S) -> Result<S::Ok, S::Error> {
        match self {
            Some(value) => value.serialize(hex, serializer),
            None => serializer.serialize_none(),
        }
    }
}

impl<T: GoValue> GoValue for Vec<T> {
    fn is_empty(&self, _: bool) -> bool {
        self.is_empty()
    }

    /// Writes an empty list as `null`, as Go does for a nil slice.
    fn serialize<S: Serializer>(&self, hex: bool, serializer: S) -> Result<S::Ok, S::Error> {
        if self.is_empty() {
            serializer.serialize_none()
        } else {
            EmptyList(self).serialize(hex, serializer)
        }
    }
}

/// A field without `omitempty`.
pub(crate) struct Always<'a, T>(pub(crate) &'a T);

impl<T: GoValue> GoValue for Always<'_, T> {
    fn is_empty(&self, _: bool) -> bool {
        false
    }

    fn serialize<S: Serializer>(&self, hex: bool, serializer: S) -> Result<S::Ok, S::Error> {
        self.0.serialize(hex, serializer)
    }
}

/// A list without `omitempty` that is `[]`, not null, when it's empty.
pub(crate) struct EmptyList<'a, T>(pub(crate) &'a [T]);

impl<T: GoValue> GoValue for EmptyList<'_, T> {
    fn is_empty(&self, _: bool) -> bool {
        false
    }

    fn serialize<S: Serializer>(&self, hex: bool, serializer: S) -> Result<S::Ok, S::Error> {
        let mut list = serializer.serialize_seq(Some(self.0.len()))?;
        for value in self.0 {
            list.serialize_element(&Go { value, hex })?;
        }
        list.end()
    }
}

/// Like Go, escapes `<`, `>`, `&`, U+2028 and U+2029, and writes bytes as base64.
struct GoFormatter;

impl Formatter for GoFormatter {
    fn write_string_fragment<W: Write + ?Sized>(
        &mut self,
        out: &mut W,
        fragment: &str,
    ) -> io::Result<()> {
        // Fast path: most strings are field names, which need no escaping.
        if !fragment.bytes().any(|it| matches!(it, b'<' | b'>' | b'&' | 0x80..)) {
            return out.write_all(fragment.as_bytes());
        }
        let is_special = |c| matches!(c, '<' | '>' | '&' | '\u{2028}' | '\u{2029}');
        for part in fragment.split_inclusive(is_special) {
            let plain = part.trim_end_matches(is_special);
            out.write_all(plain.as_bytes())?;
            if let Some(special) = part.chars().next_back().filter(|&c| is_special(c)) {
                write!(out, "\\u{:04x}", u32::from(special))?;
            }
        }
        Ok(())
    }

    fn write_byte_array<W: Write + ?Sized>(&mut self, out: &mut W, bytes: &[u8]) -> io::Result<()> {
        out.write_all(b"\"")?;
        base64::write(out, bytes)?;
        out.write_all(b"\"")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn strings_are_escaped_as_by_go() {
        for (text, expected) in [
            ("", r#""""#),
            ("plain é世", r#""plain é世""#),
            ("<a> & b", r#""\u003ca\u003e \u0026 b""#),
            ("\u{2028}\u{2029}\u{2027}", "\"\\u2028\\u2029\u{2027}\""),
            ("\"\\\n\u{1}<", r#""\"\\\n\u0001\u003c""#),
        ] {
            let mut out = Vec::new();
            let mut serializer = serde_json::Serializer::with_formatter(&mut out, GoFormatter);
            Serialize::serialize(&text, &mut serializer).unwrap();
            assert_eq!(String::from_utf8(out).unwrap(), expected);
        }
    }
}

//! Integers as Go's flags accept them: decimal, hexadecimal, octal or binary.

use std::num::IntErrorKind;

/// Parses digits of a known base, without a prefix or underscores. The error is Go's.
pub fn parse_in(text: &str, radix: u32) -> Result<i64, String> {
    i64::from_str_radix(text, radix).map_err(|error| match error.kind() {
        IntErrorKind::PosOverflow | IntErrorKind::NegOverflow => {
            mistake(text, "value out of range")
        }
        _ => mistake(text, "invalid syntax"),
    })
}

/// The digits of a hexadecimal number that may begin with `0x`.
pub fn hex_digits(text: &str) -> &str {
    let digits = text.strip_prefix("0x").or_else(|| text.strip_prefix("0X"));
    digits.filter(|digits| !digits.starts_with(['+', '-'])).unwrap_or(text)
}

/// The suffix for an error about an invalid hex ID. Suggests the hex form of a decimal ID, as
/// printed by `-w json`.
pub fn hex_form(text: &str) -> String {
    match text.parse::<u64>() {
        // Offer no ID here, because etcd numbers its leases consecutively, so a rounded number
        // often is another live lease.
        Ok(id) if may_be_rounded(id) => "; if this is a decimal ID from -w json, a tool such as jq 1.6 may have rounded it: -o json has the exact ID in hex".to_owned(),
        Ok(id) => format!("; if this is a decimal ID, as in -w json, use {id:x}"),
        Err(_) => String::new(),
    }
}

/// Whether the number can be the result of passing an integer through a 64-bit float. Programs
/// print such a float exactly, or with at most 17 significant digits.
fn may_be_rounded(number: u64) -> bool {
    if number < 1 << f64::MANTISSA_DIGITS {
        return false;
    }
    let significant_bits = u64::BITS - number.leading_zeros() - number.trailing_zeros();
    let significant_digits = number.to_string().trim_end_matches('0').len();
    significant_bits <= f64::MANTISSA_DIGITS || significant_digits <= 17
}

/// Parses a signed number; the error is Go's.
pub fn parse(text: &str) -> Result<i64, String> {
    let failed = |why: &str| mistake(text, why);
    let (negative, digits) = match text.strip_prefix('-') {
        Some(digits) => (true, digits),
        None => (false, text.trim_prefix('+')),
    };
    let (radix, digits) = radix(digits);
    let plain = well_placed(digits, radix).ok_or_else(|| failed("invalid syntax"))?;
    let signed = if negative { format!("-{plain}") } else { plain };
    i64::from_str_radix(&signed, radix).map_err(|_| failed("value out of range"))
}

fn mistake(text: &str, why: &str) -> String {
    let quoted = super::quote::quote(text.as_bytes());
    format!("strconv.ParseInt: parsing {quoted}: {why}")
}

/// Parses an unsigned number; the error is Go's.
pub fn parse_unsigned(text: &str) -> Result<u64, String> {
    let quoted = super::quote::quote(text.as_bytes());
    let failed = |why: &str| format!("strconv.ParseUint: parsing {quoted}: {why}");
    let (radix, digits) = radix(text);
    let plain = well_placed(digits, radix).ok_or_else(|| failed("invalid syntax"))?;
    u64::from_str_radix(&plain, radix).map_err(|_| failed("value out of range"))
}

fn radix(digits: &str) -> (u32, &str) {
    let lower = digits.to_ascii_lowercase();
    for (prefix, radix) in [("0x", 16), ("0b", 2), ("0o", 8)] {
        if lower.starts_with(prefix) {
            return (radix, digits.get(prefix.len()..).unwrap_or_default());
        }
    }
    match digits.strip_prefix('0') {
        Some(rest) if !rest.is_empty() => (8, rest),
        _ => (10, digits),
    }
}

/// Removes the underscores. `None` for invalid digits, or for an underscore that is not between
/// digits or after a prefix.
fn well_placed(digits: &str, radix: u32) -> Option<String> {
    let first = radix == 10 && digits.starts_with('_');
    let wrong = first || digits.ends_with('_') || digits.contains("__");
    let plain = digits.replace('_', "");
    let all = !plain.is_empty() && plain.chars().all(|digit| digit.is_digit(radix));
    (all && !wrong).then_some(plain)
}

#[cfg(test)]
mod tests {
    use super::{parse, parse_unsigned};

    #[test]
    fn unsigned_numbers_use_all_bits() {
        assert_eq!(parse_unsigned("18446744073709551615"), Ok(u64::MAX));
        assert_eq!(parse_unsigned("0x_10"), Ok(16));
        for text in ["-1", "+1", "", "x", "18446744073709551616"] {
            let error = parse_unsigned(text).err().unwrap_or_default();
            assert!(error.starts_with("strconv.ParseUint: parsing "), "{text}: {error}");
        }
    }

    #[test]
    fn accepts_the_same_texts_as_go() {
        let numbers = [("0", 0), ("-5", -5), ("+2", 2), ("0x1F", 31), ("0b11", 3)];
        let more =
            [("010", 8), ("0o17", 15), ("-0x10", -16), ("0x_1_0", 16), ("0_7", 7), ("1_0", 10)];
        for (text, number) in numbers.into_iter().chain(more) {
            assert_eq!(parse(text), Ok(number), "{text}");
        }
        assert_eq!(parse("-9223372036854775808"), Ok(i64::MIN));
    }

    #[test]
    fn errors_are_those_of_go() {
        for text in ["", "x", "1.5", "--1", "08", "0x", "_1", "1_", "0x1_", "0x1__0", " 1", "+-1"] {
            let error = parse(text).err().unwrap_or_default();
            assert!(error.ends_with("invalid syntax"), "{text}: {error}");
        }
        let error = parse("9223372036854775808").err().unwrap_or_default();
        assert!(error.ends_with("parsing \"9223372036854775808\": value out of range"));
    }
}

//! Booleans as Go's flags accept them.

use super::quote::quote;

/// Go's error for any other text.
pub fn mistake(text: &str) -> String {
    format!("strconv.ParseBool: parsing {}: invalid syntax", quote(text.as_bytes()))
}

pub fn parse(text: &str) -> Option<bool> {
    match text {
        "1" | "t" | "T" | "TRUE" | "true" | "True" => Some(true),
        "0" | "f" | "F" | "FALSE" | "false" | "False" => Some(false),
        _ => None,
    }
}

pub fn switch(text: &str) -> Result<bool, String> {
    parse(text).ok_or_else(|| mistake(text))
}

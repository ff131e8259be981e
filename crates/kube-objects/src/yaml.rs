//! YAML that every parser reads as the same object. Kubernetes' own parser follows YAML 1.1, where
//! `on` and `y` are booleans, also as names.

use std::fmt::Write;

use serde_json::{Number, Value};

/// An object as a YAML document, in the layout of `kubectl get -o yaml`.
#[must_use]
pub fn to_yaml(value: &Value) -> String {
    let mut text = String::new();
    match value {
        Value::Object(items) if !items.is_empty() => block(value, 0, &mut text),
        _ => {
            inline(value, 0, &mut text);
            text.push('\n');
        }
    }
    text
}

/// Writes a map or a list that is not empty, from the start of a line on.
fn block(value: &Value, indent: usize, text: &mut String) {
    match value {
        Value::Object(items) => {
            for (index, (name, item)) in items.iter().enumerate() {
                // Do not indent a list item's first name, because it follows the dash on the same
                // line.
                if index > 0 || !text.ends_with("- ") {
                    text.extend(std::iter::repeat_n(' ', indent));
                }
                scalar(name, text);
                text.push(':');
                entry(item, indent, text);
            }
        }
        Value::Array(items) => {
            for (index, item) in items.iter().enumerate() {
                if index > 0 || !text.ends_with("- ") {
                    text.extend(std::iter::repeat_n(' ', indent));
                }
                text.push_str("- ");
                if is_block(item) {
                    block(item, indent + 2, text);
                } else {
                    inline(item, indent + 2, text);
                    text.push('\n');
                }
            }
        }
        _ => {}
    }
}

/// Writes what follows a name and its colon.
fn entry(item: &Value, indent: usize, text: &mut String) {
    if is_block(item) {
        text.push('\n');
        let indent = if item.is_array() { indent } else { indent + 2 };
        block(item, indent, text);
    } else {
        text.push(' ');
        inline(item, indent + 2, text);
        text.push('\n');
    }
}

fn is_block(value: &Value) -> bool {
    match value {
        Value::Object(items) => !items.is_empty(),
        Value::Array(items) => !items.is_empty(),
        _ => false,
    }
}

/// Writes a value without the line break after it.
fn inline(value: &Value, indent: usize, text: &mut String) {
    match value {
        Value::String(value) if is_literal(value) => literal(value, indent, text),
        Value::String(value) => scalar(value, text),
        Value::Number(value) => number(value, text),
        other => _ = write!(text, "{other}"),
    }
}

/// Writes a number in the same notation as Go's JSON encoder. If it has an exponent, adds the
/// decimal point and the exponent's sign, because YAML 1.1 requires both.
fn number(value: &Number, text: &mut String) {
    let json = value.to_string();
    _ = match (json.split_once('e'), value.as_f64()) {
        (Some(_), Some(float)) if (1e-6..1e21).contains(&float.abs()) => write!(text, "{float}"),
        (Some((digits, exponent)), _) => {
            let dot = if digits.contains('.') { "" } else { ".0" };
            let sign = if exponent.starts_with(['+', '-']) { "" } else { "+" };
            write!(text, "{digits}{dot}e{sign}{exponent}")
        }
        (None, _) => write!(text, "{json}"),
    };
}

/// Whether a block of lines can represent the text.
fn is_literal(value: &str) -> bool {
    value.contains('\n')
        && !value.starts_with([' ', '\t', '\n'])
        && !value.ends_with(' ')
        && !value.contains(" \n")
        && value.chars().all(|c| matches!(c, '\n' | '\t') || is_printable(c))
}

fn literal(value: &str, indent: usize, text: &mut String) {
    let body = value.trim_end_matches('\n');
    text.push_str(match value.len() - body.len() {
        0 => "|-",
        1 => "|",
        _ => "|+",
    });
    let lines = value.strip_suffix('\n').unwrap_or(value).split('\n');
    for line in lines {
        text.push('\n');
        if !line.is_empty() {
            text.extend(std::iter::repeat_n(' ', indent));
            text.push_str(line);
        }
    }
}

fn scalar(value: &str, text: &mut String) {
    if is_plain(value) {
        text.push_str(value);
        return;
    }
    text.push('"');
    for c in value.chars() {
        _ = match c {
            '"' | '\\' => write!(text, "\\{c}"),
            '\n' => write!(text, "\\n"),
            '\t' => write!(text, "\\t"),
            c if is_printable(c) => write!(text, "{c}"),
            c if u32::from(c) <= 0xff => write!(text, "\\x{:02x}", u32::from(c)),
            c if u32::from(c) <= 0xffff => write!(text, "\\u{:04x}", u32::from(c)),
            c => write!(text, "\\U{:08x}", u32::from(c)),
        };
    }
    text.push('"');
}

/// Whether the text can be written without quotes. The rules are strict, because extra quotes do no
/// harm.
fn is_plain(value: &str) -> bool {
    const OTHER_VALUES: &[&str] =
        &["y", "n", "yes", "no", "on", "off", "true", "false", "null", "nan", "inf"];
    let is_inner = |c: char| c.is_ascii_alphanumeric() || "-_./:() @+,=".contains(c);
    value.starts_with(|c: char| c.is_ascii_alphabetic() || c == '/')
        && value.chars().all(is_inner)
        && !value.ends_with([' ', ':'])
        && !value.contains(": ")
        && !OTHER_VALUES.iter().any(|other| value.eq_ignore_ascii_case(other))
}

/// The characters that YAML allows without an escape, except line breaks and invisible marks.
fn is_printable(c: char) -> bool {
    let is_invisible = matches!(c, '\u{200e}'..='\u{200f}' | '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}'
        | '\u{feff}' | '\u{fffe}' | '\u{ffff}');
    !c.is_control() && !is_invisible
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn numbers_keep_their_stored_digits() {
        let same = "0.21291890726713458 123456.78901234567 -122.41941550000001 0.000001 100000000000000000000 \
            9223372036854775807 1.5e-7 1.7976931348623157e+308";
        let same = same.split(' ').map(|it| (it, it));
        for (stored, expected) in same.chain([("1e-7", "1.0e-7"), ("1e+21", "1.0e+21")]) {
            let value = format!(r#"{{"apiVersion":"a/v1","kind":"A","size":{stored}}}"#);
            let object = crate::decode(value.as_bytes(), 1).unwrap().json;
            assert_eq!(to_yaml(&object["size"]), format!("{expected}\n"));
        }
    }

    #[test]
    fn objects_have_the_layout_of_kubectl() {
        let object = json!({
            "data": {"app.ini": "[http]\nport = 8080\n", "on": "yes", "port": "8080", "mark": "\u{feff}a\tb", "url": "http://a:80/"},
            "items": [{"args": ["-c", []], "name": "web"}, [1, 2.5], null],
            "none": {}, "last": "a\nb", "blank": "a \nb", "lines": "a\n\n",
        });
        let expected = r#"blank: "a \nb"
data:
  app.ini: |
    [http]
    port = 8080
  mark: "\ufeffa\tb"
  "on": "yes"
  port: "8080"
  url: http://a:80/
items:
- args:
  - "-c"
  - []
  name: web
- - 1
  - 2.5
- null
last: |-
  a
  b
lines: |+
  a

none: {}
"#;
        assert_eq!(to_yaml(&object), expected);
    }
}

//! Finds secrets in a text, also in escaped or encoded form.

use base64::Engine;
use base64::engine::general_purpose::{STANDARD_NO_PAD, URL_SAFE_NO_PAD};

/// Fails the test if the text contains one of the secrets in any form.
pub(super) fn assert_absent(secrets: &[String], text: &[u8]) {
    for secret in secrets {
        for (form, encoded) in forms(secret) {
            let is_in = memchr::memmem::find(text, encoded.as_bytes()).is_some();
            let text = String::from_utf8_lossy(text);
            assert!(!is_in, "{secret} appears {form} in:\n{text}");
        }
    }
}

fn forms(secret: &str) -> Vec<(&'static str, String)> {
    let bytes = secret.as_bytes();
    let each = |form: fn(&u8) -> String| bytes.iter().map(form).collect::<String>();
    let listed: Vec<_> = bytes.iter().map(u8::to_string).collect();
    let mut forms = vec![
        ("unchanged", secret.to_owned()),
        ("escaped", secret.escape_default().to_string()),
        ("in hex", each(|byte| format!("{byte:02x}"))),
        ("in hex", each(|byte| format!("{byte:02X}"))),
        ("percent-encoded", each(|byte| percent(*byte, "%{:02x}"))),
        ("percent-encoded", each(|byte| percent(*byte, "%{:02X}"))),
        ("as numbers", listed.join(", ")),
    ];
    for before in 0..3 {
        for engine in [STANDARD_NO_PAD, URL_SAFE_NO_PAD] {
            let whole = [&vec![0; before], bytes].concat();
            let encoded = engine.encode(&whole);
            // Only the characters that encode nothing but the secret.
            let inner = (before * 8).div_ceil(6)..whole.len() * 8 / 6;
            forms.push(("in base64", encoded[inner].to_owned()));
        }
    }
    forms
}

fn percent(byte: u8, form: &str) -> String {
    match byte {
        b'0'..=b'9' | b'a'..=b'z' | b'A'..=b'Z' | b'-' | b'_' | b'.' | b'~' => {
            char::from(byte).to_string()
        }
        _ if form.contains('X') => format!("%{byte:02X}"),
        _ => format!("%{byte:02x}"),
    }
}

#[test]
fn secrets_are_found_in_every_form() {
    let secret = "s3cret/+ä";
    let encoded = STANDARD_NO_PAD.encode(format!("user:{secret}!"));
    for text in [
        "text: s3cret/+ä",
        "733363726574",
        "s3cret%2F%2B%C3%A4",
        "[115, 51, 99, 114, 101, 116, 47, 43, 195, 164]",
        &encoded,
    ] {
        let text = text.replace("733363726574", "7333637265742f2bc3a4");
        let found =
            std::panic::catch_unwind(|| assert_absent(&[secret.to_owned()], text.as_bytes()));
        assert!(found.is_err(), "{text}");
    }
    assert_absent(&[secret.to_owned()], b"s3cret");
}

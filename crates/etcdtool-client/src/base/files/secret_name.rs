//! Keeps secrets out of messages. Users sometimes give a secret instead of its file's name,
//! especially in variables.

use std::borrow::Cow;
use std::path::Path;

use regex::{Captures, Regex};

use crate::base::pattern::constant_regex;

const HIDDEN: &str = "(hidden: the content of a file instead of its name?)";

/// Substrings that reveal file content: an age key, PEM, PEM in base64, a JSON web token, or
/// several lines.
const CONTENTS: [&str; 5] = ["AGE-SECRET-KEY-", "-----BEGIN ", "LS0tLS1CRUdJT", ".eyJ", "\n"];

/// The file name to show in a message. It is hidden if no such file exists and the name looks like
/// file content.
pub fn shown_name(path: &Path) -> Cow<'_, str> {
    let name = path.to_string_lossy();
    let is_content = CONTENTS.iter().any(|part| name.contains(part));
    if is_content && !path.exists() { HIDDEN.into() } else { name }
}

/// Like [`shown_name`], for a password file. A password can look like anything, so the name is
/// shown only if the file exists or the name looks like a path.
pub fn shown_password_file(path: &Path) -> Cow<'_, str> {
    let name = shown_name(path);
    let is_plain = |c: char| c.is_alphanumeric() || " ._-:/\\".contains(c);
    let is_extension = |it: &str| it.len() <= 4 && it.bytes().all(|it| it.is_ascii_lowercase());
    let has_extension = name.rsplit_once('.').is_some_and(|(_, it)| is_extension(it));
    let is_path = path.has_root() || name.starts_with("./") || name.starts_with("../");
    let is_name = name.chars().all(is_plain) && (is_path || has_extension);
    let is_in_folder = path.parent().is_some_and(|it| it.parent().is_some() && it.is_dir());
    if is_name || is_in_folder || path.exists() { name } else { HIDDEN.into() }
}

/// Hides the passwords and the signatures of the URLs in a message.
pub fn without_url_secrets(message: &str) -> Cow<'_, str> {
    const SECRETS: &str = r#"(?i)(://[^\s/:@]+:)[^\s@,]+(@)|([?&](?:sig|signature|x-\w+-(?:signature|security-token))=)[^\s&'"`\\]+"#;
    if !message.contains("://") {
        return message.into();
    }

    let hide = |found: &Captures<'_>| {
        let part = |number| found.get(number).map_or("", |it| it.as_str());
        match part(0) {
            // Keep this placeholder, which hints use to show the URL's format.
            form @ "://USER:PASSWORD@" => form.to_owned(),
            _ => [part(1), part(3), "(hidden)", part(2)].concat(),
        }
    };
    constant_regex::<Regex>(SECRETS).replace_all(message, hide)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn urls_lose_only_their_secrets() {
        for (message, shown) in [
            ("https://a/b?sp=r&sig=ab%3D&x=1 c", "https://a/b?sp=r&sig=(hidden)&x=1 c"),
            ("'s3://b?X-Amz-Signature=1f'", "'s3://b?X-Amz-Signature=(hidden)'"),
            ("s3://key:a/b@bucket", "s3://key:(hidden)@bucket"),
            ("http://a:1,http://b:2 or @prod", "http://a:1,http://b:2 or @prod"),
        ] {
            assert_eq!(without_url_secrets(message), shown);
        }
    }

    #[test]
    fn only_names_are_shown() {
        for name in ["/run/secrets/etcd", "./password", "password.txt", "src/password", "src"] {
            assert_eq!(shown_password_file(Path::new(name)), name);
        }
        for secret in ["hunter2", "correct horse", "/9j+4A==", "a.B3x9", "eyJh.eyJz.abc"] {
            assert_eq!(shown_password_file(Path::new(secret)), HIDDEN);
        }
        assert_eq!(shown_name(Path::new("key")), "key");
        assert_eq!(shown_name(Path::new("# a\nAGE-SECRET-KEY-1Q")), HIDDEN);
    }
}

//! Finds the error of a start script, which can end before it starts etcd.

use std::sync::LazyLock;

use etcdtool_client::base::files::without_url_secrets;
use etcdtool_client::base::pattern::constant_regex;
use memchr::memchr;
use regex::bytes::Regex;

use super::Tally;

/// An error of a script, of etcdctl or of the shell, up to the end of its line.
static ERROR: LazyLock<Regex> = LazyLock::new(|| {
    constant_regex(r"(?-u)(?:\b(?:ERROR|FATAL)\b|\b[Ee]rror: |(?:\bline|\.sh:|\bsh:) [0-9]+: ).*")
});
/// A secret can follow these words, in any case.
const BEFORE_SECRETS: [&str; 6] = ["passw", "passphrase", "token", "secret", "--user", " -u"];

/// Returns the last error in these lines, truncated where a secret could follow.
pub(super) fn last_error(lines: &[u8]) -> Option<Tally> {
    // Quote nothing from a binary file, because a snapshot that was given by mistake contains
    // values.
    if memchr(0, lines).is_some() {
        return None;
    }
    let found = ERROR.find_iter(lines).last()?;
    let line = String::from_utf8_lossy(found.as_bytes());
    let mut text = without_url_secrets(line.trim_end()).into_owned();
    for word in BEFORE_SECRETS {
        if let Some(start) = text.to_ascii_lowercase().find(word)
            && start + word.len() < text.len()
        {
            text.truncate(start + word.len());
            text.push_str("...");
        }
    }
    let mut error = Tally::default();
    error.add(None, 0.0, &text);
    Some(error)
}

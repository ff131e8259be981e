//! The value of a lock's key, which names its holder.

use etcdtool_client::base::printable;

/// Tells a holder from other data below the lock's name, which can be secret.
const MARK: &[u8] = b"holder: ";

/// The value for `--holder TEXT`, or else for this user and machine. A detached lock outlives the
/// process, so its value has no process ID.
pub(super) fn value(text: Option<&str>, is_detached: bool) -> Vec<u8> {
    if let Some(text) = text.filter(|text| !text.is_empty()) {
        return [MARK, text.as_bytes()].concat();
    }
    let user = whoami::username().unwrap_or_else(|_| "unknown".to_owned());
    let host = whoami::hostname().unwrap_or_else(|_| "unknown".to_owned());
    let pid = if is_detached { String::new() } else { format!(", pid {}", std::process::id()) };
    [MARK, format!("{user}@{host}{pid}").as_bytes()].concat()
}

/// The holder that a value names, as text that is safe for a terminal.
pub(super) fn of(value: &[u8]) -> Option<String> {
    value.strip_prefix(MARK).map(|text| printable(text).into_owned())
}

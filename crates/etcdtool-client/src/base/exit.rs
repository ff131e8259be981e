//! Exit codes, which scripts rely on.

/// Success; for a check: healthy.
pub const OK: u8 = 0;
/// Any failure without a code of its own.
pub const FAILED: u8 = 1;
/// The command line or the settings are wrong; nothing was sent.
pub const USAGE: u8 = 2;
/// No member could be reached, or none responded in time; nothing was changed.
pub const UNREACHABLE: u8 = 3;
/// A key, lease, member, user or role doesn't exist.
pub const NOT_FOUND: u8 = 4;
/// A compare failed, a wait timed out, or a value was not as expected.
pub(crate) const CONDITION_NOT_MET: u8 = 5;
/// A check found a problem.
pub(crate) const UNHEALTHY: u8 = 6;
/// Authentication failed, or a permission is missing.
pub const REFUSED: u8 = 7;
/// A write was sent and no response came; it may have been applied.
pub(crate) const OUTCOME_UNKNOWN: u8 = 8;
/// Ended by SIGINT.
pub const SIGINT: u8 = 130;

/// The exit codes of a monitoring plugin, as Nagios, Icinga and others read them.
pub mod nagios {
    pub const OK: u8 = 0;
    pub const WARNING: u8 = 1;
    pub const CRITICAL: u8 = 2;
    pub const UNKNOWN: u8 = 3;
}

/// The exit codes of etcdctl, which the drop-in uses.
pub mod etcdctl {
    /// Any failure, including wrong flags.
    pub const ERROR: u8 = 1;
    /// The client cannot be created from the settings.
    pub const BAD_CONNECTION: u8 = 2;
    /// Input of `txn` or `watch` that cannot be parsed.
    pub const INVALID_INPUT: u8 = 3;
    /// A known flag with an unsupported value.
    pub const BAD_FEATURE: u8 = 4;
    /// A watch that the server ended.
    pub const INTERRUPTED: u8 = 5;
    /// Wrong arguments.
    pub const BAD_ARGS: u8 = 128;
    /// Ctrl-C at a password prompt.
    pub(crate) const INTERRUPTED_PROMPT: u8 = 255;
    /// What a shell reports for a Go program that wrote to a closed pipe.
    pub(crate) const CLOSED_PIPE: u8 = 141;
}

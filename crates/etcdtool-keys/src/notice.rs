//! Messages of a plan, which the command prints on stderr.

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Notice {
    Status(String),
    /// A warning that `--quiet` hides.
    Warning(String),
    /// A warning that data may be lost or wrong. `--quiet` does not hide it.
    Risk(String),
}

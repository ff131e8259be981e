//! `--prefix` for commands whose argument is always a prefix.

use clap::Args;

/// People type the switch by habit from `get`.
#[derive(Args, Clone, Copy, Debug)]
pub struct ImpliedPrefix {
    /// Has no effect
    #[arg(id = "implied_prefix", long = "prefix", hide = true)]
    _is_given: bool,
}

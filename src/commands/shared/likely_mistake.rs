//! The guard for a command line that is valid, but probably not what was meant.

use etcdtool_client::Result;

use crate::settings::context::Context;
use crate::settings::options::GuardOptions;

/// Prints the warning. On a terminal it also asks for confirmation, unless `yes` is set.
pub fn confirm(warning: &str, prompt: &str, yes: bool, cx: &Context) -> Result<()> {
    let dry_run = false;
    if !cx.must_ask(GuardOptions { yes, dry_run }) {
        cx.reporter().warn(warning);
        return Ok(());
    }
    cx.reporter().warn_always(warning);
    cx.agree(prompt)
}

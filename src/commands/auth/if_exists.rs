//! `--if-exists`: a removal succeeds if the user, the role or the grant is already gone.

use etcdtool_client::base::Outcome;
use etcdtool_client::{Error, Result};

use crate::output::{DoneOutput, Printer};
use crate::settings::context::Context;

/// Rejects an empty name, which would count as already removed. `kind` is "user" or "role".
pub(super) fn require_name(kind: &str, name: &str) -> Result<()> {
    if name.is_empty() {
        let message = format!("the {kind} name is empty; a shell variable may be unset");
        return Err(Error::usage(message));
    }
    Ok(())
}

/// Prints that there was nothing to remove. `sentence` begins in lower case.
pub(super) async fn report_gone(
    sentence: String,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    // etcd's error has no header, so take one from a request that needs the same permission.
    let mut auth = cx.connection().with_command_timeout().auth().await?;
    let header = auth.role_list().await?.0.header;

    let mut message = sentence.clone();
    if let Some(first) = message.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    printer.print(&DoneOutput::new(header, message).on_terminal(sentence))?;
    Ok(Outcome::DONE)
}

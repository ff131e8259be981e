//! `revert --changes`: undoes the writes of the given revisions, and keeps all others.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Unit, counted, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::past::restoration::Restoration;
use etcdtool_keys::past::revert::history_hint;
use etcdtool_keys::undo::{find_saved_undo, find_undo};
use etcdtool_keys::{Revisions, WriteChecksum};

use super::restore::{RestoreOptions, restore};
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    options: &RestoreOptions,
    revisions: &Revisions,
    checksum: Option<WriteChecksum>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let cluster = cx.endless_connection();
    let range = options.range();
    let undo = match options.when.time.backups() {
        Some(backups) => {
            Box::pin(find_saved_undo(&backups, &range, revisions, checksum, &cx.access())).await?
        }
        None => {
            let progress = cx.reporter().progress("searching", None, Unit::Items);
            find_undo(&cluster, &range, revisions, checksum, &progress).await?
        }
    };

    if !undo.has_writes {
        let message = "none of the selected keys was written in these revisions";
        return Err(Error::new(Kind::NotFound, message)
            .hint(message!("check the key and --prefix; {}", history_hint())));
    }
    if undo.expired > 0 {
        let keys = counted(undo.expired, "key", "keys");
        cx.reporter().warn(&format!(
            "{keys} had a lease that has ended: expired keys are not restored, and do not exist after the revert"
        ));
    }

    let restoration = Restoration {
        differences: undo.differences,
        conflicts: undo.conflicts,
        ..Restoration::default()
    };
    restore(options, restoration, None, cx, printer).await
}

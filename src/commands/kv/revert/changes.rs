//! `revert --changes`: undoes the writes of the given revisions, and keeps all others.

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Suggestion, Unit, counted, message};
use etcdtool_client::{Error, Result};
use etcdtool_keys::past::Access;
use etcdtool_keys::past::restoration::{EndedLeases, LeftOut, Restoration};
use etcdtool_keys::past::revert::history_hint;
use etcdtool_keys::undo::history::{find_saved_undo, find_undo};
use etcdtool_keys::{Revisions, WriteChecksum};

use super::restore::{RestoreOptions, restore};
use crate::output::Printer;
use crate::settings::context::Context;

pub(super) async fn run(
    options: &RestoreOptions,
    revisions: &Revisions,
    checksum: Option<WriteChecksum>,
    access: &Access<'_>,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if options.ended_leases.is_some_and(|choice| choice != EndedLeases::Skip) {
        return Err(Error::usage("--changes supports only --ended-leases skip"));
    }
    let cluster = cx.endless_connection();
    let range = options.range();
    let undo = match options.when.time.backups() {
        Some(backups) => {
            Box::pin(find_saved_undo(&backups, &range, revisions, checksum, access)).await?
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

    let mut restoration = Restoration {
        writes: undo.writes,
        conflicts: undo.conflicts,
        left_out: LeftOut { alive: 0, ended: undo.expired },
        ..Restoration::default()
    };
    // Replace the hint, because --changes cannot restore such keys.
    restoration.incomplete = restoration.lease_error(options.ended_leases, true).map(|error| {
        error.hint(message!(
            "add --ended-leases skip to accept this; `{}` with --rev {} --ended-leases permanent restores missing keys, which then never expire",
            Suggestion::on_cluster("undelete"),
            (revisions.first() - 1).to_string()
        ))
    });
    restore(options, restoration, None, cx, printer).await
}

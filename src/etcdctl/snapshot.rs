//! `snapshot save`: needs a single endpoint, and replaces a symlink instead of its target.

use std::time::Instant;

use etcdtool_backups::save;
use etcdtool_client::base::exit;
use etcdtool_client::base::files::Draft;
use etcdtool_client::base::process::Signals;
use etcdtool_client::{Deadline, Endpoint};

use super::{Failure, Result};
use crate::commands::maintenance::snapshot::save::SaveArgs;
use crate::commands::maintenance::snapshot::save::output::SnapshotSaveOutput;
use crate::output::Printer;
use crate::settings::context::Context;

pub async fn save(args: &SaveArgs, cx: &Context, printer: &mut Printer) -> Result {
    let mut signals = Signals::for_command()?;
    let save = async {
        let saved = printer.run(fetch(args, cx)).await;
        saved.map_err(|failure| failure.with_code(exit::etcdctl::INTERRUPTED))
    };
    // On a signal, `fetch` is dropped and removes the unfinished file.
    signals.until_signal(save).await
}

async fn fetch(args: &SaveArgs, cx: &Context) -> Result<SnapshotSaveOutput> {
    let draft = Draft::instead_of(args.file.as_written())?;
    let start = Instant::now();
    let endpoint = only_endpoint(cx)?;
    let timeout = cx.settings().connection.explicit_timeout();
    let deadline = timeout.map_or(Deadline::never(), Deadline::in_real_time);
    let connection = cx.connector().endless_connection_to(endpoint);
    let fetched = deadline
        .limit(save::save(&connection, cx.reporter(), &draft))
        .await
        .ok_or_else(|| Failure::new("context deadline exceeded"))??;
    draft.finish()?;
    let took = start.elapsed();
    Ok(SnapshotSaveOutput::new(args.file.as_written(), None, fetched, took))
}

fn only_endpoint(cx: &Context) -> Result<Endpoint> {
    let endpoints = &cx.settings().connection.endpoints;
    if let [endpoint] = endpoints.as_slice() {
        return Ok(endpoint.clone());
    }
    let names = endpoints.iter().map(Endpoint::as_str).collect::<Vec<_>>().join(" ");
    Err(Failure::usage(format!(
        "snapshot must be requested to one selected node, not multiple [{names}]"
    )))
}

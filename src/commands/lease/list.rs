//! `lease list`: lists the leases with their remaining time.

use std::pin::pin;

use clap::Args;
use futures_util::{StreamExt, stream};

use super::output::{Lease, LeaseListOutput};
use crate::base::error::Result;
use crate::base::{Outcome, Unit, exit};
use crate::client::{self, Connection};
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool lease list
  etcdtool lease list -o jsonl | jq -r 'select(.keys == 0) | .id'";

/// Number of concurrent requests.
const CONCURRENT: usize = 64;

/// List the leases with their remaining time and number of keys
///
/// On a terminal, the table names the first keys of each lease.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ListArgs {}

pub async fn run(_: &ListArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let is_terminal = printer.is_terminal();
    let mut show = printer.list::<LeaseListOutput>()?;
    let only_ids = show.is_etcdctls();
    let connection = cx.endless_connection();
    let listed = client::list_leases(&connection.with_command_timeout()).await;
    let mut response = listed.map_err(|error| error.etcdctl_code(exit::etcdctl::BAD_CONNECTION))?;
    if !only_ids {
        response.leases.sort_by_key(|lease| lease.id);
    }
    let mut leases = LeaseListOutput::from(response);
    leases.has_key_names = is_terminal;
    show.begin(&leases)?;
    if !only_ids {
        let ids = leases.response.leases.iter().map(|lease| lease.id);
        let progress = cx
            .reporter()
            .progress("reading", Some(ids.len() as u64), Unit::Items);
        let requests = ids.map(|id| get(&connection, id));
        let mut answers = pin!(stream::iter(requests).buffered(CONCURRENT));
        while let Some(answer) = answers.next().await {
            progress.advance(1);
            if let Some(lease) = answer? {
                show.item(&leases, &lease)?;
            }
        }
    }
    show.end(&leases)?;
    Ok(Outcome::DONE)
}

/// Returns none for a lease that has expired meanwhile.
async fn get(connection: &Connection, id: i64) -> Result<Option<Lease>> {
    // Each request has a timeout of its own: all together may take longer.
    let left = client::time_to_live(&connection.with_command_timeout(), id, true).await?;
    Ok((left.ttl >= 0).then(|| Lease::from(&left)))
}

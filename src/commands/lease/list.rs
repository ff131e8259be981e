//! `lease list`: lists the leases with their remaining time.

use std::pin::pin;
use std::time::Duration;

use clap::Args;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::{Outcome, Unit, counted, exit};
use etcdtool_client::kv;
use etcdtool_client::lease;
use etcdtool_client::{Connection, Deadline, Result};
use futures_util::{StreamExt, stream};

use super::output::{Lease, LeaseListOutput};
use crate::output::Printer;
use crate::settings::context::Context;

/// How long a member may take to catch up with the cluster.
const CATCH_UP: Duration = Duration::from_secs(2);

const EXAMPLES: &str = "\
Examples:
  etcdtool lease list
  etcdtool lease list -w simple    # only the IDs, with one request
  etcdtool lease list --empty
  etcdtool lease list --empty | etcdtool lease revoke -";

/// Number of concurrent requests.
const CONCURRENT: usize = 128;

/// List the leases with their remaining time and number of keys
///
/// On a terminal, the table shows the first keys of each lease.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct ListArgs {
    /// List only leases without keys
    #[arg(long)]
    empty: bool,
}

pub async fn run(args: &ListArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let is_for_person = printer.audience().is_person();
    let is_wide = printer.is_wide();
    let mut show = printer.list::<LeaseListOutput>()?;
    let only_ids = show.is_etcdctls();

    let connection = cx.endless_connection();
    // Catch up before the list is requested, because a lagging member would answer a concurrent
    // request without the newest leases.
    let is_current = only_ids || catch_up(&connection).await?;
    let listed = lease::list_leases(&connection.with_command_timeout()).await;
    let mut response = listed.map_err(|error| error.etcdctl_code(exit::etcdctl::BAD_CONNECTION))?;
    if !only_ids {
        response.leases.sort_by_key(|lease| lease.id);
    }

    let is_wanted = |lease: &Lease| !args.empty || lease.keys == Some(0);
    if only_ids && args.empty {
        let all = std::mem::take(&mut response.leases);
        let connection = &connection;
        let requests = all.into_iter().map(async |it| (get(connection, it.id).await, it));
        let mut answers = pin!(stream::iter(requests).buffered(CONCURRENT));
        while let Some((answer, listed)) = answers.next().await {
            if answer?.as_ref().is_some_and(is_wanted) {
                response.leases.push(listed);
            }
        }
    }

    let mut leases = LeaseListOutput::from(response);
    leases.has_key_names = is_for_person;
    show.begin(&leases)?;
    let mut denied: usize = 0;
    if !only_ids {
        let ids = leases.response.leases.iter().map(|lease| lease.id);
        let progress = cx.reporter().progress("reading", Some(ids.len() as u64), Unit::Items);
        let requests = ids.map(|id| get(&connection, id));
        let mut answers = pin!(stream::iter(requests).buffered(CONCURRENT));
        while let Some(answer) = answers.next().await {
            progress.advance(1);
            if let Some(mut lease) = answer?.filter(is_wanted) {
                if !is_wide {
                    lease.shorten();
                }
                if lease.keys.is_none() {
                    denied += 1;
                }
                show.item(&leases, &lease)?;
            }
        }
    }
    show.end(&leases)?;

    if !is_current {
        let warning = "the list may be outdated: the member is lagging behind or has no quorum";
        cx.reporter().warn(warning);
    }
    if denied > 0 {
        let denied = counted(denied, "lease", "leases");
        let warning = format!(
            "the user is not allowed to read all keys of {denied}, so those keys are not counted"
        );
        cx.reporter().warn(&warning);
    }
    Ok(Outcome::DONE)
}

/// Lets the member catch up with the cluster, and returns whether it has. The list itself needs no
/// quorum.
async fn catch_up(connection: &Connection) -> Result<bool> {
    let connection = connection.with_command_timeout();
    connection.connect().await?;
    let read = Box::pin(kv::read_from_majority(&connection));
    Ok(match Deadline::after(connection.side_timeout(CATCH_UP)).limit(read).await {
        Some(Ok(_)) => true,
        // A permission error counts as success, because etcd checks permissions only after a
        // majority has confirmed the read.
        Some(Err(error)) => error.kind() != Kind::Unreachable,
        None => false,
    })
}

/// Reads a lease's TTL and keys. Returns `None` if the lease has expired meanwhile.
pub(super) async fn get(connection: &Connection, id: i64) -> Result<Option<Lease>> {
    // Give each request its own timeout, because all of them together may take longer than one.
    let read = async |keys| lease::time_to_live(&connection.with_command_timeout(), id, keys).await;
    let (left, has_keys) = match read(true).await {
        // Retry without the keys, because only listing them needs a permission.
        Err(error) if error.is(ServerError::PermissionDenied) => (read(false).await?, false),
        left => (left?, true),
    };
    Ok((left.ttl >= 0).then(|| Lease::new(&left, has_keys)))
}

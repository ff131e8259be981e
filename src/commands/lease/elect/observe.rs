//! `elect` without campaigning: shows the leader, or changes its proposal.

use std::pin::pin;
use std::time::Duration;

use etcd_client::LeaderKey;
use etcd_client::proto::{PbLeaderResponse, PbPutResponse, PbRangeResponse};
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, env, printable};
use etcdtool_client::concurrency::{self, Observer};
use etcdtool_client::lease::lease_id;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Connection, Error, Result};

use crate::commands::kv::get::output::GetOutput;
use crate::commands::kv::put::output::PutOutput;
use crate::output::{Printer, Show, reader_gone};
use crate::settings::context::Context;

pub(super) async fn leader(name: &[u8], cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<GetOutput>()?;
    let connection = cx.connection();
    connection.require_one_cluster().await?;
    let leader = concurrency::leader(&connection, name).await?;
    printer.print(&got(leader))?;
    Ok(Outcome::DONE)
}

/// Shows the leader and each new one, until a signal.
pub(super) async fn listen(name: &[u8], cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let mut show = printer.stream::<GetOutput>()?;
    let connection = cx.endless_connection();
    connection.require_one_cluster().await?;
    let mut signals = Signals::for_command()?;
    let gone = pin!(reader_gone());
    let give_up_after = cx.settings().connection.explicit_timeout();
    let leaders = async { Err(show_leaders(name, connection, give_up_after, cx, &mut show).await) };
    let outcome = tokio::select! {
        ended = signals.until_signal(leaders) => ended,
        () = gone => return Err(Error::already_reported(Kind::ClosedPipe)),
    };
    show.end()?;
    outcome
}

/// Shows each new leader until an error. Once connected, it waits for a cluster that is down, at
/// most for `give_up_after`.
pub(crate) async fn show_leaders(
    name: &[u8],
    connection: Connection,
    give_up_after: Option<Duration>,
    cx: &Context,
    show: &mut Show<'_, GetOutput>,
) -> Error {
    let policy = RetryPolicy::Native { give_up_after };
    let mut observer = Observer::new(cx.connector(), connection, name, policy);

    loop {
        let leader = observer.next_leader().await;
        if let Err(error) = leader.and_then(|leader| show.next(&got(leader))) {
            return error.etcdctl_message("elect: observer lost");
        }
    }
}

/// Changes the proposal of the leader, from within its command.
pub(super) async fn proclaim(
    name: &[u8],
    proposal: &[u8],
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<PutOutput>()?;
    let leader = leader_key(name, cx).ok_or_else(|| {
        Error::usage("--proclaim only works in a command run by 'elect --exec'")
            .hint("ETCD_LOCK_KEY and ETCD_LOCK_REV are not set, or belong to another election")
    })?;
    let connection = cx.connection();
    connection.require_one_cluster().await?;
    let header = concurrency::proclaim(&connection, leader, proposal).await.map_err(|error| {
        if !error.is(ServerError::NotElected) {
            return error;
        }
        error.with_headline(format!(
            "this command no longer leads the election '{}'",
            printable(name)
        ))
    })?;
    printer.print(&PutOutput::from(PbPutResponse { header, prev_kv: None }))?;
    Ok(Outcome::DONE)
}

/// The leader key, from the variables that `elect --exec` sets.
fn leader_key(name: &[u8], cx: &Context) -> Option<LeaderKey> {
    let variable = |name| cx.environment().of_enclosing_lock(name);
    let key = variable(env::LOCK_KEY)?;
    let revision = variable(env::LOCK_REV)?;
    let lease = key.as_bytes().strip_prefix(name)?.strip_prefix(b"/")?;
    let lease = std::str::from_utf8(lease).ok()?;
    let leader = LeaderKey::new().with_name(name).with_key(key);
    Some(leader.with_rev(revision.parse().ok()?).with_lease(lease_id(lease).ok()?))
}

fn got(leader: PbLeaderResponse) -> GetOutput {
    GetOutput::from(PbRangeResponse {
        header: leader.header,
        kvs: leader.kv.into_iter().collect(),
        ..PbRangeResponse::default()
    })
}

//! `move-leader`: requires an ID, and the leader among `--endpoints`, which it queries in turn.

use etcdtool_client::Endpoint;
use etcdtool_client::maintenance;

use super::{Failure, Result};
use crate::commands::cluster::move_leader::{Leader, MoveLeaderArgs, MoveLeaderOutput};
use crate::commands::cluster::shared::handover::move_leader;
use crate::output::{Id, Printer};
use crate::settings::context::Context;
use crate::settings::options::member_id;

pub async fn run(args: &MoveLeaderArgs, cx: &Context, printer: &mut Printer) -> Result {
    let target = args
        .target
        .as_deref()
        .ok_or_else(|| Failure::usage("move-leader command needs 1 argument"))?;
    let target = member_id(target).map_err(Failure::usage)?;
    printer.run(move_to(target, cx)).await
}

async fn move_to(target: u64, cx: &Context) -> Result<MoveLeaderOutput> {
    let endpoints = &cx.settings().connection.endpoints;
    for endpoint in endpoints {
        let connection =
            cx.connector().connection_to([endpoint.clone()], cx.connector().deadline());
        let status = maintenance::status(&connection).await?;
        let member = status.header.map_or(0, |header| header.member_id);
        if member == status.leader {
            let response = move_leader(&connection, target).await?;
            let from = unnamed(member);
            let to = unnamed(target);
            return Ok(MoveLeaderOutput::new(from, to, Some(response)));
        }
    }
    let given = endpoints.iter().map(Endpoint::as_str).collect::<Vec<_>>().join(" ");
    Err(Failure::usage(format!("no leader endpoint given at [{given}]")))
}

fn unnamed(id: u64) -> Leader {
    Leader { id: Id(id), name: String::new() }
}

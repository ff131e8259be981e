//! `apply`: makes a prefix match its sources, without overwriting a value that it has not seen.
//!
//! [`Desired`] merges the [`Source`]s. [`read_plan`] compares that state with the cluster, and
//! [`Plan::send`] writes the difference.

mod desired;
mod document;
mod file_value;
mod forgotten_layout;
mod merge;
mod plan;
mod scope;
mod send;
#[cfg(test)]
mod simulation;
mod source;
mod stretches;
mod value;

use std::time::Duration;

use etcdtool_client::kv::GetRequest;
use etcdtool_client::{Connection, Result};

pub use self::desired::{Desired, EmptyMaps, Inputs};
pub use self::file_value::{value_of_file, without_final_line_break};
use self::plan::Planner;
pub use self::plan::{Counts, Plan};
pub use self::scope::Scope;
pub use self::send::ConfirmedWrites;
pub use self::source::Source;
use crate::SortedKeys;

/// Plans the changes as of `revision`, or of the current one if that is 0. The connection must have
/// no deadline; `timeout` applies to each response.
pub async fn read_plan(
    desired: &Desired<'_>,
    mut revision: i64,
    connection: &Connection,
    timeout: Duration,
) -> Result<Plan> {
    let mut planner = Planner::new(desired);
    for range in desired.scope.ranges() {
        let request = GetRequest { revision, ..GetRequest::of(range) };
        let convert = Box::new(|pair: etcdtool_client::kv::Pair<'_>| Some(pair.into()));
        let mut keys = SortedKeys::start(connection.clone(), request, timeout, convert).await?;
        revision = keys.revision();
        while keys.peek().await?.is_some()
            && let Some(current) = keys.take()
        {
            planner.add(current);
        }
    }
    Ok(planner.finish(revision))
}

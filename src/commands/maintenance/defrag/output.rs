//! The output of `defrag` for each member.

use std::io::{self, Write};
use std::time::Duration;

use etcd_client::proto::PbStatusResponse;
use etcdtool_client::base::golang::humanize;
use etcdtool_client::{Endpoint, Error};
use etcdtool_cluster::defragmentation::DefragTarget;
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::shared::names;
use crate::output::{
    Cell, Id, Output, Table, Text, etcdctl, go_duration, readable_duration, seconds, table,
};
use crate::settings::options::WriteOut;

/// The state of a member's defragmentation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum State {
    /// Not started, because of `--dry-run`.
    Planned,
    /// Completed.
    Done,
    /// Failed.
    Failed,
}

/// The result for one member. `defrag` writes a list of these, in the order of the
/// defragmentations.
#[derive(Debug, Serialize, JsonSchema)]
pub struct DefragOutput {
    /// Endpoint of the member.
    endpoint: String,
    /// Member ID in hex; null if the status was not requested.
    member_id: Option<Id>,
    /// Member name; null if it is not known.
    name: Option<String>,
    /// Whether the member was the leader before; null if the status was not requested.
    is_leader: Option<bool>,
    /// Whether the state is not `failed`.
    ok: bool,
    /// State of the defragmentation.
    state: State,
    /// Size of the database file before, in bytes.
    db_size_before: Option<i64>,
    /// Size of the part in use before, in bytes.
    db_size_in_use_before: Option<i64>,
    /// Size of the database file after, in bytes; null if the defragmentation is not completed.
    db_size_after: Option<i64>,
    /// Duration in seconds.
    #[serde(rename = "took_seconds", serialize_with = "seconds")]
    #[schemars(with = "f64")]
    took: Duration,
    /// Why it failed.
    error: Option<String>,
    #[serde(skip)]
    endpoint_cell: Cell,
}

impl DefragOutput {
    pub fn planned(target: DefragTarget) -> Self {
        Self {
            member_id: Some(Id(target.id())),
            is_leader: Some(target.leads()),
            state: State::Planned,
            db_size_before: Some(target.status.db_size),
            db_size_in_use_before: Some(target.status.db_size_in_use),
            name: target.name,
            ..Self::unseen(&target.endpoint, Duration::ZERO)
        }
    }

    /// The result of a defragmentation, with the status after it.
    pub fn done(
        target: DefragTarget,
        done: Result<PbStatusResponse, Error>,
        took: Duration,
    ) -> Self {
        Self {
            ok: done.is_ok(),
            state: if done.is_ok() { State::Done } else { State::Failed },
            db_size_after: done.as_ref().ok().map(|after| after.db_size),
            error: done.err().as_ref().map(Error::reason),
            took,
            ..Self::planned(target)
        }
    }

    /// A completed defragmentation for which the member's status was not requested.
    pub fn unseen(endpoint: &Endpoint, took: Duration) -> Self {
        Self {
            endpoint: endpoint.to_string(),
            member_id: None,
            name: None,
            is_leader: None,
            ok: true,
            state: State::Done,
            db_size_before: None,
            db_size_in_use_before: None,
            db_size_after: None,
            took,
            error: None,
            endpoint_cell: Cell::endpoint(endpoint),
        }
    }

    fn outcome(&self) -> String {
        let size = |size: Option<i64>| size.map_or_else(|| "?".to_owned(), humanize::bytes);
        let before = size(self.db_size_before);
        match self.state {
            State::Planned => format!("{before}, {} in use", size(self.db_size_in_use_before)),
            State::Done => format!("{before} -> {}", size(self.db_size_after)),
            State::Failed => format!("failed: {}", self.error.as_deref().unwrap_or_default()),
        }
    }
}

impl Output for DefragOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::ALL;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if out.audience().is_person() && self.state == State::Done {
            let name = self.name.as_deref().unwrap_or(&self.endpoint);
            let sizes = self.outcome();
            let took = readable_duration(self.took);
            return writeln!(out, "{name}: defragmented in {took}, {sizes}");
        }
        let name = self.name.as_deref().unwrap_or_default();
        write!(out, "{}, {name}, {}", self.endpoint, self.outcome())?;
        match self.state {
            State::Planned => writeln!(out),
            _ => writeln!(out, ", took {}", readable_duration(self.took)),
        }
    }

    fn table(&self) -> Table {
        table!(
            "ENDPOINT" => self.endpoint_cell.clone(),
            "NAME" => self.name.as_deref().unwrap_or_default(),
            "SIZE" => match self.state {
                State::Failed => Cell::failed("failed", self.outcome()),
                _ => Cell::from(self.outcome()),
            },
            "TOOK" => match self.state {
                State::Planned => String::new(),
                _ => readable_duration(self.took),
            },
        )
        .of_members()
        .expendable(names::expendable(&["ENDPOINT"], [self.name.as_deref()]))
    }

    fn write_out(&self, _: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let endpoint = &self.endpoint;
        let took = go_duration(self.took);
        match self.state {
            State::Planned => writeln!(out, "Would defragment etcd member[{endpoint}]"),
            State::Done => {
                writeln!(out, "Finished defragmenting etcd member[{endpoint}]. took {took}")
            }
            // etcdctl reports failures on stderr.
            State::Failed => Ok(()),
        }
    }
}

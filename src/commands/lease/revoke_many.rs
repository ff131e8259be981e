//! `lease revoke` with several IDs.

use std::cell::Cell;
use std::collections::HashSet;
use std::future::ready;
use std::io::{self, Write};

use etcd_client::proto::PbLeaseRevokeResponse;
use etcdtool_client::base::error::{Kind, ServerError};
use etcdtool_client::base::files::{LARGE, SavedFile};
use etcdtool_client::base::{Outcome, Unit, counted};
use etcdtool_client::lease;
use etcdtool_client::lease::lease_id;
use etcdtool_client::{Connection, Error, Result};
use futures_util::{StreamExt, stream};
use schemars::JsonSchema;
use serde::Serialize;

use super::list;
use crate::commands::shared::lost_response;
use crate::output::{Auto, LeaseId, Lines, Output, Printer, Table, Text, table};
use crate::settings::context::Context;
use crate::settings::options::{GuardOptions, LeaseArgument};

/// Number of concurrent requests. It is low because etcd applies revocations one by one and may
/// sync after each, which delays other clients and widens the gap between checking a lease and
/// revoking it.
const CONCURRENT: usize = 4;

pub(super) async fn run(
    arguments: &[LeaseArgument],
    with_keys: bool,
    guard: GuardOptions,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<LeaseRevokeManyOutput>()?;
    let ids = ids(arguments, cx)?;
    let connection = cx.endless_connection();

    if !guard.dry_run && !ids.is_empty() {
        if with_keys && cx.must_ask(guard) {
            let leases = counted(ids.len(), "lease", "leases");
            cx.agree(&format!("Revoke {leases} and delete the attached keys?"))?;
        }
        // Confirm now, because a prompt must not come between checking a lease and revoking it.
        connection.confirm("revoking the leases").await?;
    }

    let progress = cx.reporter().progress("revoking", Some(ids.len() as u64), Unit::Items);
    let has_failed = Cell::new(false);
    let revoke = async |id: i64| {
        let result = check_and_revoke(id, with_keys, guard.dry_run, &connection, cx).await;
        // Continue after a missing permission, which affects only one lease. Stop after other
        // errors, because they would repeat.
        if result.as_ref().is_err_and(|error| !error.is(ServerError::PermissionDenied)) {
            has_failed.set(true);
        }
        progress.advance(1);
        (id, result)
    };

    // Print only at the end, because a slow reader would delay a revocation after its check.
    let results: Vec<_> = stream::iter(ids.iter().copied())
        .take_while(|_| ready(!has_failed.get()))
        .map(revoke)
        .buffered(CONCURRENT)
        .collect()
        .await;
    drop(progress);

    let mut leases = Vec::new();
    let mut failure = None::<Error>;
    for (id, result) in results {
        let (result, keys) = match result {
            Ok(revoked) => revoked,
            Err(error) if error.kind() == Kind::OutcomeUnknown => {
                failure = Some(error);
                (Revocation::Unknown, None)
            }
            Err(error) => {
                failure.get_or_insert(error);
                (Revocation::Failed, None)
            }
        };
        leases.push(RevokedLease { id: LeaseId(id), result, keys });
    }
    let untried = ids.iter().skip(leases.len()).map(|id| RevokedLease {
        id: LeaseId(*id),
        result: Revocation::NotTried,
        keys: None,
    });
    leases.extend(untried);

    let kept = leases.iter().filter(|it| it.result == Revocation::Kept).count();
    let has_revoked = leases.iter().any(|it| it.result == Revocation::Revoked);
    printer.print(&LeaseRevokeManyOutput { leases })?;
    if let Some(error) = failure {
        // Use the general failure code once a lease was revoked, because the "unreachable" exit
        // code promises that nothing changed.
        let kind = match error.kind() {
            Kind::Unreachable if has_revoked => Kind::Failed,
            kind => kind,
        };
        let message = format!("not all leases were revoked: {}", error.message());
        let hint = error.hint_message().cloned().unwrap_or_else(|| "run the command again".into());
        return Err(Error::new(kind, message).because(&error).hint(hint));
    }
    if kept > 0 {
        let message = counted(
            kept,
            "lease was not revoked because it has keys",
            "leases were not revoked because they have keys",
        );
        return Err(Error::blocked(message).hint("use --with-keys to delete the keys too"));
    }
    Ok(Outcome::DONE)
}

/// The IDs in their order, each once.
fn ids(arguments: &[LeaseArgument], cx: &Context) -> Result<Vec<i64>> {
    let mut ids = Vec::new();
    for argument in arguments {
        match argument {
            LeaseArgument::Id(id) => ids.push(*id),
            LeaseArgument::Stdin => {
                cx.announce_stdin("the lease IDs");
                let text = SavedFile::new("standard input", cx.read_stdin(LARGE)?).text()?;
                for (line, number) in text.lines().zip(1_u64..) {
                    let invalid =
                        |why| Error::usage(format!("line {number} of standard input: {why}"));
                    ids.extend(id_in(line).transpose().map_err(invalid)?);
                }
            }
        }
    }
    let mut seen = HashSet::new();
    ids.retain(|id| seen.insert(*id));
    Ok(ids)
}

/// Parses a line that is either a bare ID or a line of `lease list`. Returns `None` for a blank
/// line or the heading.
fn id_in(line: &str) -> Option<std::result::Result<i64, String>> {
    let words: Vec<_> = line.split_whitespace().take(4).collect();
    match words.as_slice() {
        [] | ["found", _, "leases"] => None,
        [id] | ["lease", id, "granted", ..] => Some(lease_id(id)),
        _ => Some(Err("expected one lease ID in hex".to_owned())),
    }
}

/// Revokes a lease if allowed, and returns the result with its key count. etcd has no conditional
/// revocation, so the keys are checked immediately before.
async fn check_and_revoke(
    id: i64,
    with_keys: bool,
    is_dry_run: bool,
    connection: &Connection,
    cx: &Context,
) -> Result<(Revocation, Option<usize>)> {
    let Some(lease) = list::get(connection, id).await? else {
        return Ok((Revocation::NotFound, None));
    };
    let result = if lease.keys != Some(0) && !with_keys {
        Revocation::Kept
    } else if is_dry_run {
        Revocation::WouldRevoke
    } else {
        match revoke_lease(id, &connection.with_command_timeout(), cx).await {
            Ok(_) => Revocation::Revoked,
            Err(error) if error.kind() == Kind::NotFound => Revocation::NotFound,
            Err(error) => return Err(error),
        }
    };
    Ok((result, lease.keys))
}

/// Revokes a lease. After a lost response, it succeeds if the lease is gone.
pub(super) async fn revoke_lease(
    id: i64,
    connection: &Connection,
    cx: &Context,
) -> Result<PbLeaseRevokeResponse> {
    let revoked = lease::revoke_lease(connection, id).await;
    let find_applied = async |reading: &Connection| {
        let lease = lease::time_to_live(reading, id, false).await?;
        Ok((lease.ttl < 0).then_some(PbLeaseRevokeResponse { header: lease.header }))
    };
    lost_response::recover(cx, connection, revoked, find_applied).await
}

/// The output of `lease revoke` with several IDs or `-`. With jsonl each lease is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LeaseRevokeManyOutput {
    /// The leases, in the given order.
    leases: Vec<RevokedLease>,
}

/// A lease that was to be revoked.
#[derive(Debug, Serialize, JsonSchema)]
struct RevokedLease {
    /// Lease ID in hex.
    id: LeaseId,
    /// The result for this lease.
    result: Revocation,
    /// Number of attached keys before the revocation; null if it is not known.
    keys: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
enum Revocation {
    /// The lease was revoked.
    Revoked,
    /// The lease would be revoked without `--dry-run`.
    WouldRevoke,
    /// The lease has keys, and `--with-keys` is not given.
    Kept,
    /// The lease has expired, or never existed.
    NotFound,
    /// A request failed; the lease was not revoked.
    Failed,
    /// The response was lost; the lease may be revoked.
    Unknown,
    /// The command stopped earlier, after a failure.
    NotTried,
}

impl Revocation {
    fn text(self) -> &'static str {
        match self {
            Self::Revoked => "revoked",
            Self::WouldRevoke => "would be revoked",
            Self::Kept => "kept: it has keys",
            Self::NotFound => "not found",
            Self::Failed => "failed",
            Self::Unknown => "may be revoked",
            Self::NotTried => "not tried",
        }
    }
}

impl Output for LeaseRevokeManyOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.leases
            .iter()
            .try_for_each(|lease| writeln!(out, "lease {} {}", lease.id, lease.result.text()))
    }

    fn table(&self) -> Table {
        table!(&self.leases, |lease| {
            "LEASE" => lease.id,
            "RESULT" => lease.result.text(),
            "KEYS" => lease.keys.map(|keys| keys.to_string()).unwrap_or_default(),
        })
        .if_empty("no leases")
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(&self.leases)
    }
}

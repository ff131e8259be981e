//! `endpoint hashkv`: hashes of the members' keys.

pub mod output;

use std::sync::Arc;

use clap::Args;
use etcd_client::proto::PbHashKvResponse;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::golang::integer;
use etcdtool_client::maintenance;
use etcdtool_client::{Connection, Endpoint, Error, MemberId, Result};
use etcdtool_cluster::comparison::{self, HashVerdict, Hashes};
use etcdtool_cluster::{Presence, Survey, client_urls};
use etcdtool_keys::KeySource;
use etcdtool_keys::diff::{DiffOptions, DiffSource, KeyDiff};

use self::output::{BackendHashOutput, DifferentKeys, HashkvCompareOutput, HashkvOutput};
use super::EndpointArgs;
use crate::commands::maintenance::endpoint;
use crate::commands::maintenance::shared::members;
use crate::output::Printer;
use crate::settings::context::Context;

const EXAMPLES: &str = "\
Examples:
  etcdtool endpoint hashkv --cluster
  etcdtool endpoint hashkv --compare   # exit code 6 if they differ
  etcdtool endpoint hashkv --backend --endpoints 127.0.0.1:2379

Hashes can be compared only at the same revision and compaction; --compare takes care of that. It
queries --endpoints or, if that is a single one, all members of the cluster. If two members differ,
it prints the first differing keys, and `etcdtool diff` shows them all. Members with different etcd
versions may hash the same keys differently.

--backend hashes the whole backend of a member: keys, leases, users, roles, alarms and members.
Use it to check that a member has not changed, for example after moving its data. Members of a busy
cluster differ, because each has applied a different number of writes.";

/// The number of differing keys that --compare names.
const MAX_NAMED: usize = 5;

/// Show the hash of each member's keys and history, and compare them
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct HashkvArgs {
    /// Hash up to this revision; 0 for the current one
    #[arg(
        long,
        value_name = "REVISION",
        default_value = "0",
        value_parser = integer::parse,
        hide_default_value = true
    )]
    pub(crate) rev: i64,
    /// Check that all members hold the same data
    #[arg(long, conflicts_with = "backend")]
    compare: bool,
    /// Hash the whole backend, not only the keys
    #[arg(long, conflicts_with = "rev")]
    backend: bool,
}

pub(super) async fn run(
    args: &HashkvArgs,
    all: &EndpointArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.rev < 0 {
        return Err(Error::usage(format!("{} is not a revision", args.rev)));
    }
    if args.compare {
        return compare(args, all, cx, printer).await;
    }
    if args.backend {
        printer.check::<BackendHashOutput<'_>>()?;
        let (endpoints, names) = members::ask_each(&all.endpoints(cx).await?, cx, backend).await;
        let hashes = Hashes { endpoints, rev: 0, names };
        printer.print(&BackendHashOutput(HashkvOutput(&hashes)))?;
        endpoint::warn_of_missing_rows::<BackendHashOutput<'_>>(
            &hashes.endpoints,
            "hash",
            cx,
            printer,
        );
        return endpoint::outcome(&hashes.endpoints);
    }
    printer.check::<HashkvOutput<'_>>()?;
    let hashes = hash_each(&all.endpoints(cx).await?, args.rev, cx).await;
    printer.print(&HashkvOutput(&hashes))?;
    endpoint::warn_of_missing_rows::<HashkvOutput<'_>>(&hashes.endpoints, "hash", cx, printer);
    endpoint::outcome(&hashes.endpoints)
}

async fn compare(
    args: &HashkvArgs,
    all: &EndpointArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    printer.check::<HashkvCompareOutput>()?;

    let (endpoints, unreached) = members_to_compare(all.cluster, cx).await?;
    let pinned = (args.rev > 0).then_some(args.rev);
    let hash_all = |rev| hash_each(&endpoints, rev, cx);
    let (mut hashes, verdict) =
        comparison::compare(pinned, hash_all, &endpoints, cx.connector()).await;
    for (index, explained) in unreached {
        if let Some((_, Err(error))) = hashes.endpoints.get_mut(index) {
            *error = explained;
        }
    }

    let headers = hashes.answered().map(|(endpoint, hash)| (endpoint, hash.header));
    etcdtool_client::check_one_cluster(headers)?;
    let kind = endpoint::common_failure(&hashes.endpoints).unwrap_or(Kind::Unhealthy);
    let found = match hashes.different() {
        Some((members, revision)) => {
            let members =
                members.iter().filter_map(|index| endpoints.get(*index)).cloned().collect();
            find_different_keys(members, revision, cx).await
        }
        None => None,
    };

    let error = match &found {
        Some(found) => Error::new(kind, found.sentence()).hint(found.hint()),
        None => Error::new(kind, describe_failure(verdict, &hashes)),
    };
    let output = HashkvCompareOutput { hashes, verdict, found };
    printer.print(&output)?;
    endpoint::warn_of_missing_rows::<HashkvCompareOutput>(
        &output.hashes.endpoints,
        "hash",
        cx,
        printer,
    );
    match verdict {
        HashVerdict::Equal => Ok(Outcome::DONE),
        _ => Err(error),
    }
}

/// The verdict, and the names of the members without a hash.
fn describe_failure(verdict: HashVerdict, hashes: &Hashes) -> String {
    let mut missing = Vec::new();
    for (index, (_, hash)) in hashes.endpoints.iter().enumerate() {
        if hash.is_err() {
            missing.push(hashes.label(index));
        }
    }

    if missing.is_empty() {
        return verdict.words().to_owned();
    }
    format!("{} (missing: {})", verdict.words(), missing.join(", "))
}

/// Returns the members at --endpoints, or all members if the endpoints lead to only one, so that a
/// member is never compared only with itself. Two endpoints with the same IDs are both kept,
/// because a copy of a cluster has the same IDs.
///
/// Also returns the index of each member that is not down but is unreachable from here, with an
/// error that has the remedy.
async fn members_to_compare(
    all: bool,
    cx: &Context,
) -> Result<(Vec<Endpoint>, Vec<(usize, Error)>)> {
    let connector = cx.connector();
    let given = &cx.settings().connection.endpoints;
    let mut members: Vec<Endpoint> = Vec::new();
    if !all && given.len() > 1 {
        let ask = async |connection: Connection| maintenance::status(&connection).await;
        let answers = connector.ask_each_within(connector.deadline(), given, ask).await;
        let ids = answers.iter().map(|(_, it)| it.as_ref().ok().and_then(MemberId::of));
        members.extend(given.iter().zip(ids).map(|(it, id)| it.for_member(id)));
        let first = members.first().and_then(Endpoint::member);
        if first.is_none() || members.iter().any(|it| it.member() != first) {
            return Ok((members, Vec::new()));
        }
    }

    let survey = Survey::without_leader(connector, connector.deadline()).await?;
    endpoint::warn(survey.describe_unanswered(), cx);
    let given_id = members.first().and_then(Endpoint::member).map(|it| it.member);

    let mut unreached = Vec::new();
    for other in survey.members.iter().filter(|it| Some(it.member.id) != given_id) {
        let id = MemberId::new(survey.header.unwrap_or_default().cluster_id, other.member.id);
        let url = client_urls(&other.member, connector).next();
        match (other.endpoint(), url) {
            (Ok(endpoint), _) => members.push(endpoint.clone()),
            (Err(error), _) if survey.behind_proxy.is_some() => return Err(error),
            // Keep the unreachable member, so that its row shows the reason.
            (Err(error), Some(url)) => {
                if other.presence != Presence::Down {
                    unreached.push((members.len(), error));
                }
                members.push(url.for_member(id));
            }
            (Err(_), None) => cx.reporter().warn(&endpoint::left_out(&other.member)),
        }
    }
    if given_id.is_none() {
        members.extend(survey.twins.into_iter().map(|it| it.other));
    }
    Ok((members, unreached))
}

/// Finds the first keys that differ between two members. Returns `None` if the keys can't be read.
async fn find_different_keys(
    members: Vec<Endpoint>,
    revision: i64,
    cx: &Context,
) -> Option<DifferentKeys> {
    let source = |endpoint: &Endpoint| DiffSource {
        keys: KeySource::Cluster(cx.connector().endless_connection_to(endpoint.clone())),
        prefix: Vec::new(),
        revision,
    };
    let [old, new] = members.as_slice() else {
        return None;
    };
    let options =
        DiffOptions { are_members: true, excluded: Arc::default(), timeout: cx.command_timeout() };

    let read = async {
        let mut diff = KeyDiff::start(&source(old), &source(new), &options).await?;
        let mut keys = Vec::new();
        while keys.len() < MAX_NAMED
            && let Some(difference) = diff.next().await?
        {
            keys.push(difference.key().to_vec());
        }
        Ok(keys)
    };
    let keys: Result<Vec<_>> = read.await;
    if let Err(error) = &keys {
        let message = format!("the differing keys cannot be read: {error}");
        cx.reporter().status(&message);
    }

    Some(DifferentKeys {
        members: [old, new].map(|it| it.as_str().to_owned()),
        revision,
        keys: keys.ok()?,
    })
}

async fn hash_each(endpoints: &[Endpoint], rev: i64, cx: &Context) -> Hashes {
    let hash = async |connection: Connection| comparison::hash(&connection, rev).await;
    let (endpoints, names) = members::ask_each(endpoints, cx, hash).await;
    Hashes { endpoints, rev, names }
}

/// Hashes the whole backend, at its current revision.
async fn backend(connection: Connection) -> Result<PbHashKvResponse> {
    let mut maintenance = connection.maintenance().await?;
    let answer = maintenance.hash().await?.0;
    Ok(PbHashKvResponse { header: answer.header, hash: answer.hash, ..PbHashKvResponse::default() })
}

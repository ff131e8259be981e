//! `endpoint`: queries each endpoint separately.

pub mod hashkv;
pub mod health;
pub mod status;

use std::collections::BTreeSet;

use clap::{Args, Subcommand};
use etcd_client::proto::PbMember;
use etcdtool_client::base::error::{Kind, Subject};
use etcdtool_client::base::{Outcome, Suggestion, message};
use etcdtool_client::cluster::{self, Listing};
use etcdtool_client::kv;
use etcdtool_client::{Endpoint, Error, Result};

use crate::output::{Output, Printer};
use crate::settings::context::Context;

/// Show the status and health of each endpoint
#[derive(Args, Clone, Debug)]
pub struct EndpointArgs {
    /// Query all members of the cluster instead of --endpoints
    #[arg(long, global = true)]
    pub(crate) cluster: bool,
    #[command(subcommand)]
    pub(crate) command: EndpointCommand,
}

#[derive(Clone, Debug, Subcommand)]
pub enum EndpointCommand {
    Health(health::HealthArgs),
    Status(status::StatusArgs),
    Hashkv(hashkv::HashkvArgs),
}

pub async fn run(args: &EndpointArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    match &args.command {
        EndpointCommand::Health(_) => health::run(args, cx, printer).await,
        EndpointCommand::Status(_) => Box::pin(status::run(args, cx, printer)).await,
        EndpointCommand::Hashkv(own) => Box::pin(hashkv::run(own, args, cx, printer)).await,
    }
}

impl EndpointArgs {
    pub(super) async fn endpoints(&self, cx: &Context) -> Result<Vec<Endpoint>> {
        endpoints(self.cluster, cx).await
    }
}

/// The endpoints to query: with `all`, every member's client URLs, each tied to that member;
/// otherwise --endpoints.
pub(super) async fn endpoints(all: bool, cx: &Context) -> Result<Vec<Endpoint>> {
    let (endpoints, unstarted) = endpoints_and_unstarted(all, cx).await?;
    warn(unstarted.iter().map(left_out), cx);
    Ok(endpoints)
}

/// Like [`endpoints`], but returns the members that have never started instead of warning of them.
async fn endpoints_and_unstarted(
    all: bool,
    cx: &Context,
) -> Result<(Vec<Endpoint>, Vec<PbMember>)> {
    if !all {
        return Ok((cx.settings().connection.endpoints.clone(), Vec::new()));
    }
    // A serializable read works without a majority.
    let listed = cluster::list_members(&cx.connection(), Listing::Local).await?;
    if kv::is_of_kine(&listed) {
        // kine reports a made-up address, so keep the given endpoints.
        return Ok((cx.settings().connection.endpoints.clone(), Vec::new()));
    }
    if cluster::is_of_proxy(&listed) {
        let warning =
            "the endpoint is etcd's gRPC proxy, which lists itself instead of the members";
        cx.reporter().warn(warning);
    }
    let endpoints = etcdtool_cluster::endpoints_of_members(&listed, cx.connector()).await?;
    let unstarted = listed.members.into_iter().filter(|it| it.client_ur_ls.is_empty());
    Ok((endpoints, unstarted.collect()))
}

/// The warning about a member without client URLs.
fn left_out(member: &PbMember) -> String {
    let peer_urls = member.peer_ur_ls.join(",");
    format!("the member at {peer_urls} has not started; skipping it")
}

/// Builds an error without a message, because the rows or the warnings already show the reasons. If
/// every endpoint failed, it carries the first error's hint, which they do not show.
pub(super) fn verdict<'a>(kind: Kind, errors: impl Iterator<Item = Option<&'a Error>>) -> Error {
    let verdict = Error::already_reported(kind);
    let errors: Option<Vec<_>> = errors.collect();
    let Some(&first) = errors.iter().flatten().next() else {
        return verdict;
    };

    // The usual hint advises `endpoint status`, but the rows already show which members are up.
    if first.is_about(Subject::CutOffLogin) {
        return verdict.hint(message!(
            "logging in with a password needs a quorum: check that --endpoints lists all members; start the members that are down, or see `{}` if they are lost for good",
            Suggestion::local("help lost-majority")
        ));
    }
    match first.hint_message() {
        Some(hint) => verdict.hint(hint),
        None => verdict,
    }
}

/// Names the variables for another cluster that may have made TLS or a login fail.
pub(super) fn warn_of_variables<'a>(mut errors: impl Iterator<Item = &'a Error>, cx: &Context) {
    if errors.any(Error::is_about_tls_or_login) {
        cx.warn_of_foreign_variables();
    }
}

/// Prints each warning once.
pub(super) fn warn(warnings: impl Iterator<Item = String>, cx: &Context) {
    let distinct: BTreeSet<_> = warnings.collect();
    for warning in distinct {
        cx.reporter().warn(&warning);
    }
}

/// Reports failed endpoints on stderr if `O` is printed as plain text or in one of etcdctl's
/// formats, which have no rows for them.
pub(super) fn warn_of_missing_rows<O: Output>(
    answers: &[(String, Result<impl Sized>)],
    subject: &str,
    cx: &Context,
    printer: &Printer,
) {
    if !printer.is_plain::<O>() {
        return;
    }
    for (endpoint, answer) in answers {
        if let Err(error) = answer {
            let reason = error.reason();
            cx.reporter().warn_always(&format!("no {subject} from {endpoint}: {reason}"));
        }
    }
}

/// Succeeds if all endpoints responded. Fails with exit code 6 if only some did, and with the
/// failure's own code if none did.
pub(super) fn outcome<T>(answers: &[(String, Result<T>)]) -> Result<Outcome> {
    if answers.iter().all(|(_, answer)| answer.is_ok()) {
        return Ok(Outcome::DONE);
    }
    let errors = answers.iter().map(|(_, answer)| answer.as_ref().err());
    let kind = common_failure(answers).unwrap_or(Kind::Unhealthy);
    Err(verdict(kind, errors))
}

/// The error kind to report if all endpoints failed, preferring `Refused`. `None` if any endpoint
/// succeeded.
pub(super) fn common_failure<T>(answers: &[(String, Result<T>)]) -> Option<Kind> {
    let kind = |(_, answer): &(String, Result<T>)| answer.as_ref().err().map(Error::kind);
    let kinds: Vec<_> = answers.iter().map(kind).collect::<Option<_>>()?;
    if kinds.contains(&Kind::Refused) { Some(Kind::Refused) } else { kinds.last().copied() }
}

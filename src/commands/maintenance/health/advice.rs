//! Warnings about `--exclude`: when the flag would help, and what it hides.

use etcdtool_client::base::exit::nagios;
use etcdtool_cluster::health::{self, BlindSpot, Check, Finding, Level, Observation};

use super::HealthArgs;
use crate::settings::context::Context;

const EXCLUDE_VERSIONS: &str =
    "the etcd version is the only problem: add --exclude versions to ignore it";
const EXCLUDE_MEMBERS: &str =
    "not all members can be checked from this machine: add --exclude members to accept that";

/// Suggests `--exclude`, once, for problems that waiting won't fix: the etcd version, and members
/// without a usable address. Mixed versions get no suggestion, because an upgrade may still be
/// running.
pub(super) fn suggest_excluding(
    args: &HealthArgs,
    seen: &Observation,
    findings: &[Finding],
    cx: &Context,
) {
    if args.nagios_code(findings) == nagios::OK {
        return;
    }

    let mut others: Vec<_> =
        findings.iter().filter(|it| it.check != Check::Versions).cloned().collect();
    if args.nagios_code(&others) == nagios::OK {
        if !health::has_different_versions(seen) {
            warn_once(EXCLUDE_VERSIONS, cx);
        }
        return;
    }

    others.retain(|finding| !is_unchecked_member(finding));
    if args.nagios_code(&others) == nagios::OK {
        warn_once(EXCLUDE_MEMBERS, cx);
    }
}

/// Warns if `--exclude members` accepts a voter that may have failed.
pub(super) fn warn_of_hidden_voters(seen: &Observation, findings: &[Finding], cx: &Context) {
    let is_accepted = findings.iter().any(|it| it.is_excluded && is_unchecked_member(it));
    if !is_accepted {
        return;
    }

    let risk = match health::blind_spot(seen) {
        None => return,
        Some(BlindSpot::Proxy) => {
            "a failed voter may go unnoticed, because the gRPC proxy hides the members"
        }
        Some(BlindSpot::NoMetrics) => {
            "a failed voter may go unnoticed, because no member's metrics were read: set --metrics-url to the members' metrics address"
        }
        Some(BlindSpot::OnlyConnections) => {
            "a frozen voter may go unnoticed, because its connections stay open: run this check on every member's machine"
        }
    };
    cx.reporter().warn(&format!("with --exclude members, {risk}"));
}

fn is_unchecked_member(finding: &Finding) -> bool {
    finding.check == Check::Members && finding.level == Level::Unknown
}

fn warn_once(warning: &str, cx: &Context) {
    if !cx.reporter().warnings().iter().any(|it| it == warning) {
        cx.reporter().warn(warning);
    }
}

//! Data of the v2 API, with which newer versions of etcd do not start.

use etcd_files::V2Data;
use etcdtool_client::cluster::Minor;

use super::LocalMember;
use super::gates::{Upgrade, members};
use crate::health::{Check, Finding, Level, Member, Observation};
use crate::settings::EtcdSettings;

const SKIP_CHECK: &str = "write-only-skip-check";
/// The first patch of etcd 3.6 that has that value.
const SKIP_CHECK_SINCE: u32 = 13;
/// From this patch on, etcd 3.7 skips the v2 requests that etcd 3.5 has made itself.
const SKIPS_OWN_REQUESTS_SINCE: u32 = 4;

/// Returns findings for members that have v2 data, and for members whose files are not on this
/// machine or cannot be read. `files` has the settings of `--flags-from`.
pub fn v2_data(
    seen: &Observation,
    local: &[LocalMember],
    files: &[EtcdSettings],
    upgrade: Upgrade,
) -> Vec<Finding> {
    let to = upgrade.to;
    let is_3_7 = to == Minor::new(3, 7);
    if !is_3_7 && to != Minor::new(3, 6) {
        return Vec::new();
    }

    let name = if is_3_7 { "etcd 3.5 log entries" } else { "v2 API data" };
    let skips_own = upgrade.patch >= Some(SKIPS_OWN_REQUESTS_SINCE);
    let prevents_start = |data: &V2Data, skips_check: bool| {
        if !is_3_7 {
            // Only the check of the snapshot can be skipped: a v2 request still causes a panic.
            (data.in_snapshot && !skips_check) || data.in_log
        } else if skips_own {
            data.in_log
        } else {
            data.has_requests
        }
    };

    // etcd 3.6 writes no v2 entries, so a member that has since taken a raft snapshot no longer has
    // any.
    let has_new_log = |member: &Member| {
        let metrics = member.metrics.as_ref().ok();
        is_3_7 && metrics.and_then(|it| it.raft_snapshots) > Some(0.0)
    };

    let mut findings = Vec::new();
    let mut unknown = Vec::new();
    for (member, _) in members(seen).filter(|(_, status)| upgrade.concerns(status)) {
        let shown = member.shown_name();
        let local = local.iter().find(|it| it.name == shown);
        let found = local.map(|it| V2Data::find(&it.data_dir(), it.wal_dir().as_deref()));
        // etcd ignores the other settings of a file that names a config file.
        let files = files.iter().filter(|file| file.value("config-file").is_none());
        let mut sources = local.map(|it| &it.used).into_iter().chain(files);
        let skips_check = sources.any(|it| it.value("v2-deprecation") == Some(SKIP_CHECK));

        match found {
            _ if skips_check
                && !is_3_7
                && upgrade.patch.is_some_and(|it| it < SKIP_CHECK_SINCE) =>
            {
                let message =
                    format!("uses {SKIP_CHECK}, which needs etcd {to}.{SKIP_CHECK_SINCE} or later");
                findings.push(Finding::of(member, Level::Critical, Check::V2Data, message));
            }
            Some(Ok(data)) if prevents_start(&data, skips_check) => {
                let preparation = if is_3_7 || skips_check { "" } else { "delete its v2 keys, " };
                // The two writes make the member save a new raft snapshot without the v2 keys.
                let mut message = format!(
                    "has {name}, which would prevent etcd {to} from starting: {preparation}restart it with --snapshot-count=1, write two keys, then restart it without that flag"
                );
                if is_3_7 && !data.in_log {
                    let first = format!("{to}.{SKIPS_OWN_REQUESTS_SINCE}");
                    message += &format!(
                        "; or install {first} or later, which skips them, and use --to {first}"
                    );
                }
                findings.push(Finding::of(member, Level::Critical, Check::V2Data, message));
            }
            Some(Ok(_)) => {}
            Some(Err(_)) | None if has_new_log(member) => {}
            Some(Err(_)) | None => unknown.push(shown),
        }
    }

    if !unknown.is_empty() {
        let message = format!(
            "the files of {} were not searched for {name} that would prevent etcd {to} from starting: run this command as root on each member's own machine",
            unknown.join(", ")
        );
        findings.push(Finding::new(Level::Unknown, Check::V2Data, message));
    }
    findings
}

//! The JSON Schemas of the outputs.

use etcdtool_backups::catalog::BackupRecord;
use etcdtool_client::base::error::Report;
use etcdtool_keys::mirror::Differences;
use etcdtool_keys::txn::json::TxnInput;
use schemars::transform::RecursiveTransform;
use schemars::{JsonSchema, Schema};
use serde_json::Value;

use crate::commands::auth::access::output::{CanIOutput, WhoCanOutput};
use crate::commands::auth::apply::output::AuthApplyOutput;
use crate::commands::auth::export::output::AuthExportOutput;
use crate::commands::auth::forget::AuthForgetOutput;
use crate::commands::auth::role::output::{RoleGetOutput, RoleListOutput};
use crate::commands::auth::status::AuthStatusOutput;
use crate::commands::auth::user::output::{UserGetOutput, UserListOutput};
use crate::commands::cluster::downgrade::output::DowngradeOutput;
use crate::commands::cluster::downgrade::status::DowngradeStatusOutput;
use crate::commands::cluster::member::add::MemberAddOutput;
use crate::commands::cluster::member::can_stop::CanStopOutput;
use crate::commands::cluster::member::output::{MemberChangeOutput, MemberListOutput};
use crate::commands::cluster::member::plan::PlanDocument;
use crate::commands::cluster::member::recover::output::MemberRecoverOutput;
use crate::commands::cluster::member::set_aside::SetAsideOutput;
use crate::commands::cluster::move_leader::MoveLeaderOutput;
use crate::commands::cluster::upgrade::UpgradeCheckOutput;
use crate::commands::kube::changes::{KubeDiffOutput, KubeLogOutput};
use crate::commands::kube::check::output::KubeCheckOutput;
use crate::commands::kube::du::KubeDuOutput;
use crate::commands::kube::encryption::KubeEncryptionOutput;
use crate::commands::kube::objects::KubeGetOutput;
use crate::commands::kube::undelete::output::KubeUndeleteOutput;
use crate::commands::kv::apply::output::ApplyDocument;
use crate::commands::kv::compaction::CompactionOutput;
use crate::commands::kv::copy::output::CopyOutput;
use crate::commands::kv::count::CountDocument;
use crate::commands::kv::del::output::DelOutput;
use crate::commands::kv::diff::DiffSummaryOutput;
use crate::commands::kv::du::growth::GrowthDocument;
use crate::commands::kv::du::output::DuDocument;
use crate::commands::kv::export::output::{ExportJobsOutput, ExportOutput};
use crate::commands::kv::get::output::GetOutput;
use crate::commands::kv::history::log::LogHistoryOutput;
use crate::commands::kv::history::output::HistoryOutput;
use crate::commands::kv::import::output::ImportDryRunDocument;
use crate::commands::kv::ls::LsDocument;
use crate::commands::kv::mirror::output::MirrorOutput;
use crate::commands::kv::put::output::PutOutput;
use crate::commands::kv::shared::import_output::ImportDocument;
use crate::commands::kv::shared::rows::RowsDocument;
use crate::commands::kv::tree::TreeDocument;
use crate::commands::kv::txn::output::TxnDocument;
use crate::commands::lease::lock::detached::DetachedLockOutput;
use crate::commands::lease::lock::status::LockStatusOutput;
use crate::commands::lease::output::{
    LeaseGrantOutput, LeaseKeepAliveOutput, LeaseListOutput, LeaseRevokeOutput,
    LeaseTimetoliveOutput,
};
use crate::commands::lease::revoke_many::LeaseRevokeManyOutput;
use crate::commands::local::config::output::{
    ConfigChangeOutput, ConfigContextsOutput, ConfigExplainOutput, ConfigViewOutput,
};
use crate::commands::local::playground::PlaygroundOutput;
use crate::commands::local::version::VersionOutput;
use crate::commands::maintenance::alarm::output::AlarmOutput;
use crate::commands::maintenance::backup::output::{
    BackupCheckOutput, BackupCreateOutput, BackupListOutput, BackupPruneOutput,
};
use crate::commands::maintenance::backup::status::output::BackupStatusOutput;
use crate::commands::maintenance::bench::output::BenchDocument;
use crate::commands::maintenance::check::datascale::CheckDatascaleDocument;
use crate::commands::maintenance::check::disk::CheckDiskDocument;
use crate::commands::maintenance::check::perf::CheckPerfDocument;
use crate::commands::maintenance::defrag::data_dir::DefragFileOutput;
use crate::commands::maintenance::defrag::output::DefragOutput;
use crate::commands::maintenance::diagnose::output::DiagnoseOutput;
use crate::commands::maintenance::endpoint::hashkv::output::{
    EndpointHashkvDocument, HashkvCompareDocument,
};
use crate::commands::maintenance::endpoint::health::output::EndpointHealthOutput;
use crate::commands::maintenance::endpoint::status::output::EndpointStatusDocument;
use crate::commands::maintenance::hashkv::HashkvOutput;
use crate::commands::maintenance::health::output::HealthOutput;
use crate::commands::maintenance::migrate::MigrateOutput;
use crate::commands::maintenance::ping::output::PingDocument;
use crate::commands::maintenance::snapshot::check::output::SnapshotCheckDocument;
use crate::commands::maintenance::snapshot::replay::output::SnapshotReplayOutput;
use crate::commands::maintenance::snapshot::restore::output::SnapshotRestoreDocument;
use crate::commands::maintenance::snapshot::salvage::SnapshotSalvageOutput;
use crate::commands::maintenance::snapshot::save::output::SnapshotSaveOutput;
use crate::commands::maintenance::snapshot::status::output::SnapshotStatusDocument;
use crate::commands::maintenance::space::output::{SpaceDocument, SpaceReclaimDocument};
use crate::commands::maintenance::top::output::TopOutput;
use crate::commands::watch::output::WatchDocument;
use crate::commands::watch::wait::WaitOutput;
use crate::output::DoneOutput;
use crate::output::diff::DiffDocument;

/// The schema of each output, named after its command.
pub fn schemas() -> Vec<(&'static str, Schema)> {
    vec![
        ("put", of::<PutOutput>()),
        ("get", of::<GetOutput>()),
        ("del", of::<DelOutput>()),
        ("txn", of::<TxnDocument<'_>>()),
        ("txn-file", of::<TxnInput>()),
        ("compaction", of::<CompactionOutput>()),
        ("export", of::<ExportOutput>()),
        ("export-jobs", of::<ExportJobsOutput>()),
        ("apply", of::<ApplyDocument<'_>>()),
        ("import", of::<ImportDocument<'_>>()),
        ("import-dry-run", of::<ImportDryRunDocument<'_>>()),
        ("copy", of::<CopyOutput>()),
        ("rename", of::<CopyOutput>()),
        ("count", of::<CountDocument>()),
        ("ls", of::<RowsDocument<LsDocument<'_>>>()),
        ("tree", of::<RowsDocument<TreeDocument<'_>>>()),
        ("du", of::<RowsDocument<DuDocument<'_>>>()),
        ("du-since", of::<RowsDocument<GrowthDocument<'_>>>()),
        ("diff", of::<DiffDocument<'_>>()),
        ("diff-summary", of::<DiffSummaryOutput>()),
        ("watch", of::<WatchDocument<'_>>()),
        ("wait", of::<WaitOutput>()),
        ("edit", of::<PutOutput>()),
        ("revert", of::<ImportDocument<'_>>()),
        ("undelete", of::<ImportDocument<'_>>()),
        ("history", of::<HistoryOutput>()),
        ("history-wal", of::<LogHistoryOutput>()),
        ("lock-detach", of::<DetachedLockOutput>()),
        ("lock-status", of::<LockStatusOutput>()),
        ("lease-grant", of::<LeaseGrantOutput>()),
        ("lease-revoke", of::<LeaseRevokeOutput>()),
        ("lease-revoke-many", of::<LeaseRevokeManyOutput>()),
        ("lease-timetolive", of::<LeaseTimetoliveOutput>()),
        ("lease-list", of::<LeaseListOutput>()),
        ("lease-keep-alive", of::<LeaseKeepAliveOutput>()),
        ("member-list", of::<MemberListOutput>()),
        ("member-add", of::<MemberAddOutput>()),
        ("member-remove", of::<MemberChangeOutput>()),
        ("member-recover", of::<MemberRecoverOutput>()),
        ("member-set-aside", of::<SetAsideOutput>()),
        ("member-can-stop", of::<CanStopOutput>()),
        ("member-plan", of::<PlanDocument<'_>>()),
        ("move-leader", of::<MoveLeaderOutput>()),
        ("downgrade", of::<DowngradeOutput>()),
        ("downgrade-status", of::<DowngradeStatusOutput>()),
        ("auth-can-i", of::<CanIOutput>()),
        ("auth-who-can", of::<WhoCanOutput>()),
        ("auth-status", of::<AuthStatusOutput>()),
        ("auth-export", of::<AuthExportOutput>()),
        ("auth-apply", of::<AuthApplyOutput>()),
        ("auth-forget", of::<AuthForgetOutput>()),
        ("user-list", of::<UserListOutput>()),
        ("user-get", of::<UserGetOutput>()),
        ("role-list", of::<RoleListOutput>()),
        ("role-get", of::<RoleGetOutput>()),
        ("done", of::<DoneOutput>()),
        ("ping", of::<PingDocument<'_>>()),
        ("endpoint-status", of::<EndpointStatusDocument<'_>>()),
        ("endpoint-health", of::<EndpointHealthOutput>()),
        ("endpoint-hashkv", of::<EndpointHashkvDocument<'_>>()),
        ("endpoint-hashkv-compare", of::<HashkvCompareDocument<'_>>()),
        ("alarm", of::<AlarmOutput>()),
        ("defrag", of::<DefragOutput>()),
        ("defrag-data-dir", of::<DefragFileOutput>()),
        ("hashkv", of::<HashkvOutput>()),
        ("migrate", of::<MigrateOutput>()),
        ("snapshot-save", of::<SnapshotSaveOutput>()),
        ("snapshot-status", of::<SnapshotStatusDocument<'_>>()),
        ("snapshot-check", of::<SnapshotCheckDocument<'_>>()),
        ("snapshot-replay", of::<SnapshotReplayOutput>()),
        ("snapshot-restore", of::<SnapshotRestoreDocument<'_>>()),
        ("snapshot-salvage", of::<SnapshotSalvageOutput>()),
        ("check-perf", of::<CheckPerfDocument<'_>>()),
        ("check-datascale", of::<CheckDatascaleDocument<'_>>()),
        ("check-disk", of::<CheckDiskDocument>()),
        ("bench", of::<BenchDocument<'_>>()),
        ("space", of::<SpaceDocument<'_>>()),
        ("space-reclaim", of::<SpaceReclaimDocument<'_>>()),
        ("backup-check", of::<BackupCheckOutput>()),
        ("backup-create", of::<BackupCreateOutput>()),
        ("backup-file", of::<BackupRecord>()),
        ("backup-list", of::<BackupListOutput>()),
        ("backup-prune", of::<BackupPruneOutput>()),
        ("backup-status", of::<BackupStatusOutput>()),
        ("top", of::<TopOutput>()),
        ("health", of::<HealthOutput>()),
        ("diagnose", of::<DiagnoseOutput>()),
        ("kube-get", of::<KubeGetOutput>()),
        ("kube-diff", of::<KubeDiffOutput>()),
        ("kube-log", of::<KubeLogOutput>()),
        ("kube-check", of::<KubeCheckOutput>()),
        ("kube-undelete", of::<KubeUndeleteOutput>()),
        ("kube-du", of::<KubeDuOutput>()),
        ("kube-encryption", of::<KubeEncryptionOutput>()),
        ("upgrade-check", of::<UpgradeCheckOutput>()),
        ("make-mirror", of::<MirrorOutput>()),
        ("mirror", of::<MirrorOutput>()),
        ("mirror-dry-run", of::<Differences>()),
        ("config-get-contexts", of::<ConfigContextsOutput>()),
        ("config-view", of::<ConfigViewOutput>()),
        ("config-explain", of::<ConfigExplainOutput>()),
        ("config-change", of::<ConfigChangeOutput>()),
        ("playground", of::<PlaygroundOutput>()),
        ("version", of::<VersionOutput>()),
        ("error", of::<Report<'_>>()),
    ]
}

fn of<T: JsonSchema>() -> Schema {
    // Generate the schema for serialization, so that every field that is always written is marked
    // as required.
    let settings = schemars::generate::SchemaSettings::draft2020_12().for_serialize();
    let settings = settings.with_transform(RecursiveTransform(unwrap_description));
    settings.into_generator().into_root_schema_for::<T>()
}

/// Joins the lines of each paragraph, so that a description does not depend on how its comment is
/// wrapped. Code blocks keep their lines.
fn unwrap_description(schema: &mut Schema) {
    let Some(Value::String(description)) = schema.get_mut("description") else {
        return;
    };
    let mut paragraphs = Vec::new();
    for paragraph in description.split("\n\n") {
        if paragraph.starts_with("```") {
            paragraphs.push(paragraph.to_owned());
        } else {
            paragraphs.push(paragraph.replace('\n', " "));
        }
    }
    *description = paragraphs.join("\n\n");
}

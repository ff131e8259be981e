//! The output of `snapshot status`.

use std::borrow::Cow;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use etcd_files::{Alarm, Checksum};
use etcdtool_client::base::printable;
use etcdtool_client::maintenance::AlarmKind;
use etcdtool_keys::space::contents::Contents;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::etcdctl::{self, fields};
use crate::output::key_value::Key;
use crate::output::{Cell, Id, Output, Table, Text, Tone, View, prefixes, readable_size, table};
use crate::settings::options::WriteOut;

#[derive(Debug)]
pub struct SnapshotStatusOutput {
    pub file: PathBuf,
    pub checksum: Checksum,
    pub is_in_use: bool,
    pub contents: Contents,
}

/// The output of `snapshot status`.
#[derive(Serialize, JsonSchema)]
pub struct SnapshotStatusDocument<'a> {
    /// The file.
    file: Cow<'a, str>,
    /// Whether the checksum at the end of the file is correct.
    checksum: ChecksumView,
    /// Whether a running etcd has locked the file.
    in_use: bool,
    /// The hash that `etcdutl snapshot status` shows. etcdutl prints it in hex, except in JSON.
    hash: u32,
    /// Revision of the last change.
    revision: i64,
    /// Revision of the last compaction; null if there was none.
    compact_revision: Option<i64>,
    /// Number of keys.
    keys: u64,
    /// Number of changes that are stored, including old values and deletions since the last
    /// compaction.
    changes: u64,
    /// Size of the database in bytes, without the checksum.
    size: u64,
    /// Size of the part in use, in bytes.
    size_in_use: u64,
    /// Version of the storage format; null before etcd 3.6.
    storage_version: Option<&'a str>,
    /// Version of the cluster; null if it was new.
    cluster_version: Option<&'a str>,
    /// The members of the cluster.
    members: Vec<MemberView<'a>>,
    /// The active alarms.
    alarms: Vec<AlarmView<'a>>,
    /// Number of leases.
    leases: u64,
    /// Number of users.
    users: u64,
    /// Whether authentication is enabled.
    auth_enabled: bool,
    /// Whether there are values in the formats of Kubernetes.
    kubernetes: bool,
    /// The directories with the most bytes, up to the second `/`, each with all keys below it.
    prefixes: Vec<PrefixView<'a>>,
}

/// The state of the checksum.
#[derive(Clone, Copy, Debug, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
pub(crate) enum ChecksumView {
    /// The file is as etcd sent it.
    Correct,
    /// The file is damaged.
    Wrong,
    /// The file has no checksum, for example the database file of a member.
    Missing,
}

/// A member.
#[derive(Serialize, JsonSchema)]
struct MemberView<'a> {
    /// Member ID in hex.
    id: String,
    /// Member name; empty until the member has started for the first time.
    name: &'a str,
    /// URLs for other members.
    peer_urls: &'a [String],
    /// URLs for clients.
    client_urls: &'a [String],
    /// Whether the member is a learner, which has no vote.
    is_learner: bool,
}

/// An alarm of a member.
#[derive(Serialize, JsonSchema)]
struct AlarmView<'a> {
    /// Member ID in hex.
    member_id: String,
    /// Member name; null if it is not known.
    name: Option<&'a str>,
    /// `NOSPACE` or `CORRUPT`.
    alarm: String,
}

/// The keys with a common prefix, which is text in `key` if it is UTF-8, else base64 in
/// `key_base64`.
#[derive(Serialize, JsonSchema)]
struct PrefixView<'a> {
    #[serde(flatten)]
    prefix: Key<'a>,
    /// Number of keys.
    keys: u64,
    /// Size of keys and values, in bytes.
    bytes: u64,
}

impl From<Checksum> for ChecksumView {
    fn from(checksum: Checksum) -> Self {
        match checksum {
            Checksum::Correct => Self::Correct,
            Checksum::Wrong => Self::Wrong,
            Checksum::Missing => Self::Missing,
        }
    }
}

impl ChecksumView {
    fn text(self) -> &'static str {
        match self {
            Self::Correct => "correct",
            Self::Wrong => "wrong: the file is damaged",
            Self::Missing => "missing",
        }
    }

    pub(crate) fn cell(self) -> Cell {
        Cell::verdict(self.text(), !matches!(self, Self::Wrong))
    }
}

/// A suffix for the verdict if a running etcd is using the file.
pub(crate) fn writer(is_in_use: bool) -> &'static str {
    if is_in_use { "; etcd is running on the file" } else { "" }
}

impl SnapshotStatusOutput {
    fn name_of(&self, member: u64) -> Option<&str> {
        let member = self.contents.members.iter().find(|it| it.id == member)?;
        (!member.name.is_empty()).then_some(&member.name)
    }

    fn alarm(&self, alarm: &Alarm) -> AlarmView<'_> {
        AlarmView {
            member_id: Id(alarm.member).to_string(),
            name: self.name_of(alarm.member),
            alarm: AlarmKind::of_number(alarm.kind).into(),
        }
    }

    fn hash(&self) -> String {
        format!("{:x}", self.contents.summary.hash)
    }

    fn members(&self, is_sorted: bool) -> String {
        let names = self.contents.members.iter().map(|member| match member.name.as_str() {
            "" => Id(member.id).to_string(),
            name => printable(name.as_bytes()).into_owned(),
        });
        let mut names: Vec<_> = names.collect();
        if is_sorted {
            names.sort();
        }
        names.join(", ")
    }

    fn alarms(&self) -> String {
        let alarms = self.contents.alarms.iter().map(|alarm| {
            let alarm = self.alarm(alarm);
            let member = alarm.name.unwrap_or(&alarm.member_id);
            format!("{} of {}", alarm.alarm, printable(member.as_bytes()))
        });
        alarms.collect::<Vec<_>>().join(", ")
    }
}

/// The JSON of etcdutl.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct EtcdutlStatus<'a> {
    hash: u32,
    revision: i64,
    total_key: u64,
    total_size: u64,
    version: &'a str,
}

impl View for SnapshotStatusOutput {
    fn view(&self) -> SnapshotStatusDocument<'_> {
        let contents = &self.contents;
        let members = contents.members.iter().map(|member| MemberView {
            id: Id(member.id).to_string(),
            name: &member.name,
            peer_urls: &member.peer_urls,
            client_urls: &member.client_urls,
            is_learner: member.is_learner,
        });
        let prefixes = contents.prefixes.iter().map(|prefix| PrefixView {
            prefix: (&prefix.name).into(),
            keys: prefix.sizes.keys,
            bytes: prefix.sizes.bytes,
        });
        SnapshotStatusDocument {
            file: self.file.to_string_lossy(),
            checksum: self.checksum.into(),
            in_use: self.is_in_use,
            hash: contents.summary.hash,
            revision: contents.summary.revision,
            compact_revision: (contents.compact_revision > 0).then_some(contents.compact_revision),
            keys: contents.summary.latest.len(),
            changes: contents.summary.records,
            size: contents.size,
            size_in_use: contents.summary.size_in_use,
            storage_version: contents.storage_version.as_deref(),
            cluster_version: contents.cluster_version.as_deref(),
            members: members.collect(),
            alarms: contents.alarms.iter().map(|it| self.alarm(it)).collect(),
            leases: contents.leases,
            users: contents.users,
            auth_enabled: contents.is_auth_enabled,
            kubernetes: contents.is_kubernetes,
            prefixes: prefixes.collect(),
        }
    }
}

impl Output for SnapshotStatusOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let view = self.view();
        let yes = |yes| if yes { "yes" } else { "no" }.to_owned();
        let compacted = match view.compact_revision {
            Some(revision) => format!(", compacted at {revision}"),
            None => String::new(),
        };
        let version = view.storage_version.or(view.cluster_version);
        let auth = if view.auth_enabled { "enabled" } else { "disabled" };
        let lines = [
            ("Checksum", format!("{}{}", view.checksum.text(), writer(self.is_in_use))),
            ("Hash", self.hash()),
            ("Revision", format!("{}{compacted}", view.revision)),
            ("Keys", view.keys.to_string()),
            ("Changes", view.changes.to_string()),
            ("Size", readable_size(view.size)),
            ("In use", readable_size(view.size_in_use)),
            ("Version", printable(version.unwrap_or_default().as_bytes()).into_owned()),
            ("Members", self.members(out.audience().is_person())),
            ("Alarms", if view.alarms.is_empty() { "none".to_owned() } else { self.alarms() }),
            ("Leases", view.leases.to_string()),
            ("Users", format!("{}, authentication {auth}", view.users)),
            ("Kubernetes", yes(view.kubernetes)),
        ];

        for (name, value) in lines {
            writeln!(out, "{}", format!("{name:<11} {value}").trim_end())?;
        }

        if self.contents.prefixes.is_empty() {
            return Ok(());
        }
        writeln!(out)?;
        prefixes::write_table(out, &self.contents.prefixes, &self.contents.total, false)
    }

    fn table(&self) -> Table {
        let view = self.view();
        let table = table!(
            "FILE" => &view.file,
            "HASH" => self.hash(),
            "REVISION" => view.revision,
            "KEYS" => view.keys,
            "SIZE" => readable_size(view.size),
            "IN USE" => readable_size(view.size_in_use),
            "VERSION" => view.storage_version.or(view.cluster_version).unwrap_or_default(),
            "MEMBERS" => self.members(false),
            "LEASES" => view.leases,
            "USERS" => view.users,
            "CHECKSUM" => view.checksum.cell(),
            "ALARMS" => Cell::new(self.alarms(), Tone::Bad),
        );
        table
            .optional("ALARMS")
            .expendable(["USERS", "LEASES", "IN USE", "FILE", "MEMBERS", "VERSION", "HASH"])
    }

    /// Writes the formats of `etcdutl snapshot status`.
    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let contents = &self.contents;
        let summary = &self.contents.summary;
        let status = EtcdutlStatus {
            hash: summary.hash,
            revision: summary.revision,
            // etcdutl counts the empty key, too.
            total_key: summary.latest.len() + u64::from(summary.has_empty_key),
            total_size: contents.size,
            version: contents.storage_version.as_deref().unwrap_or_default(),
        };

        match format {
            WriteOut::Fields => {
                fields::bare(out, "Hash", status.hash)?;
                fields::bare(out, "Revision", status.revision)?;
                fields::bare(out, "Keys", status.total_key)?;
                fields::bare(out, "Size", status.total_size)?;
                fields::bare(out, "Version", status.version)
            }
            WriteOut::Json => {
                serde_json::to_writer(&mut *out, &status)?;
                writeln!(out)
            }
            _ => {
                let row = vec![
                    self.hash(),
                    status.revision.to_string(),
                    status.total_key.to_string(),
                    readable_size(status.total_size),
                    status.version.to_owned(),
                ];
                let titles = ["hash", "revision", "total keys", "total size", "version"];
                etcdctl::table::write(format, out, &titles, vec![row])
            }
        }
    }
}

pub(crate) fn shown(file: &Path) -> String {
    printable(file.as_os_str().as_encoded_bytes()).into_owned()
}

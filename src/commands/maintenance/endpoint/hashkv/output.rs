//! The output of `endpoint hashkv`, also with `--backend` and `--compare`.

use std::collections::BTreeMap;
use std::io::{self, Write};

use etcd_client::proto::PbHashKvResponse;
use etcdtool_client::Error;
use etcdtool_client::base::{Message, Suggestion, message, printable};
use etcdtool_cluster::comparison::{HashVerdict, Hashes, compacted_at, hashed_revision};
use schemars::JsonSchema;
use serde::Serialize;

use crate::commands::maintenance::shared::names;
use crate::output::etcdctl::{self, fields, json};
use crate::output::key_value::Key;
use crate::output::{Auto, Cell, Id, Lines, Output, Table, Text, Tone, View};
use crate::settings::options::WriteOut;

/// The output of `endpoint hashkv`.
#[derive(Debug)]
pub struct HashkvOutput<'a>(pub &'a Hashes);

/// The output of `endpoint hashkv --backend`: hashes of the whole backend.
#[derive(Debug)]
pub struct BackendHashOutput<'a>(pub HashkvOutput<'a>);

#[derive(Debug)]
pub struct HashkvCompareOutput {
    /// The hashes of the last attempt.
    pub hashes: Hashes,
    pub verdict: HashVerdict,
    /// What differs between two members with different hashes, if it could be read.
    pub found: Option<DifferentKeys>,
}

/// The first keys that differ between two members.
#[derive(Debug)]
pub struct DifferentKeys {
    /// The endpoints of the members.
    pub members: [String; 2],
    pub revision: i64,
    /// Empty if only older revisions differ.
    pub keys: Vec<Vec<u8>>,
}

impl DifferentKeys {
    pub fn sentence(&self) -> String {
        let revision = self.revision;
        if self.keys.is_empty() {
            return format!(
                "the members differ only in older revisions: their keys are equal as of revision {revision}"
            );
        }
        let keys: Vec<_> = self.keys.iter().map(|key| printable(key)).collect();
        let noun = if keys.len() == 1 { "key" } else { "keys" };
        format!("the members differ, starting with the {noun} {}", keys.join(", "))
    }

    /// A hint with the command that shows all differing keys.
    pub fn hint(&self) -> Message {
        let [old, new] = &self.members;
        if old == new {
            return "put the members' own addresses in --endpoints to get a `diff` command that shows all differing keys".into();
        }
        let diff = Suggestion::on_cluster("diff").without_endpoints();
        let diff = diff.arg(old).arg(new).words("--rev").arg(self.revision);
        message!("`{}` shows all differing keys", diff.words("--values"))
    }
}

/// The output of `endpoint hashkv`. With jsonl each endpoint is a line.
#[derive(Serialize, JsonSchema)]
pub struct EndpointHashkvDocument<'a> {
    /// Whether each endpoint has returned a hash.
    ok: bool,
    /// The endpoints, in the order of the command line.
    endpoints: Vec<HashView<'a>>,
}

/// The output of `endpoint hashkv --compare`.
#[derive(Serialize, JsonSchema)]
pub struct HashkvCompareDocument<'a> {
    /// Whether the verdict is `equal`.
    ok: bool,
    /// Result of the comparison.
    verdict: HashVerdict,
    /// The result as a sentence with the members and their hashes.
    reason: String,
    /// The first keys that differ between two members; null if no hashes differ, or if the keys
    /// cannot be read.
    different_keys: Option<Vec<Key<'a>>>,
    /// The endpoints, in the order of the command line.
    endpoints: Vec<HashView<'a>>,
}

/// The hash of an endpoint.
#[derive(Serialize, JsonSchema)]
struct HashView<'a> {
    /// Endpoint, as on the command line.
    endpoint: &'a str,
    /// Member name; null if it is not known.
    name: Option<&'a str>,
    /// Whether there is a hash.
    ok: bool,
    /// Why there is no hash; null if there is one.
    error: Option<String>,
    /// The hash; null if there is none.
    hash: Option<MemberHash>,
}

/// The hash of a member.
#[derive(Serialize, JsonSchema)]
struct MemberHash {
    /// Cluster ID in hex.
    cluster_id: String,
    /// Member ID in hex.
    member_id: String,
    /// Current revision of the member.
    revision: i64,
    /// The hash.
    hash: u32,
    /// Revision of the hash: later changes are not part of it.
    hash_revision: i64,
    /// Revision of the last compaction, which the hash depends on; null without a compaction, and
    /// for a hash of the backend.
    compact_revision: Option<i64>,
}

fn views(hashes: &Hashes) -> Vec<HashView<'_>> {
    let endpoints =
        hashes.endpoints.iter().enumerate().map(|(index, (endpoint, answer))| HashView {
            endpoint,
            name: hashes.names.get(index),
            ok: answer.is_ok(),
            error: answer.as_ref().err().map(Error::reason),
            hash: answer.as_ref().ok().map(|hash| {
                let header = hash.header.unwrap_or_default();
                MemberHash {
                    cluster_id: Id(header.cluster_id).to_string(),
                    member_id: Id(header.member_id).to_string(),
                    revision: header.revision,
                    hash: hash.hash,
                    hash_revision: hashed_revision(hash, hashes.rev),
                    compact_revision: compacted_at(hash),
                }
            }),
        });
    endpoints.collect()
}

/// Builds the table. Its last column, titled `last`, shows the error if a hash is missing, and
/// `verdict` otherwise.
fn table(hashes: &Hashes, last: &'static str, verdict: &Cell) -> Table {
    let views = views(hashes);
    let names = views.iter().map(|view| view.name);
    let expendable = names::expendable(&["ID", "ENDPOINT", "COMPACTED AT"], names);
    let text = |number: Option<i64>| number.map_or_else(String::new, |number| number.to_string());
    let mut table =
        Table::new(&["ENDPOINT", "NAME", "ID", "HASH", "AT REVISION", "COMPACTED AT", last]);
    for view in views {
        let hash = view.hash.as_ref();
        table.row([
            view.endpoint.into(),
            view.name.unwrap_or_default().into(),
            hash.map_or("", |hash| &hash.member_id).into(),
            match hash {
                Some(hash) => hash.hash.into(),
                None => Cell::new("no hash", Tone::Bad),
            },
            text(hash.map(|hash| hash.hash_revision)).into(),
            text(hash.and_then(|hash| hash.compact_revision)).into(),
            match view.error {
                Some(error) => Cell::error(error),
                None => verdict.clone(),
            },
        ]);
    }
    table.of_members().expendable(expendable)
}

const ETCDCTL_COLUMNS: &[&str] = &["endpoint", "hash", "hash_revision"];

fn etcdctl_row((endpoint, hash): (&str, &PbHashKvResponse)) -> Vec<String> {
    vec![endpoint.to_owned(), hash.hash.to_string(), hash.hash_revision.to_string()]
}

impl View for HashkvOutput<'_> {
    fn view(&self) -> EndpointHashkvDocument<'_> {
        let endpoints = views(self.0);
        let ok = endpoints.iter().all(|endpoint| endpoint.ok);
        EndpointHashkvDocument { ok, endpoints }
    }
}

impl Output for HashkvOutput<'_> {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_PROTOBUF;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        for (endpoint, hash) in self.0.answered() {
            writeln!(out, "{endpoint}, {}, {}", hash.hash, hashed_revision(hash, self.0.rev))?;
        }
        Ok(())
    }

    fn table(&self) -> Table {
        table(self.0, "ERROR", &Cell::error(""))
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        out.all(views(self.0))
    }

    /// Writes only the endpoints that responded, as etcdctl does.
    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Fields => self.0.answered().try_for_each(|(endpoint, hash)| {
                fields::header(out, hash.header)?;
                fields::quoted(out, "Endpoint", endpoint.as_bytes())?;
                fields::bare(out, "Hash", hash.hash)?;
                fields::bare(out, "HashRevision", hash.hash_revision)?;
                writeln!(out)
            }),
            WriteOut::Json => json::write(out, &self.0.answered().collect::<Vec<_>>()),
            _ => {
                let rows = self.0.answered().map(etcdctl_row).collect();
                etcdctl::table::write(format, out, ETCDCTL_COLUMNS, rows)
            }
        }
    }
}

impl View for BackendHashOutput<'_> {
    fn view(&self) -> EndpointHashkvDocument<'_> {
        self.0.view()
    }
}

impl Output for BackendHashOutput<'_> {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        self.0.plain(out)
    }

    fn table(&self) -> Table {
        self.0.table()
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        self.0.lines(out)
    }
}

impl HashkvCompareOutput {
    /// Describes the verdict and the members grouped by hash, followed by `failures`.
    fn sentence(&self, failures: impl IntoIterator<Item = String>) -> String {
        let mut groups: BTreeMap<_, Vec<&str>> = BTreeMap::new();
        for (index, hash) in self.hashes.by_index() {
            let revision = hashed_revision(hash, self.hashes.rev);
            let group = groups.entry((revision, compacted_at(hash), hash.hash));
            group.or_default().push(self.hashes.label(index));
        }
        let groups = groups.iter().map(|((revision, compacted, hash), names)| {
            let hash = format!("{}: hash {hash} at revision {revision}", names.join(", "));
            match compacted {
                Some(compacted) => format!("{hash}, compacted at {compacted}"),
                None => hash,
            }
        });
        let reasons: Vec<_> = groups.chain(failures).collect();
        if reasons.is_empty() {
            return self.verdict.words().to_owned();
        }
        format!("{}: {}", self.verdict.words(), reasons.join("; "))
    }
}

impl View for HashkvCompareOutput {
    fn view(&self) -> HashkvCompareDocument<'_> {
        HashkvCompareDocument {
            ok: self.verdict == HashVerdict::Equal,
            verdict: self.verdict,
            reason: self.sentence(self.hashes.missing()),
            different_keys: self
                .found
                .as_ref()
                .map(|found| found.keys.iter().map(Key::from).collect()),
            endpoints: views(&self.hashes),
        }
    }
}

impl Output for HashkvCompareOutput {
    const AUTO: Auto = Auto::Table;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        out.sentence(&self.sentence([]))
    }

    fn table(&self) -> Table {
        let verdict = Cell::verdict(self.verdict.words(), self.verdict == HashVerdict::Equal);
        table(&self.hashes, "VERDICT", &verdict)
    }
}

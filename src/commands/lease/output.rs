//! The output of the commands for leases.

use std::io::{self, Write};

use etcd_client::proto::{
    PbLeaseGrantResponse, PbLeaseKeepAliveResponse, PbLeaseLeasesResponse, PbLeaseRevokeResponse,
    PbLeaseTimeToLiveResponse, PbResponseHeader,
};
use etcdtool_client::base::printable;
use etcdtool_client::lease::hex_id;
use prost::Message;
use schemars::JsonSchema;
use serde::Serialize;

use crate::output::etcdctl::json::{self, Always, GoValue, go_structs};
use crate::output::etcdctl::{self, fields};
use crate::output::key_value::Key;
use crate::output::{
    Auto, Cell, Header, LeaseId, List, ListPart, Output, Table, Text, human_duration, table,
};
use crate::settings::options::WriteOut;

/// The output of `lease grant`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LeaseGrantOutput {
    /// Response header.
    header: Header,
    /// Lease ID in hex.
    id: LeaseId,
    /// TTL in seconds; not shorter than the cluster's minimum.
    pub ttl: i64,
}

impl From<PbLeaseGrantResponse> for LeaseGrantOutput {
    fn from(lease: PbLeaseGrantResponse) -> Self {
        Self { header: lease.header.into(), id: LeaseId(lease.id), ttl: lease.ttl }
    }
}

impl Output for LeaseGrantOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let Self { id, ttl, .. } = self;
        if out.audience().is_person() {
            return writeln!(out, "granted lease {id} for {}", human_duration(*ttl));
        }
        writeln!(out, "lease {id} granted with TTL({ttl}s)")
    }

    fn table(&self) -> Table {
        table!("LEASE" => self.id, "TTL" => Cell::seconds(self.ttl))
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => write_fields(out, self.header, self.id, self.ttl),
            _ => json_or_header(format, out, self, self.header),
        }
    }
}

/// The output of `lease keep-alive`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LeaseKeepAliveOutput {
    /// Response header.
    header: Header,
    /// Lease ID in hex.
    id: LeaseId,
    /// New TTL in seconds.
    ttl: i64,
}

impl From<PbLeaseKeepAliveResponse> for LeaseKeepAliveOutput {
    fn from(lease: PbLeaseKeepAliveResponse) -> Self {
        Self { header: lease.header.into(), id: LeaseId(lease.id), ttl: lease.ttl }
    }
}

impl Output for LeaseKeepAliveOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let Self { id, ttl, .. } = self;
        if out.audience().is_person() {
            return writeln!(out, "renewed lease {id} for {}", human_duration(*ttl));
        }
        writeln!(out, "lease {id} keepalived with TTL({ttl})")
    }

    fn table(&self) -> Table {
        table!("LEASE" => self.id, "TTL" => Cell::seconds(self.ttl))
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => write_fields(out, self.header, self.id, self.ttl),
            _ => json_or_header(format, out, self, self.header),
        }
    }
}

/// The output of `lease revoke`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LeaseRevokeOutput {
    /// Response header. If the lease had keys, its revision is the one that deleted them.
    header: Header,
    /// Lease ID in hex.
    id: LeaseId,
    /// Whether the lease was revoked; false if `--if-exists` found no lease.
    revoked: bool,
}

impl LeaseRevokeOutput {
    pub fn new(id: i64, response: &PbLeaseRevokeResponse) -> Self {
        Self { header: response.header.into(), id: LeaseId(id), revoked: true }
    }

    pub(super) fn already_gone(id: i64, header: Option<PbResponseHeader>) -> Self {
        Self { header: header.into(), id: LeaseId(id), revoked: false }
    }
}

impl Output for LeaseRevokeOutput {
    const WRITE_OUT: &'static [WriteOut] = &[WriteOut::Simple, WriteOut::Fields, WriteOut::Json];

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        if !self.revoked {
            return writeln!(out, "lease {} does not exist", self.id);
        }
        if out.audience().is_person() {
            return writeln!(out, "revoked lease {}", self.id);
        }
        writeln!(out, "lease {} revoked", self.id)
    }

    fn table(&self) -> Table {
        if self.revoked {
            table!("REVOKED LEASE" => self.id)
        } else {
            table!("LEASE" => self.id, "RESULT" => "not found")
        }
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => fields::header(out, self.header),
            _ => json::write(out, self),
        }
    }
}

/// The output of `lease timetolive`.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LeaseTimetoliveOutput {
    /// Response header.
    header: Header,
    /// Lease ID in hex.
    id: LeaseId,
    /// Remaining time in seconds.
    pub ttl: i64,
    /// TTL in seconds, to which each renewal resets the remaining time.
    granted_ttl: i64,
    /// The attached keys; null without `--keys`.
    keys: Option<Vec<Key<'static>>>,
}

impl LeaseTimetoliveOutput {
    pub fn new(lease: PbLeaseTimeToLiveResponse, with_keys: bool) -> Self {
        Self {
            header: lease.header.into(),
            id: LeaseId(lease.id),
            ttl: lease.ttl,
            granted_ttl: lease.granted_ttl,
            keys: with_keys.then(|| lease.keys.into_iter().map(Key::from).collect()),
        }
    }
}

impl Output for LeaseTimetoliveOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let Self { id, granted_ttl, ttl, .. } = self;
        if (*granted_ttl, *ttl) == (0, -1) {
            return writeln!(out, "lease {id} already expired");
        }
        if out.audience().is_person() {
            let left = human_duration(*ttl);
            let granted = human_duration(*granted_ttl);
            writeln!(out, "lease {id} expires in {left}, granted for {granted}")?;
            for key in self.keys.iter().flatten() {
                writeln!(out, "  {}", printable(key.bytes()))?;
            }
            return Ok(());
        }
        write!(out, "lease {id} granted with TTL({granted_ttl}s), remaining({ttl}s)")?;
        if let Some(keys) = &self.keys {
            let keys: Vec<_> = keys.iter().map(Key::bytes).collect();
            out.write_all(b", attached keys([")?;
            out.write_all(&keys.join(&b' '))?;
            out.write_all(b"])")?;
        }
        writeln!(out)
    }

    fn table(&self) -> Table {
        let ttl = Cell::seconds(self.ttl);
        let granted_ttl = Cell::seconds(self.granted_ttl);
        let Some(keys) = &self.keys else {
            return table!("LEASE" => self.id, "TTL" => ttl, "GRANTED TTL" => granted_ttl);
        };
        let keys: Vec<_> = keys.iter().map(|key| printable(key.bytes())).collect();
        table!("LEASE" => self.id, "TTL" => ttl, "GRANTED TTL" => granted_ttl, "KEYS" => Cell::unwrapped(keys.join("\n")))
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        match format {
            WriteOut::Simple => self.plain(out),
            WriteOut::Fields => {
                write_fields(out, self.header, self.id, self.ttl)?;
                fields::bare(out, "GrantedTTL", self.granted_ttl)?;
                for key in self.keys.iter().flatten() {
                    fields::quoted(out, "Key", key.bytes())?;
                }
                Ok(())
            }
            _ => json_or_header(format, out, self, self.header),
        }
    }
}

/// The output of `lease list`. With jsonl each lease is a line.
#[derive(Debug, Serialize, JsonSchema)]
pub struct LeaseListOutput {
    /// Response header.
    header: Header,
    /// The leases, ordered by ID.
    // Always empty, because the leases are printed as they arrive.
    leases: Vec<Lease>,
    /// The IDs, which are all that etcdctl shows.
    #[serde(skip)]
    pub response: PbLeaseLeasesResponse,
    /// Whether the table has the names of keys.
    #[serde(skip)]
    pub has_key_names: bool,
}

impl From<PbLeaseLeasesResponse> for LeaseListOutput {
    fn from(response: PbLeaseLeasesResponse) -> Self {
        Self { header: response.header.into(), leases: Vec::new(), response, has_key_names: false }
    }
}

/// A lease.
#[derive(Debug, Serialize, JsonSchema)]
pub struct Lease {
    /// Lease ID in hex.
    id: LeaseId,
    /// Remaining time in seconds.
    ttl: i64,
    /// TTL in seconds, to which each renewal resets the remaining time.
    granted_ttl: i64,
    /// Number of attached keys; null if the user may not read all of them.
    pub keys: Option<usize>,
    /// The keys that the table names, in byte order.
    #[serde(skip)]
    first_keys: Vec<Vec<u8>>,
}

/// Maximum number of keys that the table names for a lease, except with `-o wide`.
const MAX_NAMED: usize = 3;

impl Lease {
    pub fn new(lease: &PbLeaseTimeToLiveResponse, has_keys: bool) -> Self {
        let mut keys = lease.keys.clone();
        keys.sort_unstable();
        Self {
            id: LeaseId(lease.id),
            ttl: lease.ttl,
            granted_ttl: lease.granted_ttl,
            keys: has_keys.then_some(keys.len()),
            first_keys: keys,
        }
    }

    /// Forgets all but the first few keys.
    pub(super) fn shorten(&mut self) {
        self.first_keys.truncate(MAX_NAMED);
    }

    /// The names of the first keys, or the number of keys.
    fn describe_keys(&self, has_names: bool) -> String {
        let count = match self.keys {
            None => return "unknown".to_owned(),
            Some(count) if !has_names => return count.to_string(),
            Some(count) => count,
        };
        let mut lines: Vec<_> =
            self.first_keys.iter().map(|key| printable(key).into_owned()).collect();
        let more = count.saturating_sub(self.first_keys.len());
        if more > 0 {
            lines.push(format!("… and {more} more (-o wide shows all)"));
        }
        lines.join("\n")
    }
}

impl List for LeaseListOutput {
    const AUTO: Auto = Auto::Table;
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;
    const ITEMS: &'static str = "leases";
    type Item<'i> = &'i Lease;

    fn view(&self, lease: Self::Item<'_>) -> impl Serialize {
        lease
    }

    fn plain(&self, lease: &Lease, out: &mut Text<'_>) -> io::Result<()> {
        let Lease { id, ttl, granted_ttl, .. } = lease;
        let keys = lease.describe_keys(false);
        writeln!(
            out,
            "lease {id} granted with TTL({granted_ttl}s), remaining({ttl}s), attached keys({keys})"
        )
    }

    fn table<'i>(&self, leases: impl IntoIterator<Item = &'i Lease>) -> Table {
        table!(leases, |lease| {
            "LEASE" => lease.id,
            "TTL" => Cell::seconds(lease.ttl),
            "GRANTED TTL" => Cell::seconds(lease.granted_ttl),
            "KEYS" => Cell::unwrapped(lease.describe_keys(self.has_key_names)),
        })
        .expendable(["GRANTED TTL"])
        .if_empty("no leases")
    }

    /// Writes the whole list at the beginning, because etcdctl shows only the IDs and the response
    /// already has them all.
    fn write_out(
        &self,
        format: WriteOut,
        part: ListPart<&Lease>,
        out: &mut Text<'_>,
    ) -> io::Result<()> {
        let PbLeaseLeasesResponse { header, leases } = &self.response;
        match (part, format) {
            (ListPart::Item { .. } | ListPart::End { .. }, _) => Ok(()),
            (ListPart::Begin, WriteOut::Simple) => {
                writeln!(out, "found {} leases", leases.len())?;
                leases.iter().try_for_each(|lease| writeln!(out, "{}", hex_id(lease.id)))
            }
            (ListPart::Begin, WriteOut::Fields) => {
                fields::header(out, header)?;
                leases.iter().try_for_each(|lease| fields::lease(out, "ID", lease.id))
            }
            (ListPart::Begin, _) => json_or_header(format, out, &self.response, header.into()),
        }
    }
}

// Go's client has its own structs for all lease responses except revoke, with the header's fields
// inlined.
go_structs! {
    LeaseGrantOutput as lease {
        ..lease.header,
        "ID": Always(&lease.id.0),
        "TTL": Always(&lease.ttl),
        "Error": Always(&""),
    }
    LeaseRevokeOutput as lease { "header": Some(lease.header) }
    LeaseTimetoliveOutput as lease {
        ..lease.header,
        "id": Always(&lease.id.0),
        "ttl": Always(&lease.ttl),
        "granted-ttl": Always(&lease.granted_ttl),
        "keys": Always(&lease.keys),
    }
    LeaseKeepAliveOutput as lease {
        ..lease.header,
        "ID": Always(&lease.id.0),
        "TTL": Always(&lease.ttl),
    }
}

fn write_fields(out: &mut Text<'_>, header: Header, id: LeaseId, ttl: i64) -> io::Result<()> {
    fields::header(out, header)?;
    fields::lease(out, "ID", id.0)?;
    fields::bare(out, "TTL", ttl)
}

/// Writes JSON, or only the header for `protobuf`, because the header is the only part of Go's
/// lease structs that can be encoded.
fn json_or_header(
    format: WriteOut,
    out: &mut Text<'_>,
    response: &impl GoValue,
    header: Header,
) -> io::Result<()> {
    match format {
        WriteOut::Protobuf => out.write_all(&PbResponseHeader::from(header).encode_to_vec()),
        _ => json::write(out, response),
    }
}

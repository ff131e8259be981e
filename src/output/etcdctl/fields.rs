//! etcdctl's format `fields`: one `"Name" : value` per line.

use std::fmt::Display;
use std::io::{self, Write};

use etcdtool_client::base::golang::quote::quote;
use etcdtool_client::kv::Pair;
use etcdtool_client::lease::hex_id;

use crate::output::{Header, Text};

pub(crate) fn bare(out: &mut Text<'_>, name: &str, value: impl Display) -> io::Result<()> {
    writeln!(out, "\"{name}\" : {value}")
}

pub(crate) fn quoted(out: &mut Text<'_>, name: &str, value: &[u8]) -> io::Result<()> {
    writeln!(out, "\"{name}\" : {}", quote(value))
}

/// The ID of a member or cluster.
pub(crate) fn id(out: &mut Text<'_>, name: &str, id: u64) -> io::Result<()> {
    if out.hex { writeln!(out, "\"{name}\" : {id:x}") } else { bare(out, name, id) }
}

pub(crate) fn lease(out: &mut Text<'_>, name: &str, lease: i64) -> io::Result<()> {
    if out.hex { bare(out, name, hex_id(lease)) } else { bare(out, name, lease) }
}

/// The response header; without its revision if that is 0.
pub(crate) fn header(out: &mut Text<'_>, header: impl Into<Header>) -> io::Result<()> {
    let header = header.into();
    id(out, "ClusterID", header.cluster_id.0)?;
    id(out, "MemberID", header.member_id.0)?;
    if header.revision > 0 {
        bare(out, "Revision", header.revision)?;
    }
    bare(out, "RaftTerm", header.raft_term)
}

/// A key, its value and its metadata. `prefix` is "Prev" for the previous value.
pub(crate) fn key_value<'a>(
    out: &mut Text<'_>,
    prefix: &str,
    kv: impl Into<Pair<'a>>,
) -> io::Result<()> {
    let kv = kv.into();
    let name = |field: &str| format!("{prefix}{field}");
    quoted(out, &name("Key"), kv.key)?;
    bare(out, &name("CreateRevision"), kv.create_revision)?;
    bare(out, &name("ModRevision"), kv.mod_revision)?;
    bare(out, &name("Version"), kv.version)?;
    quoted(out, &name("Value"), kv.value)?;
    lease(out, &name("Lease"), kv.lease)
}

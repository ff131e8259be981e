//! Describes the content of a file that is about to be replaced.

use std::fs::File;
use std::io::BufReader;
use std::path::Path;

use etcd_files::{Backend, MappedFile, Member};
use etcdtool_client::base::{printable, readable_size, time};

use crate::records::{ReadOptions, RecordFormat, Records, open_text};

/// For example `snapshot of m1, m2 and m3 at revision 55, 70 kB, written
/// 2026-08-01T12:00:00Z`. None for a missing or empty file.
pub fn describe(path: &Path) -> Option<String> {
    let metadata = path.metadata().ok()?;
    if !metadata.is_file() || metadata.len() == 0 {
        return None;
    }
    let size = readable_size(metadata.len());
    let written = metadata.modified().map_or(0, time::unix);
    let file = format!("{size}, written {}", time::date_and_time(written));
    Some(match snapshot(path).or_else(|| export(path)) {
        Some(content) => format!("{content}, {file}"),
        None => file,
    })
}

fn snapshot(path: &Path) -> Option<String> {
    let file = MappedFile::open(path).ok()?;
    let backend = Backend::parse(&file).ok()?;
    let members = backend.members().ok()?;
    let names: Vec<_> = members.iter().map(name).collect();
    let revision = backend.revision().ok()?;
    Some(if names.is_empty() {
        format!("snapshot at revision {revision}")
    } else {
        format!("snapshot of {} at revision {revision}", names.join(", "))
    })
}

/// The member's name, or its client URL if it has no name or etcd's default name.
fn name(member: &Member) -> String {
    let name = match (&*member.name, member.client_urls.first()) {
        ("" | "default", Some(url)) => url,
        _ => &member.name,
    };
    printable(name.as_bytes()).into_owned()
}

fn export(path: &Path) -> Option<String> {
    let text = open_text(BufReader::new(File::open(path).ok()?), None).ok()?;
    let records = Records::open(text, &ReadOptions::new(RecordFormat::Jsonl)).ok()?;
    let header = records.header()?;
    let revision = header.revision;
    Some(match header.cluster_id {
        // An export made from a snapshot has no cluster ID.
        0 => format!("export at revision {revision}"),
        cluster => format!("export of cluster {cluster:x} at revision {revision}"),
    })
}

//! Writes each key to a file of its own, in a directory that `import` reads back exactly.

use std::io;
use std::path::Path;

use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::output::while_writing;
use etcdtool_client::base::{Progress, printable, to_hex};
use etcdtool_client::kv::Pair;
use etcdtool_client::{Error, Result};
use ring::digest::{Context, SHA256, digest};

use super::{DraftDirectory, Exported};
use crate::read::scan::Scan;
use crate::records::{JsonValue, Layout, Written, check_file_name};

#[derive(Clone, Debug)]
pub struct FilesExport {
    /// The beginning of each key, which is not part of its file's path.
    pub strip_prefix: Vec<u8>,
    /// With [`Layout::Json`], the name of a JSON object or array gets the extension `.json`.
    pub layout: Layout,
    /// Whether keys with a lease are written without it. Otherwise they are left out.
    pub drops_leases: bool,
}

/// Writes the rest of the scan into the draft. The checksum covers a line per file, as `sha256sum`
/// prints it.
pub async fn export_files(
    scan: &mut Scan,
    options: &FilesExport,
    draft: &mut DraftDirectory,
    progress: &Progress,
) -> Result<Exported> {
    let (mut keys, mut size, mut left_out) = (0, 0, 0);
    let mut listing = Context::new(&SHA256);
    while let Some(held) = scan.next_held().await? {
        for pair in held.chunk.pairs() {
            let pair = pair?;
            if pair.lease != 0 && !options.drops_leases {
                left_out += 1;
                continue;
            }
            let name = &file_name(pair, options)?;
            let written = while_writing(pair.value.len(), || draft.write(path(name)?, pair.value));
            written.map_err(|error| unwritten(pair.key, &error))?;

            keys += 1;
            size += pair.value.len() as u64;
            let checksum = to_hex(digest(&SHA256, pair.value).as_ref());
            listing.update(&[checksum.as_bytes(), b"  ", name.as_slice(), b"\n"].concat());
            // Let the caller notice a signal, because the files of one chunk can take seconds.
            tokio::task::coop::consume_budget().await;
        }
        progress.advance(held.read);
    }
    let written = Written { keys, bytes: size, sha256: to_hex(listing.finish().as_ref()) };
    Ok(Exported { written, size, left_out })
}

pub(super) fn strip<'a>(key: &'a [u8], prefix: &[u8]) -> Result<&'a [u8]> {
    key.strip_prefix(prefix).ok_or_else(|| {
        let (key, prefix) = (printable(key), printable(prefix));
        let message =
            format!("cannot strip '{prefix}' from '{key}': the key does not have that prefix");
        Error::failed(message).hint("select the keys with --prefix")
    })
}

/// The path of the key's file below the directory.
fn file_name(Pair { key, value, .. }: Pair<'_>, options: &FilesExport) -> Result<Vec<u8>> {
    let mut name = strip(key, &options.strip_prefix)?.to_vec();
    let is_document = options.layout == Layout::Json && JsonValue::of_stored(value).is_some();
    if is_document && check_file_name(&name).is_ok() {
        name.extend(b".json");
    } else if options.layout.document(&name).is_some() {
        let reason = "its value is not a JSON object or array, but apply would read it as a document because of its extension";
        return Err(no_file(key, reason).hint("export the keys without --documents"));
    }
    match check_file_name(&name) {
        Ok(()) => Ok(name),
        Err(reason) if name.starts_with(b"/") => {
            Err(no_file(key, reason)
                .hint("add the name's leading slash to the end of --strip-prefix"))
        }
        // Suggest `--match` only here, because `import --prune` spares only these missing keys.
        Err(reason) => Err(no_file(key, reason).hint(
            "leave the key out with --match '!GLOB', or export JSON lines, which can hold any key",
        )),
    }
}

#[cfg(unix)]
fn path(name: &[u8]) -> io::Result<&Path> {
    use std::os::unix::ffi::OsStrExt;
    Ok(Path::new(std::ffi::OsStr::from_bytes(name)))
}

#[cfg(not(unix))]
fn path(name: &[u8]) -> io::Result<&Path> {
    str::from_utf8(name).map(Path::new).map_err(io::Error::other)
}

fn unwritten(key: &[u8], error: &io::Error) -> Error {
    match error.kind() {
        io::ErrorKind::AlreadyExists => no_file(
            key,
            "its path conflicts with another key's file, or this file system cannot tell their names apart",
        ),
        io::ErrorKind::InvalidFilename | io::ErrorKind::InvalidInput => {
            no_file(key, "the file system does not allow its name")
                .local_cause(system_reason(error))
        }
        _ => Error::failed(format!("saving '{}' failed; no file was kept", printable(key)))
            .local_cause(system_reason(error)),
    }
}

fn no_file(key: &[u8], reason: &str) -> Error {
    Error::failed(format!("cannot export '{}' as a file: {reason}", printable(key)))
        .hint("rename the key, or export JSON lines, which can hold any key")
}

//! Detects by its first bytes whether a file is a snapshot, and what it is otherwise.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcd_files::MAGIC;
use etcdtool_client::base::files::{Compression, EXPORT_START, is_encrypted};
use etcdtool_client::base::{Message, Suggestion, message, printable, shell_word};

/// File formats that can contain a snapshot: their first bytes, a description, and how to get at
/// the snapshot.
const CONTAINERS: &[(&[u8], &str, Remedy)] = &[
    (
        b"SQLite format 3\0",
        "an SQLite file, in which kine stores the data of k3s and k0s",
        Remedy::Text(
            "read it through kine instead: --endpoints unix:///var/lib/rancher/k3s/server/kine.sock, or unix:///run/k0s/kine/kine.sock:2379",
        ),
    ),
    (b"BZh", "a bzip2 file", Remedy::Unpack("bzip2 -dc")),
    (b"\x04\x22\x4d\x18", "an lz4 file", Remedy::Unpack("lz4 -dc")),
    (b"7z\xbc\xaf\x27\x1c", "a 7z archive", Remedy::Unpack("7z x -so")),
    (b"-----BEGIN PGP", "encrypted by GnuPG", Remedy::Unpack("gpg -d")),
    (b"Salted__", "encrypted by OpenSSL", Remedy::Text("decrypt it with `openssl enc -d`")),
];

const DOWNLOAD: Remedy = Remedy::Text("download it again, with `curl --fail` or a new link");

/// What to do with a file that is no snapshot.
#[derive(Clone, Copy)]
pub(super) enum Remedy {
    Text(&'static str),
    /// Pipe the output of this command, which takes the file as its last argument.
    Unpack(&'static str),
    Untar,
    Import,
}

impl Remedy {
    /// The hint for this remedy. `file` is `None` for standard input.
    pub(super) fn hint(self, file: Option<&str>) -> Message {
        match self {
            Self::Text(text) => text.into(),
            Self::Unpack(command) => {
                let check = Suggestion::local("snapshot check -");
                let file = file.map(|file| format!(" {}", shell_word(file))).unwrap_or_default();
                message!("`{command}{file} | {}`", check)
            }
            Self::Untar => message!(
                "{}, if the archive contains a single file",
                Self::Unpack("tar -xOf").hint(file)
            ),
            Self::Import => {
                let import =
                    file.iter().fold(Suggestion::on_cluster("import"), Suggestion::operand);
                message!("`{}` compares it with the cluster", import.words("--dry-run"))
            }
        }
    }
}

/// Whether a file in an archive can be or contain a database, whose first page may be damaged.
pub fn can_be_database(start: &[u8]) -> bool {
    is_container(start) || kind_of(start).is_none()
}

/// Whether the file must be unpacked or decrypted before its content can be judged.
pub fn is_container(start: &[u8]) -> bool {
    container_of(start).is_some()
}

/// Detects a file that another program must unpack or decrypt. Returns a description and the
/// remedy.
pub(super) fn container_of(start: &[u8]) -> Option<(String, Remedy)> {
    if is_database(start) {
        return None;
    }
    if start.get(257..262) == Some(b"ustar") {
        return Some(("a tar archive".to_owned(), Remedy::Untar));
    }
    if is_base64(start.trim_prefix(b"\xEF\xBB\xBF").trim_ascii_start()) {
        return Some(("a base64-encoded snapshot".to_owned(), Remedy::Unpack("base64 -d")));
    }
    if is_encrypted(start) {
        let hint = "pass the key file with --identity to decrypt it";
        return Some(("encrypted by age".to_owned(), Remedy::Text(hint)));
    }
    let (_, kind, remedy) = CONTAINERS.iter().find(|(magic, ..)| start.starts_with(magic))?;
    Some(((*kind).to_owned(), *remedy))
}

/// Detects a file that contains no snapshot. Returns a description and the remedy.
pub(super) fn kind_of(start: &[u8]) -> Option<(String, Remedy)> {
    if is_database(start) {
        return None;
    }
    if start.is_empty() {
        let hint = "copy or download it again, or use another snapshot";
        return Some(("empty".to_owned(), Remedy::Text(hint)));
    }
    if start.starts_with(EXPORT_START) {
        return Some(("an export of keys".to_owned(), Remedy::Import));
    }

    // Accept invalid UTF-8 at the very end, because the sample can stop in the middle of a
    // character.
    let chunk = start.utf8_chunks().next()?;
    let is_text = chunk.valid().len() + chunk.invalid().len() == start.len();
    let text = chunk.valid().trim_start_matches('\u{feff}').trim_start();
    if !is_text || text.is_empty() || text.contains(|c: char| c.is_control() && !c.is_whitespace())
    {
        return None;
    }

    let element = |name: &str| {
        let (_, rest) = text.split_once(&format!("<{name}>"))?;
        Some(rest.split('<').next().unwrap_or_default())
    };
    let lower = text.get(..text.len().min(15)).unwrap_or_default().to_lowercase();
    Some(match element("Code") {
        Some(code) => {
            let message = element("Message").unwrap_or_default();
            let answer = printable(format!("{code}: {message}").as_bytes()).into_owned();
            (format!("an error message from an object store ({answer})"), DOWNLOAD)
        }
        None if lower.starts_with("<!doctype html") || lower.starts_with("<html") => {
            ("a web page".to_owned(), DOWNLOAD)
        }
        None => {
            let line: String = text.lines().next().unwrap_or_default().chars().take(60).collect();
            let line = printable(line.as_bytes()).into_owned();
            (
                format!("text that begins with {line}"),
                Remedy::Text("use the file that `snapshot save` wrote"),
            )
        }
    })
}

/// Whether it is a database, perhaps of a machine with another byte order.
pub(super) fn is_database(start: &[u8]) -> bool {
    let magic = start.get(16..20);
    magic == Some(&MAGIC.to_le_bytes()) || magic == Some(&MAGIC.to_be_bytes())
}

/// Whether the text encodes a snapshot, perhaps a compressed one.
fn is_base64(text: &[u8]) -> bool {
    let start = text.get(..32).map(|start| STANDARD.decode(start));
    matches!(start, Some(Ok(start)) if is_database(&start) || Compression::of(&start).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_files_are_named() {
        let database = [&[0; 16], &MAGIC.to_ne_bytes()[..], &[0; 100]].concat();
        let tar = [&[b'x'; 257][..], b"ustar\0", &[0; 100]].concat();
        for (start, expected) in [
            (&b""[..], "empty"),
            (b"BZh91AY&SY", "a bzip2 file"),
            (&tar, "a tar archive"),
            (STANDARD.encode(&database).as_bytes(), "a base64-encoded snapshot"),
            (b"H4sIAAAAAAAAA+3BMQEAAADCoPVPbQ0PoAAAAAAA", "a base64-encoded snapshot"),
            (
                b"<?xml version=\"1.0\"?>\n<Error><Code>NoSuchKey</Code><Message>Gone\x1b</Message>",
                "",
            ),
            (
                b"<Error><Code>NoSuchKey</Code><Message>It is gone</Message>",
                "an error message from an object store (NoSuchKey: It is gone)",
            ),
            (b"<!DOCTYPE HTML>\n", "a web page"),
            (b"{\"a\": 1}\n", "text that begins with {\"a\": 1}"),
            (&database, ""),
            (&[0; 512], ""),
            (&[7; 512], ""),
        ] {
            let kind = container_of(start).or(kind_of(start)).map(|(kind, _)| kind);
            assert_eq!(kind.unwrap_or_default(), expected, "{start:?}");
        }
    }
}

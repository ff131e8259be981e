//! Files that appear only once they are complete, compressed and encrypted files, and text in any
//! encoding.

mod compression;
mod draft;
mod encoding;
mod encryption;
mod links;
mod locked;
mod peek;
mod private;
mod saved;
mod secret_name;
mod target;
mod text;
mod zip;

pub use compression::{Compression, is_unsupported};
pub use draft::{Draft, exists, sync_folder_of, sync_parent};
pub use encoding::{Encoder, Encoding, Form, compressor};
pub use encryption::{Identities, Recipients, Undecryptable, is_encrypted};
pub use links::behind_links;
pub use locked::Locked;
pub use peek::{Peeked, peek, peek_until};
pub use private::{create_private_folder, open_private, private};
pub use saved::{LARGE, Limited, MEDIUM, SMALL, SavedFile, read_at_most, read_line_at_most};
pub use secret_name::{shown_name, shown_password_file, without_url_secrets};
pub use target::{OutputTarget, is_stdout, is_stream};
pub use text::{Decoded, NotText, TextStream};

/// How every export of keys begins.
pub const EXPORT_START: &[u8] = br#"{"format":"etcdtool-records","#;

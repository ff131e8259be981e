//! Detects that the shell has expanded `--from backups/*.db` to several files. The second one would
//! become a key, the end of a range or an output file.

use std::ffi::OsString;
use std::path::Path;

use etcdtool_backups::snapshot::open::Content;
use etcdtool_client::Error;

use crate::commands::shared::overwrite::is_part_of_backup;

pub(in crate::cli) fn error(words: &[OsString]) -> Option<Error> {
    let options = words.iter().take_while(|word| *word != "--");
    let mut files = options.skip_while(|word| *word != "--from").skip(1).map(Path::new);
    let first = files.next()?;
    // A glob matches neither the same file twice nor one inside another match.
    let second = files.next().filter(|second| !second.starts_with(first))?;

    let is_snapshot = Content::of_file(second).is_ok_and(|content| content != Content::Other);
    if !is_snapshot && !is_part_of_backup(second) {
        return None;
    }

    let message = format!(
        "a glob probably matched several files: --from takes only {}, so {} became a separate argument",
        first.display(),
        second.display()
    );
    let hint = if is_part_of_backup(first) {
        "to read the newest backup, pass its directory to --from"
    } else {
        "pass a single file to --from"
    };
    Some(Error::usage(message).hint(hint))
}

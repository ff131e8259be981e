//! Carries out the plan of `member set-aside`, and rolls it back after a failure.

use std::io::{self, ErrorKind};
use std::path::Path;

use etcdtool_client::base::error::system_reason;
use etcdtool_client::base::printable;
use etcdtool_client::{Error, Result};

use super::{Move, SetAsidePlan};
use crate::synced_rename::{RenameError, rename_and_sync};

const MOUNT_POINT_HINT: &str = "a mount point cannot be renamed: unmount it, mount an empty volume there, and run the command again before etcd starts";

/// The rename function: [`rename_and_sync`], or a replacement in tests.
type Rename<'a> = &'a mut dyn FnMut(&Path, &Path) -> std::result::Result<(), RenameError>;

/// Renames all directories or none. If the rollback fails too, the error names the directories that
/// stay renamed.
pub fn rename_all(plan: &SetAsidePlan) -> Result<()> {
    rename_all_with(plan, &mut rename_and_sync)
}

fn rename_all_with(plan: &SetAsidePlan, rename: Rename<'_>) -> Result<()> {
    for (done, Move { from, to }) in plan.moves.iter().enumerate() {
        match rename(from, to) {
            Ok(()) => {}
            Err(RenameError::NotSynced(cause)) if is_never_synced(&cause) => {}
            Err(RenameError::NotRenamed(cause)) => {
                let mut parts =
                    vec![format!("cannot rename {}: {}", shown(from), system_reason(&cause))];
                parts.extend(roll_back(plan, done, rename));
                let error = Error::failed(parts.join("; "));
                let is_mount_point = cause.kind() == ErrorKind::ResourceBusy;
                return Err(if is_mount_point { error.hint(MOUNT_POINT_HINT) } else { error });
            }
            Err(RenameError::NotSynced(cause)) => {
                // This rename has happened, so roll it back together with the earlier ones.
                let problems = roll_back(plan, done + 1, rename);
                let state = if problems.is_empty() {
                    "nothing was moved".to_owned()
                } else {
                    problems.join("; ")
                };
                let reason = system_reason(&cause);
                let message =
                    format!("cannot sync the rename of {}: {reason}; {state}", shown(from));
                return Err(Error::failed(message));
            }
        }
    }
    Ok(())
}

/// Whether the directory is unreadable, or its file system cannot sync directories. Failing for
/// that would leave no way to move the data. A crash can then undo one rename and keep the other.
fn is_never_synced(cause: &io::Error) -> bool {
    matches!(
        cause.kind(),
        ErrorKind::PermissionDenied | ErrorKind::InvalidInput | ErrorKind::Unsupported
    )
}

/// Undoes the first `done` moves. Returns a sentence for each directory that is not safely back.
fn roll_back(plan: &SetAsidePlan, done: usize, rename: Rename<'_>) -> Vec<String> {
    let mut problems = Vec::new();
    let mut moves = plan.rollback(done);
    while let Some(back) = moves.next() {
        match rename(&back.from, &back.to) {
            Ok(()) => {}
            Err(RenameError::NotSynced(_)) => problems.push(format!(
                "{} was moved back, but may be at {} after a crash",
                shown(&back.to),
                shown(&back.from)
            )),
            Err(RenameError::NotRenamed(_)) => {
                // Leave the remaining directories aside too. Otherwise the database would return
                // without its log, and the printed undo command would no longer work.
                for left in std::iter::once(back).chain(moves) {
                    problems.push(format!("{} is now at {}", shown(&left.to), shown(&left.from)));
                }
                break;
            }
        }
    }
    problems
}

fn shown(path: &Path) -> String {
    printable(path.as_os_str().as_encoded_bytes()).into_owned()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;
    use std::fs;
    use std::path::PathBuf;

    use super::*;

    /// The result of one call of the rename function.
    #[derive(Clone, Copy)]
    enum Call {
        Succeeds,
        RenameFails(ErrorKind),
        SyncFails,
    }
    use Call::{RenameFails, Succeeds, SyncFails};

    fn plan_in(root: &Path) -> SetAsidePlan {
        let aside =
            |name: &str| Move { from: root.join(name), to: root.join(format!("{name}.old")) };
        SetAsidePlan {
            moves: vec![aside("member"), aside("wal")],
            doubt: None,
            warnings: Vec::new(),
        }
    }

    /// Runs a plan that makes exactly these calls. Returns its error, and the names that exist
    /// afterwards.
    fn fail(calls: &[Call]) -> (Error, Vec<String>) {
        let mut names = BTreeSet::from(["member", "wal"].map(PathBuf::from));
        let mut calls = calls.iter();
        let mut rename = |from: &Path, to: &Path| {
            let call = *calls.next().unwrap();
            if let RenameFails(kind) = call {
                return Err(RenameError::NotRenamed(io::Error::new(kind, "refused")));
            }
            assert!(names.remove(from) && names.insert(to.to_owned()));
            match call {
                SyncFails => Err(RenameError::NotSynced(io::Error::other("disk error"))),
                _ => Ok(()),
            }
        };
        let error = rename_all_with(&plan_in(Path::new("")), &mut rename).unwrap_err();
        assert_eq!(calls.len(), 0);
        (error, names.iter().map(|name| shown(name)).collect())
    }

    #[test]
    fn all_directories_are_renamed() {
        let root = tempfile::tempdir().unwrap();
        let plan = plan_in(root.path());
        for Move { from, .. } in &plan.moves {
            fs::create_dir(from).unwrap();
        }
        rename_all(&plan).unwrap();
        assert!(plan.moves.iter().all(|Move { from, to }| !from.exists() && to.is_dir()));
    }

    #[test]
    fn directories_move_on_a_file_system_that_cannot_sync_them() {
        let mut renamed = Vec::new();
        let mut rename = |_: &Path, to: &Path| {
            renamed.push(shown(to));
            Err(RenameError::NotSynced(ErrorKind::InvalidInput.into()))
        };
        rename_all_with(&plan_in(Path::new("")), &mut rename).unwrap();
        assert_eq!(renamed, ["member.old", "wal.old"]);
    }

    #[test]
    fn mount_point_gets_a_hint_and_earlier_renames_are_rolled_back() {
        let (error, names) = fail(&[Succeeds, RenameFails(ErrorKind::ResourceBusy), Succeeds]);
        assert_eq!(error.message(), "cannot rename wal: refused");
        assert_eq!(error.hint_text(), Some(MOUNT_POINT_HINT));
        assert_eq!(names, ["member", "wal"]);
    }

    #[test]
    fn rename_whose_sync_fails_is_rolled_back() {
        for (calls, name) in [
            (&[SyncFails, Succeeds][..], "member"),
            (&[Succeeds, SyncFails, Succeeds, Succeeds][..], "wal"),
        ] {
            let (error, names) = fail(calls);
            let expected =
                format!("cannot sync the rename of {name}: disk error; nothing was moved");
            assert_eq!(error.message(), expected);
            assert_eq!(error.hint_text(), None);
            assert_eq!(names, ["member", "wal"]);
        }
    }

    #[test]
    fn rollback_whose_sync_fails_is_reported() {
        let (error, names) = fail(&[SyncFails, SyncFails]);
        assert_eq!(
            error.message(),
            "cannot sync the rename of member: disk error; member was moved back, but may be at member.old after a crash"
        );
        assert_eq!(names, ["member", "wal"]);
    }

    #[test]
    fn failed_rollback_names_the_directories_that_stay_aside() {
        let refused = RenameFails(ErrorKind::ReadOnlyFilesystem);
        let (error, names) = fail(&[Succeeds, refused, refused]);
        assert_eq!(error.message(), "cannot rename wal: refused; member is now at member.old");
        assert_eq!(names, ["member.old", "wal"]);

        let (error, names) = fail(&[Succeeds, SyncFails, refused]);
        assert_eq!(
            error.message(),
            "cannot sync the rename of wal: disk error; wal is now at wal.old; member is now at member.old"
        );
        assert_eq!(names, ["member.old", "wal.old"]);
    }
}

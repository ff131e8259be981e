//! The plan of `member set-aside`: which directories get which names, and the warnings.

mod renames;

use std::path::{Path, PathBuf};

use etcdtool_client::base::{message, shell_bytes};

pub use self::renames::rename_all;
use crate::causes::safety::{self, Blocker};
use crate::member_files::{MemberFiles, State, WriteVerdict};

/// Warning for every move, because the files do not show the flags of the next start. For example,
/// the first member of a kubeadm cluster lists only itself.
pub const EMPTY_CLUSTER: &str = "without its data, the member can bootstrap an empty cluster: before it starts, give it --initial-cluster-state existing and all members in --initial-cluster";
const NO_WAL: &str = "the data directory has no write-ahead log: if the member uses --wal-dir, move that directory as well, or the member will start with its old log";

#[derive(Debug, PartialEq, Eq)]
pub struct SetAsidePlan {
    pub moves: Vec<Move>,
    /// The reason why the files may hold writes that the cluster lacks, if there is one.
    pub doubt: Option<String>,
    pub warnings: Vec<&'static str>,
}

#[derive(Debug, PartialEq, Eq)]
pub struct Move {
    pub from: PathBuf,
    pub to: PathBuf,
}

/// Plans the moves for files that have passed [`safety::check_member`] and were compared with the
/// cluster.
///
/// `force` turns a failed comparison into a warning. `exists` checks whether a path is taken.
pub fn plan(
    files: &MemberFiles,
    force: bool,
    exists: impl Fn(&Path) -> bool,
) -> Result<SetAsidePlan, Blocker> {
    let doubt = tolerated_doubt(files, force)?;
    let mut warnings = Vec::new();
    if files.state == State::NoWalDir && files.applied_index > 0 {
        warnings.push(NO_WAL);
    }
    warnings.push(EMPTY_CLUSTER);
    let member = files.data_dir.join("member");
    let mut moves = vec![Move { from: member.clone(), to: free_name(&member, &exists) }];
    if let Some(wal) = &files.wal_dir
        && !wal.starts_with(&member)
    {
        moves.push(Move { from: wal.clone(), to: free_name(wal, &exists) });
    }
    Ok(SetAsidePlan { moves, doubt, warnings })
}

/// Returns [`SetAsidePlan::doubt`], or a blocker if the doubt is serious and `force` is not set.
fn tolerated_doubt(files: &MemberFiles, force: bool) -> Result<Option<String>, Blocker> {
    // Both results are common for a member that merely lags, so warn instead of stopping a script.
    if let WriteVerdict::Incomplete(reason) | WriteVerdict::Unconfirmed(reason) =
        &files.write_verdict
    {
        return Ok(Some(reason.clone()));
    }
    match safety::check_writes(files) {
        Ok(_) => Ok(None),
        Err(blocker) if force => Ok(Some(blocker.reason)),
        Err(Blocker { reason, next }) => {
            let next = message!("{}; --force moves the data anyway", next);
            Err(Blocker { reason, next })
        }
    }
}

impl SetAsidePlan {
    /// Builds a Unix shell command that moves all directories back. The command deletes nothing and
    /// is safe to repeat.
    pub fn undo(&self, database: &Path) -> String {
        let word = |path: &Path| shell_bytes(path.as_os_str().as_encoded_bytes());
        let aside: Vec<_> = self.moves.iter().map(|planned| word(&planned.to)).collect();
        let database = word(database);
        // `ls` fails once the directories are back, and `flock` fails while etcd runs, so the
        // command stops before it moves anything.
        let mut commands = vec![
            format!("ls -d {} >/dev/null", aside.join(" ")),
            format!(
                "{{ [ ! -e {database} ] || flock -n {database} true || ! echo 'stop etcd first'; }}"
            ),
        ];
        for Move { from, to } in &self.moves {
            let from = word(from);
            let to = word(to);
            commands
                .push(format!("{{ [ ! -e {from} ] || mv {from} {to}.undone; }} && mv {to} {from}"));
        }
        commands.join(" && ")
    }

    /// Returns the moves that undo the first `done` moves after a failure, so that etcd does not
    /// start on only some of its files.
    fn rollback(&self, done: usize) -> impl Iterator<Item = Move> {
        self.moves
            .iter()
            .take(done)
            .rev()
            .map(|Move { from, to }| Move { from: to.clone(), to: from.clone() })
    }
}

/// Returns the first unused name among `PATH.old`, `PATH.old2` and so on.
pub fn free_name(path: &Path, exists: impl Fn(&Path) -> bool) -> PathBuf {
    let numbered = |number: u32| {
        let mut name = path.as_os_str().to_owned();
        name.push(".old");
        if number > 1 {
            name.push(number.to_string());
        }
        PathBuf::from(name)
    };
    (1..u32::MAX).map(numbered).find(|name| !exists(name)).unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::causes::safety::tests::files;

    fn moved(from: &str, to: &str) -> Move {
        let (from, to) = (from.into(), to.into());
        Move { from, to }
    }

    fn plan_with_wal(wal: &str, taken: &[&str]) -> SetAsidePlan {
        let mut files = files();
        files.wal_dir = Some(wal.into());
        let exists = |path: &Path| taken.iter().any(|taken| path == Path::new(taken));
        plan(&files, false, exists).unwrap()
    }

    #[test]
    fn log_is_moved_by_itself_only_if_it_is_outside() {
        let member = || moved("/data/member", "/data/member.old");
        assert_eq!(plan(&files(), false, |_| false).unwrap().moves, [member()]);
        assert_eq!(plan_with_wal("/data/member/wal", &[]).moves, [member()]);
        assert_eq!(
            plan_with_wal("/data/member-wal", &[]).moves,
            [member(), moved("/data/member-wal", "/data/member-wal.old")]
        );
    }

    #[test]
    fn earlier_copies_are_not_overwritten() {
        let taken = ["/data/member.old", "/data/member.old2", "/wal.old"];
        assert_eq!(
            plan_with_wal("/wal", &taken).moves,
            [moved("/data/member", "/data/member.old3"), moved("/wal", "/wal.old2")]
        );
    }

    #[test]
    fn rollback_undoes_only_the_finished_moves() {
        let plan = plan_with_wal("/wal", &[]);
        assert_eq!(plan.rollback(0).count(), 0);
        assert_eq!(Vec::from_iter(plan.rollback(1)), [moved("/data/member.old", "/data/member")]);
    }

    #[test]
    fn each_result_but_shared_writes_is_a_warning_or_a_refusal() {
        let reason = || "REASON".to_owned();
        for (write_verdict, needs_force) in [
            (WriteVerdict::Incomplete(reason()), false),
            (WriteVerdict::Unconfirmed(reason()), false),
            (WriteVerdict::Unknown(reason()), true),
            (WriteVerdict::Differs(reason()), true),
        ] {
            let files = MemberFiles { write_verdict, ..files() };
            let forced = plan(&files, true, |_| false).unwrap();
            assert!(forced.doubt.as_ref().unwrap().contains("REASON"));
            match plan(&files, false, |_| false) {
                Ok(plan) => assert!(!needs_force && plan == forced, "{files:?}"),
                Err(blocker) => {
                    assert!(needs_force && blocker.next.without_flags().contains("--force"))
                }
            }
        }
        let shared = plan(&files(), false, |_| false).unwrap();
        assert_eq!((shared.doubt, shared.warnings), (None, vec![EMPTY_CLUSTER]));
    }

    #[test]
    fn database_without_a_log_gets_a_warning() {
        let state = State::NoWalDir;
        let plan = plan(&MemberFiles { state, ..files() }, false, |_| false);
        assert_eq!(plan.unwrap().warnings, [NO_WAL, EMPTY_CLUSTER]);
    }

    #[cfg(unix)]
    #[test]
    fn undo_command_brings_the_old_files_back_once_and_keeps_the_new_ones() {
        let directory = tempfile::tempdir().unwrap();
        let moves = vec![moved("member", "member.old")];
        let plan = SetAsidePlan { moves, doubt: None, warnings: Vec::new() };
        let undo = plan.undo(Path::new("member/snap/db"));
        let succeeds = |script: &str| {
            let mut shell = std::process::Command::new("sh");
            shell.args(["-c", script]).current_dir(&directory).output().unwrap().status.success()
        };

        assert!(succeeds("mkdir -p member.old/old member/new"));
        assert!(succeeds(&undo));
        assert!(!succeeds(&undo));
        assert!(succeeds("ls member/old member.old.undone/new"));
    }
}

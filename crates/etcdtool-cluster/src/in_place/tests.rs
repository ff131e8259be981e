//! Replacements in real directories, which are killed at random renames while a supervisor restarts
//! etcd.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;

use super::leftovers::repetition_notes;
use super::plan::{Content, Layout, Plan};
use super::swap::{self, exists, log_files};

/// The files that etcd would read, with their content.
type Files = BTreeMap<PathBuf, String>;

fn write(path: &Path, content: &str) {
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    fs::write(path, content).unwrap();
}

fn log_name(number: u64) -> String {
    format!("{number:016x}-{:016x}.wal", number * 100)
}

/// None if etcd refuses to start.
fn seen_by_etcd(layout: &Layout) -> Option<Files> {
    let mut paths = log_files(&layout.wal_dir).unwrap();
    paths.extend(Some(layout.snap_dir().join("db")).filter(|it| exists(it)));
    let read = |path: PathBuf| Some((path.clone(), fs::read_to_string(path).ok()?));
    paths.into_iter().map(read).collect()
}

fn contents(directory: &Path) -> Vec<String> {
    let paths = directory.read_dir().unwrap().map(|it| it.unwrap().path());
    let read =
        |path: PathBuf| fs::read_to_string(&path).map_or_else(|_| contents(&path), |it| vec![it]);
    paths.flat_map(read).collect()
}

fn old_member(root: &Path, rng: &mut Rng) -> Layout {
    let data_dir = root.join("data");
    let wal_dir = root.join(["data/member/wal", "data/log", "log"][rng.usize(..3)]);
    let layout = Layout { data_dir, wal_dir };
    fs::create_dir_all(layout.data_dir.join("member")).unwrap();
    fs::create_dir_all(&layout.wal_dir).unwrap();
    write(&layout.snap_dir().join("db"), "old database");
    let first = rng.u64(..2);
    for number in first..first + rng.u64(..4) {
        write(&layout.wal_dir.join(log_name(number)), &format!("old log {number}"));
    }
    if rng.bool() {
        write(&layout.data_dir.join("member.old/snap/db"), "older database");
    }
    layout
}

/// One run of the command, which is killed after `renames` renames.
fn replace(
    layout: &Layout,
    mut renames: usize,
    rng: &mut Rng,
    allowed: &[Files; 2],
) -> io::Result<Plan> {
    let mut rename = |from: &Path, to: &Path| {
        renames = renames.checked_sub(1).ok_or(io::ErrorKind::Interrupted)?;
        fs::rename(from, to)?;
        match seen_by_etcd(layout) {
            Some(files) => assert!(allowed.contains(&files), "{files:?}"),
            // etcd creates its database before it reads the log.
            None if rng.u8(..8) == 0 && !exists(&layout.snap_dir()) => {
                write(&layout.snap_dir().join("db"), "empty");
            }
            None => {}
        }
        Ok(())
    };
    if let Some(plan) = swap::interrupted(&layout.data_dir).unwrap() {
        swap::roll_back(&plan, &mut rename)?;
    }
    swap::clean_up(layout).unwrap();
    let new = layout.new_data();
    write(&new.snap_dir().join("db"), "new database");
    write(&new.wal_dir.join(log_name(0)), "new log");
    let plan = swap::prepare(layout).unwrap();
    swap::run(&plan, &mut rename, |_| Ok(()))?;
    swap::clean_up(layout).unwrap();
    Ok(plan)
}

#[test]
fn simulation_of_kills_leaves_old_or_new_data_or_a_blocker() {
    for_each_seed(150, |rng| {
        let root = tempfile::tempdir().unwrap();
        let layout = old_member(root.path(), rng);
        let (old, kept) = (seen_by_etcd(&layout).unwrap(), contents(root.path()));
        let new = Files::from([
            (layout.snap_dir().join("db"), "new database".to_owned()),
            (layout.wal_dir.join(log_name(0)), "new log".to_owned()),
        ]);
        let allowed = [old.clone(), new.clone()];
        let mut runs = (0..100).map(|_| replace(&layout, rng.usize(..20), rng, &allowed));
        let plan = runs.find_map(Result::ok).unwrap();
        assert_eq!(seen_by_etcd(&layout), Some(new));
        assert!(!exists(&layout.staging()) && !exists(&layout.log_staging()));
        let undo = plan.old.unwrap().undo;
        for is_first in [true, false] {
            let shell = std::process::Command::new("sh").args(["-c", &undo]).output();
            assert_eq!(shell.unwrap().status.success(), is_first, "{undo}");
            assert_eq!(seen_by_etcd(&layout).as_ref(), Some(&old));
        }
        let left = contents(root.path());
        assert!(kept.iter().all(|content| left.contains(content)));
    });
}

#[test]
fn older_data_gets_an_undo_command_only_if_its_log_is_known() {
    for (databases, logs, commands) in [
        (&["old"][..], &["data/member.old/wal"][..], 1),
        (&["old", "old2"], &["data/member.old/wal", "data/member.old2/wal"], 2),
        (&["old"], &["log/wal.old2"], 1),
        (&["old"], &[], 0),
        (&["old"], &["log/wal.old", "log/wal.old2"], 0),
        (&["old", "old2"], &["log/wal.old"], 0),
    ] {
        let root = tempfile::tempdir().unwrap();
        let path = |name: &str| root.path().join(name);
        let layout = Layout { data_dir: path("data"), wal_dir: path("log") };
        write(&layout.snap_dir().join("db"), "new database");
        write(&layout.wal_dir.join(log_name(0)), "new log");
        for name in databases {
            write(&path(&format!("data/member.{name}/snap/db")), name);
        }
        for name in logs {
            write(&path(name).join(log_name(0)), name);
        }

        let notes = repetition_notes(&layout);
        let undos = Vec::from_iter(notes.iter().filter_map(|it| it.split_once("run only: ")));
        assert_eq!(undos.len(), commands, "{notes:?}");
        for (place, (_, undo)) in undos.iter().enumerate() {
            let shell = std::process::Command::new("sh").args(["-c", undo]).status();
            assert!(shell.unwrap().success(), "{undo}");
            let seen = Vec::from_iter(seen_by_etcd(&layout).unwrap().into_values());
            assert_eq!(seen, [databases[place], logs[place]]);
        }
    }
}

#[test]
fn log_on_another_mount_stays_there() {
    let (data_dir, wal_dir) = ("/data".into(), "/wal".into());
    let content = Content {
        has_snap_dir: true,
        log_files: vec!["/wal/1-1.wal".into()],
        is_on_one_mount: false,
    };
    let is_taken = |path: &Path| path == Path::new("/wal/wal.old");
    let plan = Plan::new(&Layout { data_dir, wal_dir }, &content, is_taken);
    let mut moves = plan.moves.iter();
    assert!(moves.all(|it| it.from.starts_with("/wal") == it.to.starts_with("/wal")));
    let directories = ["/data/member.old", "/wal/wal.old2"].map(PathBuf::from);
    assert_eq!(plan.old.unwrap().directories, directories);
}

//! `member set-aside`, and the remedy of `diagnose` that leads to it.

use regex::Regex;

use super::{Incident, KEYS, M3, each, text};
use crate::support::{Members, Transcript, newest, normalize};

impl Incident {
    /// Runs a command line, and records it without the folder of the members.
    fn transcribe(&self, transcript: &mut Transcript, line: &str) {
        let output = self.shell(&format!("etcdtool {line}")).run().snapshot();
        let (line, output) = (self.masked(line), self.masked(&output));
        transcript.record_text(&line, &output);
    }

    fn masked(&self, output: &str) -> String {
        let folder = self.members.folder().canonicalize().unwrap();
        normalize(&output.replace(&text(&folder), "[folder]"))
    }
}

#[test]
fn set_aside_moves_only_the_data_of_that_stopped_member() {
    let mut it = Incident::start(Members::planned(3), &newest(), &[]);
    it.write(KEYS);
    let m3 = it.id("m3");
    let mut transcript = Transcript::default();
    let mut set_aside = |incident: &Incident, rest: &str| {
        let line = format!("member set-aside {m3} --data-dir {rest}");
        incident.transcribe(&mut transcript, &line);
    };
    set_aside(&it, "m3 --force");
    it.members.stop(M3);
    it.repeat("etcdtool put other value");
    it.run("mkdir db; cp -a --sparse=always m3 db/etcd-tmp");
    it.run("mkdir -p empty site/member; touch site/member/list");
    it.run("cp -a --sparse=always m3 split; mv split/member/wal wal; mkdir wal.old");
    for rest in [
        "m1 --force",
        ". --force",
        "db/etcd-tmp",
        "site --force",
        "site --dry-run -o json",
        "m3 --wal-dir m3/member/wal --dry-run",
        "m3 --dry-run -o json",
        "split --wal-dir wal --dry-run",
        "split --wal-dir wal",
    ] {
        set_aside(&it, rest);
    }
    it.run("test -d split/member.old/snap; test -d wal.old2; test ! -e wal; test -d m3/member");
    for directories in ["m3 --wal-dir m1", "m3 --wal-dir empty"] {
        it.assert_refused(&m3, &format!("{directories} --force"), "does not fit");
    }
    let planned = it.set_aside(&m3, "m3 --dry-run -o json").expect(0).json();
    crate::conventions::schema::check("member-set-aside", &planned);
    set_aside(&it, "m3");
    it.run("test -d m3/member.old/wal; test ! -e m3/member; test -d m1/member");
    it.transcribe(&mut transcript, "member set-aside m3 --data-dir m3");

    it.run("mv m3/member.old m3/member; rm m3/member/snap/db");
    let line = "diagnose --sample 0s --data-dir m3";
    let diagnosed = it.shell(&format!("etcdtool {line}")).run().expect(6);
    // A busy machine can add further causes. The numbers of entries depend on the elections.
    let first_cause = diagnosed.stdout_text().split("\n\n").next().unwrap();
    let masked = it.masked(first_cause.trim_end());
    // The members are listed in the order of their IDs.
    let varying = Regex::new(r"\b\d+\b(?<end>[,;\n])|m\d and m\d|\bm\d=").unwrap();
    transcript.record_text(line, &varying.replace_all(&masked, "[..]$end"));
    insta::assert_snapshot!(transcript.text());
}

/// The scenarios of the simulation in `etcdtool_cluster::write_check`, on real files and servers.
#[test]
#[ignore = "slow: incident"]
fn each_write_of_the_files_is_compared_with_the_cluster() {
    each(|it| {
        let m3 = it.id("m3");
        let verdict = |it: &Incident, directory: &str, code, expected: &str| {
            let finished = it.set_aside(&m3, &format!("{directory} --dry-run")).expect(code);
            let stderr = finished.stderr_text();
            let doubts = stderr.lines().filter(|line| !line.contains("empty cluster"));
            let doubts = String::from_iter(doubts);
            let is_right = doubts.contains(expected) && doubts.is_empty() == expected.is_empty();
            assert!(is_right, "expected {expected:?}: {finished}");
        };
        // Two copies of m3: one with its database, and one with only its write-ahead log.
        let copy = |it: &Incident, name: &str| {
            it.run(&format!(
                "cp -a --sparse=always m3 {name}; cp -a --sparse=always m3 {name}-log; rm {name}-log/member/snap/db"
            ));
        };
        let write_at_m3 = |it: &mut Incident, commands: &str| {
            it.start_one(M3, &[]);
            let endpoint = format!("export ETCDTOOL_ENDPOINTS={}", it.members.client_urls[M3]);
            it.repeat(&format!("{endpoint}; etcdtool get k"));
            it.run(&format!("{endpoint}; {commands}"));
            it.members.stop(M3);
        };

        // A member that is only behind, although the cluster has overwritten and deleted its keys.
        write_at_m3(
            it,
            "etcdtool put beat 1; etcdtool del /app/1; etcdtool put beat 1; etcdtool del none",
        );
        copy(it, "behind");
        it.repeat("etcdtool put beat 2; etcdtool put /app/1 again; etcdtool put /app/2 new; etcdtool del /app/3; etcdtool get k");
        verdict(it, "behind", 0, "");
        verdict(it, "behind-log", 0, "");

        // m2 and m3 confirm writes, and the cluster continues from m1.
        it.members.stop(0);
        write_at_m3(it, "etcdtool put order paid; etcdtool put beat 1");
        copy(it, "put");
        write_at_m3(it, "etcdtool del /app/5; etcdtool put beat 1");
        it.members.stop(1);
        it.start_one(0, &["--force-new-cluster"]);
        let at_m1 = format!("export ETCDTOOL_ENDPOINTS={}", it.members.client_urls[0]);
        it.repeat(&format!(
            "{at_m1}; for n in $(seq 20); do etcdtool put beat 1; etcdtool del none; done"
        ));
        it.members.client_urls[1] = it.members.client_urls[0].clone();
        copy(it, "deletion");
        verdict(it, "put", 5, "is missing the member's last write to key order");
        // The log does not show whether a deletion has made a revision, so the revision of the put
        // is not exact.
        verdict(it, "put-log", 0, "seems to be missing the member's last write to key order");
        for directory in ["deletion", "deletion-log"] {
            verdict(it, directory, 5, "is missing the member's deletion of key /app/5");
        }

        // A compaction hides whether the cluster has had the overwritten values.
        it.run("etcdtool put /app/3 again; etcdtool compaction 55 --physical");
        verdict(it, "behind", 0, "cannot be compared");
    });
}

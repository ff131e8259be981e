//! The runbooks, as they are printed, and their ways back. machines.sh has the machines.

use std::path::Path;
use std::process::{Child, Stdio};
use std::thread;

use regex::Regex;
use tempfile::TempDir;

use super::{COLUMNS, ERASED, scripts, section, shell};
use crate::support::{
    Authority, Program, Terminal, certificate, newest, require_etcd, skip, spawn, wait_for,
};

/// Only root can run etcd as another user. Any other user becomes root in a namespace of users.
fn is_root() -> bool {
    rustix::process::geteuid().is_root()
}

fn namespace_flags() -> [&'static str; 4] {
    [if is_root() { "-nmpf" } else { "-rnmpf" }, "--kill-child", "--mount-proc", "sh"]
}

struct Site {
    /// The members end with this process.
    namespaces: Child,
    folder: TempDir,
}

impl Site {
    /// `incident` is a script with the functions of machines.sh.
    fn start(incident: &str) -> Self {
        Self::start_in(tempfile::tempdir().unwrap(), incident)
    }

    fn start_with_tls(incident: &str) -> Self {
        let folder = tempfile::tempdir().unwrap();
        let names =
            Vec::from_iter((1..=5).flat_map(|n| [format!("10.0.0.{n}"), format!("127.0.0.{n}")]));
        let names = Vec::from_iter(names.iter().map(String::as_str));
        let authority = Authority::new(&folder.path().join("tls"), "site");
        authority.sign("member", &certificate(&names, ""));
        Self::start_in(folder, incident)
    }

    fn start_in(folder: TempDir, incident: &str) -> Self {
        require_etcd(&[3, 7]);
        let probe = namespace_flags().into_iter().chain(["-c", "ip link set lo up"]);
        if Program::new("unshare", probe).run().code != 0 {
            skip("needs namespaces and ip");
        }
        let namespaces = spawn(|command| {
            command
                .arg("unshare")
                .args(namespace_flags())
                .args(["-c", "touch ready; while :; do sleep 1; done"])
                .current_dir(folder.path())
                .stdin(Stdio::null());
        });
        wait_for("the namespaces", || folder.path().join("ready").exists());
        let site = Self { namespaces, folder };
        site.run(incident);
        site
    }

    fn terminal(&self, script: &str) -> Terminal {
        let enter = format!(
            r#"PATH=$SITE/bin:$ETCD:$PATH exec nsenter --target {0} {1} --net --mount \
                --pid=/proc/{0}/ns/pid_for_children bash -c 'cd "$SITE" && . "$0" && eval "$1"' "$MACHINES" "$SCRIPT""#,
            self.namespaces.id(),
            if is_root() { "" } else { "--user --preserve-credentials" }
        );
        let machines = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/cli/manual/machines.sh");
        let program = shell(self.folder.path(), &enter)
            .env("ETCD", newest().program("etcd").parent().unwrap())
            .env("SITE", self.folder.path())
            .env("SERVICE_USER", if is_root() { "4242" } else { "" })
            .env("MACHINES", machines)
            .env("SCRIPT", script);
        Terminal::start(program.with_columns(COLUMNS).env("NO_COLOR", "1"))
    }

    fn run(&self, script: &str) -> String {
        let (printed, code) = self.terminal(script).end();
        assert_eq!(code, 0, "{script}\n{printed}");
        printed
    }

    /// Runs the commands of the `console` blocks, and returns their output. Each line of the page
    /// must be in it.
    fn follow(&self, text: &str) -> String {
        let prompt = Regex::new(r"(?m)^ *(m\d)?\$ ((?:.*\\\n)*.*)\n").unwrap();
        let blocks = text.split("```console\n").skip(1);
        let mut all = String::new();
        for block in blocks.filter_map(|rest| rest.split("```").next()) {
            for (step, shown) in prompt.captures_iter(block).zip(prompt.split(block).skip(1)) {
                let machine = step.get(1).map_or("m1", |it| it.as_str());
                let printed = self.type_in(machine, &step[2], shown.trim_end());
                let mut lines = normal(&printed).into_iter();
                for wanted in normal(shown) {
                    let is_found = lines.any(|line| line == wanted);
                    assert!(is_found, "no {wanted:?} in:\n{}{printed}", &step[0]);
                }
                all += &printed;
            }
        }
        all
    }

    fn type_in(&self, machine: &str, command: &str, shown: &str) -> String {
        let mut terminal = self.terminal(&on(machine, command));
        let mut printed = String::new();
        if shown.contains("[y/N] y") {
            printed += &(terminal.wait_for("[y/N] ") + "[y/N] y\n");
            terminal.type_line("y");
        }
        let (rest, code) = terminal.end();
        assert_eq!(code, 0, "{command}\n{printed}{rest}");
        printed + &rest
    }

    /// Stops all members, runs the printed ways back of these machines in their order, and starts
    /// them.
    fn go_back(&self, machines: &[&str], printed: &str) {
        let lines = printed.split("To go back, stop etcd, and run:\r\n#").skip(1);
        let lines = Vec::from_iter(lines.filter_map(|rest| rest.lines().next()));
        assert_eq!(lines.len(), machines.len());
        self.run("for m in m?; do on $m 'systemctl stop etcd'; done");
        for (machine, line) in machines.iter().zip(lines) {
            self.run(&on(machine, &format!("{line} && systemctl start --no-block etcd")));
        }
    }

    /// Each member serves local clients, and the service can open its files after a restart.
    fn assert_joined(&self, machines: &[&str]) {
        for machine in machines {
            self.run(&on(machine, "systemctl restart etcd"));
            let local = format!("$SCHEME://127.0.0.{}:2379", &machine[1..]);
            self.run(&format!(
                "etcdtool get shop/currency --wait-for-server 1m --endpoints {local}"
            ));
        }
    }

    fn value(&self, key: &str) -> String {
        let get = format!("etcdtool get {key} --raw --wait-for-server 1m 2>/dev/null | cat");
        self.run(&get)
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        let _ = self.namespaces.kill();
        let _ = self.namespaces.wait();
    }
}

fn on(machine: &str, command: &str) -> String {
    format!("on {machine} '{}'", command.replace('\'', r"'\''"))
}

/// The lines without what differs between runs: IDs, numbers, and the place of the leader.
fn normal(text: &str) -> Vec<String> {
    let varying =
        Regex::new(r"\b[0-9a-f]{12,}\b|\d[\d.]*( [kM]?B|(, m\d)+)?|leader|follower").unwrap();
    let lines = text.lines().map(|line| {
        let line = varying.replace_all(line.rsplit(ERASED).next().unwrap(), "#");
        Vec::from_iter(line.split_whitespace()).join(" ")
    });
    lines.filter(|it| !it.is_empty() && it != "…").collect()
}

/// The numbered steps of a section; the first is at place 0.
fn steps<const N: usize>(page: &str, heading: &str) -> [String; N] {
    let section = section(page, heading);
    let number = Regex::new(r"\n\d\. ").unwrap();
    let steps = Vec::from_iter(number.split(&section).skip(1).map(str::to_owned));
    steps.try_into().unwrap()
}

const BACKUP: &str = "etcdtool snapshot save backup.db; etcdtool put shop/currency later; settle";

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn dead_member_is_replaced() {
    let [find, replace, check] = steps("members", "Replace a dead member");
    let site = Site::start("start_cluster; settle; crash m3; chmod 640 m3/default/etcd");
    let printed = site.follow(&[find, replace, check].concat());
    site.assert_joined(&["m3"]);
    assert_eq!(site.run("stat -c %a m3/default/etcd{,.old} | xargs").trim(), "640 640");
    site.run("crash m2");
    assert_eq!(site.value("shop/currency"), "EUR");

    site.run(&on("m3", "systemctl stop etcd"));
    for line in
        printed.lines().filter(|line| line.starts_with("  cp ") || line.starts_with("  ls "))
    {
        site.run(&on("m3", line.trim()));
    }
    site.run("cmp m3/default/etcd{,.old} && test -d m3/data/default/member.old.undone -a ! -e m3/data/default/member.old");
}

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn one_member_is_restored() {
    let site = Site::start(&format!("SIZE=1 start_cluster; {BACKUP}"));
    let printed = site.follow(&section("restore", "One member"));
    assert_eq!(site.value("shop/currency"), "EUR");
    site.go_back(&["m1"], &printed);
    assert_eq!(site.value("shop/currency"), "later");
}

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn three_members_are_restored() {
    let [check, stop, print, restore, start, _] = steps("restore", "Three members");
    let site = Site::start(&format!("start_cluster; {BACKUP}"));
    site.follow(&[check, stop, print].concat());
    let machines = ["m1", "m2", "m3"];
    let on_each = machines.map(|name| {
        let restore = restore.replace("m2$", &format!("{name}$"));
        restore.replace("--name m2", &format!("--name {name}"))
    });
    let printed = site.follow(&(on_each.concat() + &start));
    assert_eq!(site.value("shop/currency"), "EUR");
    site.go_back(&machines, &printed);
    assert_eq!(site.value("shop/currency"), "later");
}

/// Saves a backup, changes a key, and stops all members. The machines reach no bucket, so a
/// directory stands in for it.
const BACKUP_AND_STOP: &str =
    "mkdir backups; etcdtool backup create backups; etcdtool put shop/currency later; settle
    for m in m?; do on $m 'systemctl stop etcd'; done";

/// The commands for one member and for three.
fn restores_from_backups() -> [String; 2] {
    let section = section("restore", "From a bucket or a directory of backups");
    let scripts = scripts(&section.replace("s3://backups/etcd", "backups"));
    scripts.try_into().unwrap()
}

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn one_member_is_restored_from_backups() {
    let [restore, _] = restores_from_backups();
    let [_, _, start] = steps("restore", "One member");
    let site = Site::start(&format!("SIZE=1 start_cluster; {BACKUP_AND_STOP}"));
    site.run(&on("m1", &restore));
    site.follow(&start);
    assert_eq!(site.value("shop/currency"), "EUR");
}

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn three_members_are_restored_from_backups() {
    let [_, print] = restores_from_backups();
    let [_, _, _, _, start, _] = steps("restore", "Three members");
    let site = Site::start(&format!("start_cluster; {BACKUP_AND_STOP}"));
    site.run(&on("m1", &format!("{} >plan", print.trim_end())));
    for machine in ["m1", "m2", "m3"] {
        let restore = format!("grep '^etcdtool .* --name {machine} ' plan | sh -e");
        site.run(&on(machine, &restore));
    }
    site.follow(&start);
    assert_eq!(site.value("shop/currency"), "EUR");
}

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn cluster_continues_without_its_majority() {
    let [stop, compare, recover, start, add, check] = steps("restore", "The majority is lost");
    let site = Site::start(
        "start_cluster ETCD_BACKEND_BATCH_INTERVAL=1h; settle; crash m3
        etcdtool put orders/1 paid; crash m1 m2; mv m2/data/default/member m2/lost
        truncate --size 8192 m3/data/default/member/snap/db",
    );
    let printed = site.follow(&[stop.as_str(), &compare, &recover].concat());
    // With the disk of m2, the old cluster works again.
    site.go_back(&["m1"], &printed);
    site.run("cp -a m2/lost m2/data/default/member; on m2 'systemctl start etcd'");
    assert_eq!(site.value("orders/1"), "paid");
    site.follow(&stop);
    site.run("rm -r m2/data/default/member");

    let runbook =
        [stop, compare, recover.clone(), start.clone(), add.clone(), check.clone()].concat();
    assert_eq!(runbook.matches("$ ").count(), 9);
    site.follow(&[recover, start, add, check].concat());
    site.assert_joined(&["m2", "m3"]);
    site.run("crash m1");
    assert_eq!(site.value("orders/1"), "paid");
}

#[test]
#[ignore = "full, timed: the verdicts depend on the speed of the members"]
fn five_members_with_tls_and_users_continue_by_the_printed_commands() {
    // m2 has lost its log, m3 has started once on an empty disk, m4 has all its files, and m5 has
    // none.
    let site = Site::start_with_tls(
        "SIZE=5 start_cluster ETCD_INITIAL_CLUSTER_STATE=new; settle; crash m3; rm -r m3/data/default
        on m3 'systemctl start etcd'; crash m1 m2 m4 m5; rm -r m2/data/default/member/wal m5/data/default
        test -e m3/data/default/member/snap/db",
    );
    let printed =
        site.type_in("m1", "etcdtool member recover /var/lib/etcd/default --in-place", "[y/N] y");
    let step = Regex::new(r"# on (m\d): .*\n(.*)\r").unwrap();
    let mut commands = Vec::from_iter(step.captures_iter(&printed).map(|it| it.extract::<2>().1));
    assert_eq!(commands.len(), 5, "{printed}");
    commands[1..].reverse();
    for [machine, command] in commands {
        site.type_in(machine, command, if machine == "m1" { "" } else { "[y/N] y" });
    }
    site.run("etcdtool health --deep --wait 1m && test $(etcdtool member list -o plain | grep -c 10.0.0) = 5");
    site.assert_joined(&["m2", "m5"]);
}

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn full_database_accepts_writes_again() {
    let [see, save, free, delete, _] = steps("troubleshooting", "The database is full");
    let site = Site::start(
        "start_cluster ETCD_QUOTA_BACKEND_BYTES=4194304
        while printf %0200000d 0 | etcdtool put jobs/state; do :; done; settle",
    );
    site.follow(&[see, save, free].concat());
    site.run("etcdtool put order 1");
    site.follow(&delete);
    site.run(&scripts(&delete)[0]);
    assert_eq!(site.value("jobs/state").len(), 200_000);
}

/// Writes numbered keys with the settings in `client.env`, and lists the confirmed ones.
const START_WRITER: &str = r#"touch client.env confirmed; trap '' HUP
    setsid bash -c 'for ((n = 0; ; n++)); do
        . ./client.env; etcdtool put written/$n x && echo written/$n >>confirmed; sleep 0.1
    done' </dev/null &>/dev/null &"#;

/// Waits for further writes, and checks that the cluster has all confirmed ones.
const CHECK_WRITER: &str = r#". ./client.env; before=$(wc -l <confirmed)
    until (($(wc -l <confirmed) > before + 1)); do sleep 0.1; done
    sort confirmed >wanted; etcdtool get written/ --prefix --keys-only | sort >stored
    test -z "$(comm -23 wanted stored)""#;

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn tls_is_turned_on_and_off_while_a_client_writes() {
    let [authority, install, peers, clients, close] =
        steps("security", "Turn TLS on in a running cluster");
    let [of_members, of_client, _, _, _] = steps("security", "Renew the certificates");
    // etcd looks for a peer's source address in its certificate. The machines share one network, so
    // they connect from 127.0.0.1, which every certificate has.
    let site = Site::start(
        "start_cluster
        for n in 1 2 3; do ip route replace local 10.0.0.$n dev lo table local src 127.0.0.1; done",
    );
    site.run(START_WRITER);
    for step in [authority, of_members, of_client] {
        site.run(&scripts(&step)[0]);
    }
    let on_each_member = |script: &str| {
        for n in 1..=3 {
            let script = script.replace("10.0.0.1:", &format!("10.0.0.{n}:"));
            let script = script.replace(" m1", &format!(" m{n}"));
            // Below /etc, each machine has only its own /etc/default, and etcd's user has no name.
            let script = script.replace("/etc/etcd/tls", "/etc/default/tls");
            let script = script.replace("-o etcd", "-o ${SERVICE_USER:-0}");
            site.run(&on(&format!("m{n}"), &format!(". ./client.env; {script}")));
            site.run(CHECK_WRITER);
        }
    };
    let settings = |step: &str| {
        let lines = step.lines().map(str::trim).filter(|line| line.starts_with("ETCD_"));
        Vec::from_iter(lines).join(" ")
    };
    let add = |step| format!("printf '%s\n' {} >>/etc/default/etcd", settings(step));
    let remove_urls = |step| {
        format!(
            "printf '%s\\n' {} | grep _URLS= | grep -vxFf - /etc/default/etcd >kept &&
            cp kept /etc/default/etcd",
            settings(step)
        )
    };
    let update = &scripts(&peers)[0];
    let restart = &scripts(&close)[0];
    let peer_urls = |scheme: &str| {
        site.run(&format!(
            ". ./client.env; etcdtool member list | grep -c '{scheme}://[0-9.]*:2380'"
        ))
    };

    on_each_member(&scripts(&install)[0]);
    on_each_member(&format!("{} && {update}", add(&peers)));
    site.run(&format!("echo '{}' >new.env; mv new.env client.env", scripts(&clients)[0]));
    site.run(CHECK_WRITER);
    site.run(". ./client.env; ! etcdtool endpoint health --cluster");
    on_each_member(&format!("{} && {restart}", add(&close)));
    assert_eq!(peer_urls("https").trim(), "3");
    site.run("! etcdtool get shop/currency");

    on_each_member(&format!("{} && {restart}", remove_urls(&close)));
    site.run(
        "echo export ETCDTOOL_ENDPOINTS=$ETCDTOOL_ENDPOINTS >new.env
        echo unset ETCDTOOL_{CACERT,CERT,KEY} >>new.env; mv new.env client.env",
    );
    on_each_member(&format!("{} && {}", remove_urls(&peers), update.replace("https:", "http:")));
    assert_eq!(peer_urls("http").trim(), "3");
}

/// Adds a user whose only permission is to take the lock, and a stand-in for `systemctl` that logs
/// each restart and any problem during it. The stand-in returns before the member is ready, so the
/// runbook itself must wait for the member.
const PREPARE_RESTARTS: &str = r#"start_cluster
    etcdtool role add ops && etcdtool role grant-permission ops readwrite restart/ --prefix &&
        etcdtool user add ops:secret --role ops || exit
    mkdir recording && cat >recording/systemctl <<'END' && chmod +x recording/systemctl
#!/bin/bash
for n in 1 2 3; do
    grep -q 'ready to serve client requests' m$n/log || echo "m$n is not back" >>restarts
done
bin/systemctl stop etcd && : >"$MACHINE/log"
etcdtool del restart/probe --wait-for-server 30s || echo 'no writes' >>restarts
echo "${MACHINE##*/}" >>restarts
bin/systemctl start --no-block etcd
END"#;

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn members_are_restarted_in_turn_and_from_all_machines_at_once() {
    let [in_turn, at_once] =
        scripts(&section("members", "Restart the members")).try_into().unwrap();
    let site = Site::start_with_tls(PREPARE_RESTARTS);
    let restart = |script: &str, number: &u8| {
        let script = script.replace(" m1 ", &format!(" m{number} "));
        let script = script.replace(" https://10.0.0.1:", &format!(" https://10.0.0.{number}:"));
        let user = "export ETCDTOOL_USER=ops:secret PATH=$SITE/recording:$PATH";
        site.run(&on(&format!("m{number}"), &format!("{user}; {script}")));
    };
    let restarted = || site.run("sort restarts | xargs; rm restarts");

    for number in [1, 2, 3] {
        restart(&in_turn, &number);
    }
    assert_eq!(restarted().trim(), "m1 m2 m3");

    thread::scope(|scope| {
        for number in &[1, 2, 3] {
            scope.spawn(|| restart(&at_once, number));
        }
    });
    assert_eq!(restarted().trim(), "m1 m2 m3");
    site.run("for n in 1 2 3; do etcdtool get shop/currency --endpoints https://10.0.0.$n:2379 || exit; done");
}

/// m1 leads, and its disk changes a value. m1 is frozen meanwhile, so that it reuses no page.
const DAMAGE_LEADER: &str = r#"
    database=m1/data/default/member/snap/db
    kill -STOP "$(<m1/pid)"
    for offset in $(grep -abo GOODVALUE $database | cut -d: -f1); do
        printf EVILVALUE | dd of=$database bs=1 seek=$offset conv=notrunc
    done
    kill -CONT "$(<m1/pid)"
    until etcdtool alarm list -o json | grep '"m[23]"'; do sleep 0.1; done
    # A check that was running during the change can also name m1.
    etcdtool alarm disarm --member m1 --force"#;

#[test]
#[ignore = "slow, timed: the verdicts depend on the speed of the members"]
fn damaged_leader_is_replaced_although_the_alarm_names_a_follower() {
    let [compare, replace, check, disarm] =
        steps("troubleshooting", "The members have different data");
    let site = Site::start(
        "start_cluster ETCD_CORRUPT_CHECK_TIME=1s ETCD_ELECTION_TIMEOUT=3000; etcdtool put balance GOODVALUE; settle",
    );
    site.run(DAMAGE_LEADER);
    site.follow(&compare.replace("--cluster\n", "--cluster; test $? = 6\n"));

    // The damaged value is among the newest writes, so the step needs its --force.
    let refused =
        replace.replace("-- systemctl start etcd\n", "-- systemctl start etcd; test $? = 5\n");
    let refused = site.follow(&(refused.split("   …").next().unwrap().to_owned() + "```"));
    assert!(refused.contains("balance") && refused.contains("--force"), "{refused}");
    site.follow(&replace.replace(" -- systemctl", " --force -- systemctl"));

    site.follow(&[check, disarm].concat());
    site.run("etcdtool put order 1 && etcdtool endpoint hashkv --compare --cluster");
    for number in 1..=3 {
        let value = site.value(&format!("balance --endpoints 10.0.0.{number}:2379"));
        assert_eq!(value, "GOODVALUE");
    }
}

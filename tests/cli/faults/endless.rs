//! All commands that run until they are stopped, at the same time, through the ways in which a
//! connection is lost.

use std::cell::RefCell;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::time::Duration;

use rustix::process::Signal;

use self::AfterOutage::{Ends, GoesOn};
use self::Sign::{Copies, HasKey, Prints, PrintsMore, Runs, Saves, Shows};
use crate::local::help::all_commands;
use crate::support::{
    KilledOnDrop, Members, Program, Relay, Screen, entries, free_url, newest, offline, signal,
    tool_as, wait_for, words,
};

/// What shows that a command still does its job, after the key `events/1` has got a new value.
#[derive(Clone, Copy)]
enum Sign {
    Prints,
    PrintsMore,
    /// The value is on the screen.
    Shows,
    /// The value is at `NAME/1`.
    Copies,
    /// The directory `NAME` has more files.
    Saves,
    /// A key with the prefix `NAME` exists.
    HasKey,
    Runs,
}

/// Each command goes on through a rolling restart, a cut stream and a GOAWAY. This is what it does
/// during an outage of 15 seconds.
#[derive(Clone, Copy, PartialEq)]
enum AfterOutage {
    /// It goes on, until SIGTERM ends it with this code.
    GoesOn(i32),
    Ends(i32),
}

const OUTAGE: Duration = Duration::from_secs(15);

const TABLE: &[(&str, Sign, AfterOutage)] = &[
    ("watch events/ --prefix --rev 1", Prints, GoesOn(143)),
    ("watch events/ --prefix --rev 1 --command-timeout 5s", Prints, GoesOn(143)),
    ("wait never", Runs, GoesOn(143)),
    ("browse events/", Shows, GoesOn(143)),
    ("mirror RELAYS --prefix events/ --dest-prefix NAME/", Copies, GoesOn(143)),
    ("make-mirror RELAYS --prefix events/ --dest-prefix NAME/", Copies, GoesOn(143)),
    ("backup follow NAME --interval 1s", Saves, GoesOn(143)),
    ("top --interval 1s -o jsonl", PrintsMore, GoesOn(143)),
    ("elect events --listen", Prints, GoesOn(143)),
    ("elect events --listen --command-timeout 10s", Prints, Ends(3)),
    ("etcdctl elect events --listen --command-timeout 10s", Prints, GoesOn(0)),
    ("elect NAME me --ttl 2m", HasKey, GoesOn(143)),
    ("lock NAME --ttl 2m", HasKey, GoesOn(143)),
    // The lease is shorter than the outage, so another client could have taken the lock.
    ("lock NAME --ttl 14s", HasKey, Ends(8)),
    ("put NAME v --ttl 2m --keep-alive", HasKey, GoesOn(143)),
    ("lease keep-alive LEASE", Runs, GoesOn(143)),
];

/// The commands that end by themselves, or that use no cluster.
const OTHERS: &str = "
    get, ls, tree, count, du, edit, del, txn, copy, rename, history, revert, undelete, export,
    import, apply, diff, compaction, lease grant, lease revoke, lease timetolive, lease list, member add,
    member remove, member replace, member recover, member set-aside, member update, member list,
    member promote, member can-stop, move-leader, upgrade check, downgrade status, downgrade validate,
    downgrade enable, downgrade cancel, auth enable, auth disable, auth status, auth can-i,
    auth who-can, auth export, auth apply, auth forget, user add, user delete, user get, user list,
    user passwd, user grant-role, user revoke-role, role add, role delete, role get, role list,
    role grant-permission, role revoke-permission, health, diagnose, ping, endpoint health,
    endpoint status, endpoint hashkv, alarm list, alarm disarm, space reclaim, defrag,
    snapshot save, snapshot status, snapshot check, snapshot restore, snapshot replay,
    snapshot salvage, backup create, backup list, backup check, backup status, backup prune,
    backup restore, hashkv, migrate, check perf, check datascale, check disk, bench put, bench get,
    bench range, bench txn, bench watch, bench lease, bench lock, kube get, kube restore,
    kube undelete, kube diff, kube log, kube encryption, kube check, kube du, config get-contexts,
    config use, config set, config view, config delete, config explain, config import-env,
    config import-kube, playground, completion, man, options, version, space, help";

#[test]
fn each_command_has_a_row_or_ends_by_itself() {
    let others = Vec::from_iter(OTHERS.split(',').map(str::trim));
    let mut undecided = Vec::new();
    for (path, command) in all_commands() {
        let has_row = TABLE.iter().any(|(line, ..)| line.starts_with(&format!("{path} ")));
        if !command.is_subcommand_required_set() && has_row == others.contains(&path.as_str()) {
            undecided.push(path);
        }
    }
    assert!(undecided.is_empty(), "add each either to TABLE or to OTHERS: {undecided:?}");
}

/// Three members with a password. Each has a port with TLS, and a plain one behind a relay.
struct Site {
    members: Members,
    plain_urls: Vec<String>,
    relays: Vec<Relay>,
}

impl Site {
    fn start() -> Self {
        let mut members = Members::planned(3);
        for url in &mut members.client_urls {
            *url = url.replace("http:", "https:");
        }
        let plain_urls = Vec::from_iter((0..3).map(|_| free_url()));
        let relays = plain_urls.iter().map(|url| Relay::new(url)).collect();
        let mut site = Self { members, plain_urls, relays };
        (0..3).for_each(|place| site.start_member(place));
        (0..3).for_each(|place| site.wait_for_member(place));

        for line in ["user add root:secret --role root", "auth enable --yes", "put events/1 first"]
        {
            site.tool(line).run().expect(0);
        }
        site
    }

    fn start_member(&mut self, place: usize) {
        let urls = format!("{},{}", self.members.client_urls[place], self.plain_urls[place]);
        let flags = ["--auto-tls", "--bcrypt-cost=4", "--listen-client-urls", &urls];
        self.members.start_one(place, &newest(), &flags);
    }

    fn wait_for_member(&self, place: usize) {
        let get = format!("get k --endpoints {}", self.plain_urls[place]);
        wait_for("the member", || self.tool(&get).run().code == 0);
    }

    fn relay_urls(&self) -> String {
        Vec::from_iter(self.relays.iter().map(Relay::url)).join(",")
    }

    fn tool(&self, line: &str) -> Program {
        self.tool_at(&self.plain_urls.join(","), line)
    }

    fn tool_at(&self, endpoints: &str, line: &str) -> Program {
        let (program, prefix) = match line.strip_prefix("etcdctl ") {
            Some(line) => (tool_as("etcdctl", words(line)), "ETCDCTL"),
            None => (offline(words(line)), "ETCDTOOL"),
        };
        program
            .in_folder(self.members.folder())
            .env(&format!("{prefix}_ENDPOINTS"), endpoints)
            .env(&format!("{prefix}_USER"), "root:secret")
            .env(&format!("{prefix}_INSECURE_SKIP_TLS_VERIFY"), "true")
    }

    fn stdout_of(&self, line: &str) -> String {
        self.tool(line).run().expect(0).stdout_text().to_owned()
    }
}

/// A row of the table that is running.
struct Row {
    line: String,
    name: String,
    sign: Sign,
    after_outage: AfterOutage,
    /// The file with stdout. Stderr is beside it.
    output: PathBuf,
    process: RefCell<Process>,
}

enum Process {
    Plain(KilledOnDrop),
    OnScreen(Box<Screen>),
}

impl Row {
    fn start(site: &Site, endpoints: &str, name: String, row: (&str, Sign, AfterOutage)) -> Self {
        let (line, sign, after_outage) = row;
        let destination = format!("{} --dest-user root:secret", site.relay_urls());
        let mut line = line.replace("NAME", &name).replace("RELAYS", &destination);
        if line.contains("LEASE") {
            line =
                line.replace("LEASE", site.stdout_of("lease grant 120").split(' ').nth(1).unwrap());
        }

        if matches!(sign, Saves) {
            fs::create_dir(site.members.folder().join(&name)).unwrap();
        }

        let output = site.members.folder().join(format!("{name}.out"));
        let stdout = File::create(&output).unwrap();
        let stderr = File::create(output.with_extension("err")).unwrap();
        let program = site.tool_at(endpoints, &line);
        let process = if matches!(sign, Shows) {
            Process::OnScreen(Screen::start(program).into())
        } else {
            let child =
                program.command().stdin(Stdio::null()).stdout(stdout).stderr(stderr).spawn();
            Process::Plain(KilledOnDrop(child.unwrap()))
        };
        Self { line, name, sign, after_outage, output, process: process.into() }
    }

    fn describe(&self) -> String {
        let stderr = fs::read_to_string(self.output.with_extension("err")).unwrap();
        format!("{} ({})\n{stderr}", self.line, self.name)
    }

    /// The exit code as a shell reports it; none while the command runs.
    fn code(&self) -> Option<i32> {
        use std::os::unix::process::ExitStatusExt;
        let Process::Plain(child) = &mut *self.process.borrow_mut() else {
            return None;
        };
        let status = child.0.try_wait().unwrap()?;
        status.code().or(status.signal().map(|signal| 128 + signal))
    }

    /// How much the command has printed or saved.
    fn amount(&self) -> usize {
        count_files(&self.output.with_extension("")) + fs::read(&self.output).unwrap().len()
    }

    fn wait_for_sign(&self, site: &Site, value: &str, amount_before: usize) {
        if let Process::OnScreen(screen) = &mut *self.process.borrow_mut() {
            screen.wait_for(value);
        }
        wait_for(&format!("{} after {value}", self.line), || {
            assert_eq!(self.code(), None, "after {value}: {}", self.describe());
            match self.sign {
                Prints => fs::read_to_string(&self.output).unwrap().contains(value),
                PrintsMore | Saves => self.amount() > amount_before,
                Copies => site.stdout_of(&format!("get {}/1", self.name)).contains(value),
                HasKey => !site.stdout_of(&format!("get {} --prefix", self.name)).is_empty(),
                Shows | Runs => true,
            }
        });
    }

    fn wait_for_end(&self, code: i32) {
        wait_for(&format!("the end of {}", self.line), || self.code().is_some());
        assert_eq!(self.code(), Some(code), "{}", self.describe());
    }
}

fn count_files(path: &Path) -> usize {
    if path.is_dir() {
        entries(path).map(|entry| count_files(&entry)).sum()
    } else {
        // A draft can be gone again at the next count.
        usize::from(
            path.exists() && !path.file_name().unwrap().as_encoded_bytes().starts_with(b"."),
        )
    }
}

fn expect_signs(site: &Site, rows: &[Row], value: &str) {
    let amounts = Vec::from_iter(rows.iter().map(Row::amount));
    // A member can have lost its leader again, and a late copy of this put would do no harm.
    wait_for("a write", || site.tool(&format!("put events/1 {value}")).run().code == 0);
    for (row, amount) in rows.iter().zip(amounts) {
        row.wait_for_sign(site, value, amount);
    }
}

#[test]
#[ignore = "slow: faults and timeouts"]
fn endless_commands_go_on_or_end_as_the_table_says() {
    let mut site = Site::start();
    let mut rows = Vec::new();
    for (route, endpoints) in
        [("tls", site.members.client_urls.join(",")), ("relay", site.relay_urls())]
    {
        for (number, row) in TABLE.iter().enumerate() {
            let name = format!("{route}-{number:02}");
            rows.push(Row::start(&site, &endpoints, name, *row));
        }
    }
    expect_signs(&site, &rows, "the-start");

    assert!(site.relays.iter().map(Relay::cut_streams).sum::<usize>() >= TABLE.len() / 2);
    expect_signs(&site, &rows, "a-cut");

    site.relays.iter().for_each(Relay::go_away);
    expect_signs(&site, &rows, "a-goaway");

    for place in 0..3 {
        site.members.stop(place);
        site.start_member(place);
        site.wait_for_member(place);
        expect_signs(&site, &rows, &format!("restart-{place}"));
    }

    (0..3).for_each(|place| site.members.kill(place));
    std::thread::sleep(OUTAGE);
    rows.retain(|row| {
        if let Ends(code) = row.after_outage {
            row.wait_for_end(code);
        }
        matches!(row.after_outage, GoesOn(_))
    });
    (0..3).for_each(|place| site.start_member(place));
    expect_signs(&site, &rows, "an-outage");

    for row in &rows {
        match &*row.process.borrow() {
            Process::Plain(child) => signal(child.0.id() as i32, Signal::TERM),
            Process::OnScreen(screen) => screen.signal(Signal::TERM),
        }
    }
    for row in rows {
        let (GoesOn(code) | Ends(code)) = row.after_outage;
        if !matches!(row.sign, Shows) {
            row.wait_for_end(code);
        } else if let Process::OnScreen(screen) = row.process.into_inner() {
            assert_eq!(screen.end(), code, "{}", row.line);
        }
    }
}

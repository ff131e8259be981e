//! A write that got no response arrives after its repetition, and after later writes.

use rustix::process::Signal;

use super::Site;
use crate::support::{
    Member, Program, Relay, Running, count_keys, drop_in, in_parallel, newest, put, tool, wait_for,
    words,
};

const WARNING: &str = "first attempt may still arrive later";

/// What a late copy can do to the keys that a command writes.
#[derive(Clone, Copy, PartialEq)]
enum Harm {
    Overwrites,
    BringsBackDeletedKeys,
    None,
}

/// Each command that repeats writes. It writes the key `NAME/key`, which a mirror copies from
/// `source/NAME/key`.
const COMMANDS: [(&str, Harm); 6] = [
    ("import NAME.jsonl", Harm::Overwrites),
    ("undelete NAME/key", Harm::BringsBackDeletedKeys),
    ("revert NAME/key", Harm::None),
    ("make-mirror", Harm::BringsBackDeletedKeys),
    ("mirror --checkpoint-file NAME.json", Harm::BringsBackDeletedKeys),
    ("mirror", Harm::None),
];

/// What happens between a write's repetition and the arrival of its first copy.
#[derive(Clone, Copy, Debug, PartialEq)]
enum Meanwhile {
    /// No request is held back.
    Undisturbed,
    NewerValue,
    Deletion,
}

impl Site {
    fn value(&self, key: &str) -> String {
        self.run(&format!("get {key} --print-value-only")).expect(0).stdout_text().trim().to_owned()
    }

    fn change(&self, key: &str, meanwhile: Meanwhile) {
        if meanwhile == Meanwhile::Deletion {
            self.run(&format!("del {key}")).expect(0);
        } else {
            put(&self.cluster, key, "newer");
        }
    }

    fn program(&self, line: &str) -> Program {
        tool(&self.cluster, words(line)).in_folder(self.folder.path())
    }
}

/// Runs a command that writes the value `repeated`, and then changes the key. Returns stderr.
fn write_once(site: &Site, line: &str, name: &str, relay: &Relay, meanwhile: Meanwhile) -> String {
    let key = format!("{name}/key");
    site.write(&format!("{name}.jsonl"), &format!(r#"{{"key":"{key}","value":"repeated"}}"#));
    put(&site.cluster, &key, "repeated");
    if line.starts_with("undelete") {
        site.change(&key, Meanwhile::Deletion);
    } else {
        put(&site.cluster, &key, "other");
    }

    let is_late_import = line.starts_with("import") && meanwhile != Meanwhile::Undisturbed;
    let ended = site.run(&format!("{line} --quiet --endpoints {}", relay.url()));
    let ended = ended.expect(if is_late_import { 8 } else { 0 });
    assert_eq!(site.value(&key), "repeated", "{ended}");
    site.change(&key, meanwhile);
    ended.stderr_text().to_owned()
}

/// Like [`write_once`] for a mirror, which meets the value either in its first copy or as a change.
fn mirror(site: &Site, line: &str, name: &str, relay: &Relay, meanwhile: Meanwhile) -> String {
    let (source, key) = (format!("source/{name}/key"), format!("{name}/key"));
    let first = if name.ends_with("copy") { "repeated" } else { "first" };
    put(&site.cluster, &source, first);
    let prefixes = format!("--prefix source/{name}/ --dest-prefix {name}/");
    let running = Running::start(site.program(&format!("{line} {} {prefixes} -q", relay.url())));
    wait_for("the first copy", || site.value(&key) == first);
    if first != "repeated" {
        put(&site.cluster, &source, "repeated");
        wait_for("the repetition", || site.value(&key) == "repeated");
    }

    site.change(&source, meanwhile);
    wait_for("the change", || site.value(&key) == site.value(&source));
    let (code, _, stderr) = running.signal(Signal::TERM);
    assert_eq!(code, 143, "{stderr}");
    stderr
}

fn check(site: &Site, (line, harm): (&str, Harm), name: &str, meanwhile: Meanwhile) {
    let line = line.replace("NAME", name);
    let relay = Relay::new(&site.cluster.endpoints[0]);
    let is_disturbed = meanwhile != Meanwhile::Undisturbed;
    if is_disturbed {
        relay.hold("repeated");
    }

    let write = if line.contains("mirror") { mirror } else { write_once };
    let stderr = write(site, &line, name, &relay, meanwhile);
    if is_disturbed {
        relay.deliver();
    }

    let case = format!("{line}, {meanwhile:?}: {stderr}");
    let is_fenced = line == "mirror";
    assert_eq!(stderr.matches(WARNING).count(), usize::from(is_disturbed && !is_fenced), "{case}");
    let expected = match (meanwhile, harm) {
        (Meanwhile::NewerValue, Harm::Overwrites)
        | (Meanwhile::Deletion, Harm::Overwrites | Harm::BringsBackDeletedKeys) => "repeated",
        (Meanwhile::Deletion, Harm::None) => "",
        _ => "newer",
    };
    assert_eq!(site.value(&format!("{name}/key")), expected, "{case}");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn command_that_repeats_a_write_has_the_right_data_or_has_warned() {
    let site = Site::start(&[]);
    let mut cases = Vec::new();
    for (number, command) in COMMANDS.into_iter().enumerate() {
        for meanwhile in [Meanwhile::Undisturbed, Meanwhile::NewerValue, Meanwhile::Deletion] {
            cases.push((command, format!("{number}-{meanwhile:?}"), meanwhile));
            if command.0.contains("mirror") {
                cases.push((command, format!("{number}-{meanwhile:?}-copy"), meanwhile));
            }
        }
    }
    in_parallel(&cases, |(command, name, meanwhile)| check(&site, *command, name, *meanwhile));
}

#[test]
fn only_a_connection_with_an_unanswered_write_is_reset() {
    let site = Site::start(&[]);
    let resets = |line: &str, code| {
        let relay = Relay::new(&site.cluster.endpoints[0]);
        relay.hold_silently("unanswered");
        let running = Running::start(site.program(&format!("{line} --endpoints {}", relay.url())));
        if code == 137 {
            wait_for("the request", || relay.is_holding());
            running.send(Signal::KILL);
        }
        assert_eq!(running.end().0, code, "{line}");
        relay.resets()
    };

    assert_eq!(resets("put unanswered v --command-timeout 1s", 8), 1);
    assert_eq!(resets("put unanswered v", 137), 1);
    assert_eq!(resets("get unanswered --command-timeout 1s", 3), 0);
}

#[test]
fn unanswered_release_of_a_lock_is_not_reset() {
    let site = Site::start(&[]);
    let relay = Relay::new(&site.cluster.endpoints[0]);
    let line = format!("lock job --ttl 10m --command-timeout 1s --endpoints {}", relay.url());
    let mut holder = Running::start(site.program(&line));
    let lease = u64::from_str_radix(holder.line().trim_start_matches("job/"), 16).unwrap();

    // The start of a gRPC message whose only field is the lease's ID.
    let length = 1 + prost::encoding::encoded_len_varint(lease) as u8;
    relay.hold_silently(&format!("\0\0\0\0{}\x08", char::from(length)));
    holder.signal(Signal::TERM);

    assert!(relay.is_holding());
    assert_eq!(relay.resets(), 0);
}

#[test]
fn drop_in_make_mirror_repeats_no_write() {
    let site = Site::start(&[]);
    let relay = Relay::new(&site.cluster.endpoints[0]);
    relay.hold("lost");
    put(&site.cluster, "source/key", "lost");

    let line = format!("make-mirror {} --prefix source/ --dest-prefix copy/", relay.url());
    let ended = drop_in(&site.cluster, words(&line)).run().expect(1);
    assert!(!ended.stderr_text().contains(WARNING), "{ended}");
    assert_eq!(count_keys(&site.cluster, "copy/"), 0);
}

#[test]
fn mirror_warns_if_it_ends_before_its_checkpoint_key_fences_a_write() {
    let source = Site::start(&[]);
    let mut destination = Member::start(&newest(), &[]);
    let relay = Relay::new(&destination.url);
    let mut running = Running::start(source.program(&format!("mirror {}", relay.url())));
    running.wait_for_stderr("copied all keys");

    relay.hold_silently("unanswered");
    put(&source.cluster, "key", "unanswered");
    wait_for("the request", || relay.is_holding());
    destination.end(Signal::KILL);
    running.wait_for_stderr("still waiting");

    let (_, _, stderr) = running.signal(Signal::TERM);
    assert!(stderr.contains("may still arrive at the destination"), "{stderr}");
}

//! Help texts are short and have examples, and the overview lists every command in one group.

use clap::Command;
use etcdtool::base::mode::Mode;

use crate::support::{offline, words};

/// Collects all visible commands with their full names.
fn commands(command: &Command, path: &str, found: &mut Vec<(String, Command)>) {
    for command in command.get_subcommands().filter(|it| !it.is_hide_set()) {
        let path = format!("{path} {}", command.get_name());
        commands(command, &path, found);
        found.push((path.trim().to_owned(), command.clone()));
    }
}

pub(crate) fn all_commands() -> Vec<(String, Command)> {
    let mut found = Vec::new();
    commands(&etcdtool::cli::command(), "", &mut found);
    assert!(found.len() > 80, "{}", found.len());
    found
}

#[test]
fn every_help_is_short_and_has_examples() {
    let mut wrong = Vec::new();
    let mut check = |is_right: bool, what: String| {
        if !is_right {
            wrong.push(what);
        }
    };
    let mut all = all_commands();
    all.push((String::new(), etcdtool::cli::command()));
    for (path, command) in all {
        let about = command.get_about().unwrap().to_string();
        let is_one_line = (1..=80).contains(&about.chars().count()) && !about.contains('\n');
        check(is_one_line, format!("{path}: description"));
        for argument in command.get_arguments() {
            let name = argument.get_id();
            let text = argument.get_help().map(ToString::to_string);
            let width = text
                .unwrap_or_default()
                .lines()
                .next()
                .map(|line| line.chars().count());
            check(
                width.is_some_and(|width| width <= 80),
                format!("{path}: {name}"),
            );
        }
        if path.is_empty() {
            continue;
        }
        let names: Vec<_> = path.split(' ').map(str::to_owned).collect();
        let help = etcdtool::cli::help_of(&names, Mode::Native, false).unwrap();
        let (_, examples) = help.split_once("\nExamples:\n").unwrap_or_default();
        let is_called = examples.contains(&format!("etcdtool {path}"));
        check(is_called, format!("{path}: examples"));
        // A group has the first example of each command, but not the comment above it.
        let is_group = command.get_after_help().is_none();
        let mut examples = examples.lines().take_while(|line| !line.is_empty());
        let has_comment = is_group && examples.any(|line| line.starts_with("  #"));
        check(!has_comment, format!("{path}: comment without an example"));
        // Terminals wrap longer lines, which breaks copying them.
        let below = command.get_after_help().map(ToString::to_string);
        let below = below.unwrap_or_default();
        let mut examples = below.lines().filter(|line| line.starts_with("  "));
        let is_narrow = examples.all(|line| line.chars().count() <= 80);
        check(is_narrow, format!("{path}: width of examples"));
    }
    assert!(
        wrong.is_empty(),
        "help texts to shorten:\n{}",
        wrong.join("\n")
    );
}

#[test]
fn help_of_a_command_lists_only_its_own_options() {
    for line in ["get --help", "get -h", "help get", "--help get"] {
        let help = offline(words(line)).env("COLUMNS", "80").run().expect(0);
        let text = help.stdout_text();
        assert!(text.lines().count() <= 50, "{text}");
        assert!(
            text.contains("--limit") && !text.contains("--endpoints"),
            "{text}"
        );
        assert!(
            text.ends_with("\nConnection and output options: etcdtool options\n"),
            "{text}"
        );
        assert_eq!(help.stderr_text(), "");
    }
}

#[test]
fn root_help_and_options_command_list_every_global_option() {
    for line in ["--help", "options"] {
        let help = offline(words(line)).run().expect(0);
        let text = help.stdout_text();
        let root = etcdtool::cli::command();
        let options = root.get_arguments().filter(|it| !it.is_hide_set());
        for flag in options.filter_map(|option| option.get_long()) {
            let count = text.lines().filter(|line| {
                let mut words = line.split([' ', '[', '.']);
                line.starts_with("  ") && words.any(|word| word == format!("--{flag}"))
            });
            assert_eq!(count.count(), 1, "--{flag} in\n{text}");
        }
    }
}

#[test]
fn every_command_is_in_one_group() {
    let help = offline(["--help"]).run().expect(0);
    let text = help.stdout_text();
    let (groups, _) = text.split_once("\nOptions:\n").unwrap();
    for command in etcdtool::cli::command().get_subcommands() {
        let entries = groups.lines().filter(|line| {
            line.starts_with("  ") && line.split_whitespace().next() == Some(command.get_name())
        });
        let expected = usize::from(!command.is_hide_set() && command.get_name() != "help");
        assert_eq!(
            entries.count(),
            expected,
            "{} in\n{groups}",
            command.get_name()
        );
    }
}

#[test]
fn root_help_fits_on_a_page() {
    let help = offline(["-h"]).env("COLUMNS", "100").run().expect(0);
    insta::assert_snapshot!(help.snapshot(), @r#"
        code: 0
        --- stdout
        One tool for etcd: keys, watches, leases, members, users, maintenance

        Usage: etcdtool [OPTIONS] <COMMAND>

        Keys:
          get          Read a key or a range of keys
          put          Write a key
          edit         Change a value in an editor
          del          Delete a key or a range of keys
          txn          Run several requests as one transaction, under conditions
          compaction   Drop the history before a revision
          export       Write keys to a file, with their leases and revisions
          import       Write the keys of a file to the cluster
          copy         Copy keys to another prefix or cluster
          rename       Move keys to another prefix
          count        Count keys
          browse       Browse keys and values on the terminal
          ls           List the keys of one level
          tree         Show keys as a tree
          du           Sum up the keys, bytes and revisions of each directory
          diff         Show the keys that differ between clusters, backups, revisions or members
          history      Show the changes of keys, the newest one last
          revert       Write the earlier state of keys again
          undelete     Restore deleted keys
          mirror       Keep a copy of keys in another cluster, across restarts
          make-mirror  Copy changes of keys to another cluster, as etcdctl does

        Watches:
          watch        Show changes of keys as they happen
          wait         Wait until a key exists, is deleted, or has a value

        Leases and locks:
          lease        Create, renew, revoke and list leases
          lock         Hold a lock while a command runs
          elect        Campaign in an election, or show its leader

        Cluster:
          member       List, add, remove, replace, update and promote members
          move-leader  Make another member the leader
          downgrade    Downgrade the cluster to the previous minor version
          upgrade      Prepare an upgrade of etcd

        Auth:
          auth         Turn authentication on or off
          user         Add, change and list users
          role         Add, change and list roles and their permissions

        Maintenance:
          health       Check the health of the whole cluster
          top          Show the state and load of all members, live
          ping         Test the connection to each endpoint step by step
          endpoint     Show the status and health of each endpoint
          alarm        List and disarm alarms
          space        Show what uses the databases, and free the space of old revisions
          defrag       Defragment the database of one member after the other
          snapshot     Save, check, restore and salvage backups
          backup       Save, list, check and remove scheduled backups
          hashkv       Hash the keys and their history in a backup, without a server
          migrate      Prepare the data of a stopped member for another version of etcd
          check        Check the performance of the cluster under load
          bench        Measure the latency and throughput of the cluster

        Kubernetes:
          kube         Read Kubernetes objects in etcd and in backups, and bring back deleted ones

        Local:
          config       Manage contexts: named clusters in a config file
          playground   Start a local cluster of real etcd members
          completion   Print a completion script for a shell
          man          Write a man page for each command
          options      Show the flags that all commands have
          version      Show the version of this program and of the server

        Connection:
              --context <NAME>      Context of the config file; '' for none
              --endpoints <LIST>    Endpoints of the cluster, separated by commas
                                    [default: 127.0.0.1:2379]

        Output:
          -o, --output <FORMAT>     Output format: auto, table, plain, json, jsonl or
                                    yaml [default: auto]

        Options:
          -V, --version             Print version
          -h, --help                Print help

        `etcdtool COMMAND --help` shows the options of a command.
        `etcdtool options` explains the options of all commands.
        --- stderr
        "#);
    assert!(help.stdout_text().lines().count() < 90, "{help}");
    for line in ["help", ""] {
        let same = offline(words(line)).env("COLUMNS", "100").run().expect(0);
        assert_eq!(same.stdout_text(), help.stdout_text(), "{line}");
    }
}

#[test]
fn help_of_etcdctl_has_no_commands_of_etcdtool() {
    let etcdctl = |line| {
        crate::support::tool_as("etcdctl", words(line))
            .run()
            .expect(0)
    };
    let help = etcdctl("--help");
    assert!(help.stdout_text().contains("  member "), "{help}");
    for ours in ["  kube ", "  backup "] {
        assert!(!help.stdout_text().contains(ours), "{help}");
    }
    etcdctl("kube --help");
}

#[test]
fn abbreviations_outlive_new_commands() {
    for (line, command) in [
        ("ma --help", "make-mirror"),
        ("snapshot s -h", "snapshot save"),
        ("snapshot sa -h", "snapshot save"),
        ("h -h", "help"),
        ("mi -h", "mirror"),
        ("member re -h", "member remove"),
        ("w -h", "watch"),
        ("wa -h", "watch"),
        ("re -h", "rename"),
        ("config i -h", "config import-env"),
        ("config import -h", "config import-env"),
    ] {
        let help = offline(words(line)).run().expect(0);
        let usage = format!("Usage: etcdtool {command} ");
        assert!(help.stdout_text().contains(&usage), "{line}: {help}");
    }
}

//! A tunnel through SSH that is not open yet, is broken, or is silent.

use std::fs;
use std::time::{Duration, Instant};

use rustix::process::{Pid, Signal, kill_process};

use super::processes_with;
use super::ssh::{Site, append};
use crate::support::{
    Link, Program, Running, Terminal, lines, run_within, signal, stderr_of, wait_for, words,
    write_script,
};

/// Adds the host `relayed`, whose connection passes through `cat` after these commands have
/// succeeded.
fn add_relay(site: &Site, commands: &str) {
    let (config, relay) = (site.bastion.file("config"), site.bastion.file("relay"));
    let script = format!(
        "cd ${{0%/*}} && {commands} || exit\nexec 3<>/dev/tcp/$1/$2\ncat <&3 &\nexec cat >&3\n"
    );
    fs::write(&relay, script).unwrap();
    let (relay, rest) = (relay.display(), fs::read_to_string(&config).unwrap());
    fs::write(config, format!("Host relayed\n    ProxyCommand bash {relay} %h %p\n{rest}"))
        .unwrap();
}

#[test]
#[ignore = "full: sshd"]
fn commands_wait_for_the_host_and_do_not_blame_the_members() {
    let site = Site::start(3);
    let gate = site.bastion.file("open");
    add_relay(&site, "touch tried && test -e open");
    let tool = |line: &str| site.tool(&format!("{line} --via ssh://relayed"));
    let waiting =
        ["put k v --wait-for-server 2m", "health --wait 2m --sample 0 --fail-on critical"];
    let waiting = waiting.map(|line| {
        let running = Running::start(tool(line));
        wait_for("an attempt", || fs::remove_file(site.bastion.file("tried")).is_ok());
        running
    });
    fs::write(&gate, "").unwrap();
    for running in waiting {
        let (code, _, stderr) = running.end();
        assert_eq!(code, 0, "{stderr}");
    }

    let mut top = Running::start(tool("top -o jsonl --interval 4s"));
    while !top.line().contains(r#""has_quorum":true"#) {}
    fs::remove_file(gate).unwrap();
    site.bastion.disconnect();
    let mut later = std::iter::repeat_with(|| top.line()).take(20);
    assert!(later.any(|line| line.contains(r#""voters":0"#)));
    top.wait_for_stderr("the tunnel ssh://relayed is not open");
}

#[test]
#[ignore = "full: sshd"]
fn silent_connection_is_replaced_whatever_the_configuration_says() {
    let site = Site::start(1);
    add_relay(&site, "true");
    append(&site.bastion, "config", "ServerAliveInterval 600");
    site.inside("put k 0").run().expect(0);
    let mut watch = Running::start(site.tool("watch k --rev 1 --via ssh://relayed"));
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "0"]);
    let mut relays = processes_with(site.bastion.file("tmp"));
    relays.retain(|(_, line)| line == "cat ");
    assert_eq!(relays.len(), 2);
    relays.iter().for_each(|(id, _)| signal(*id, Signal::STOP));
    site.inside("put k 1").run().expect(0);
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "1"]);
    for (id, _) in relays {
        // ssh can have ended it.
        let _ = kill_process(Pid::from_raw(id).unwrap(), Signal::KILL);
    }
}

#[test]
#[ignore = "full: sshd"]
fn no_prompt_reaches_the_program_of_a_lock() {
    let site = Site::start(1);
    let encrypt = Program::new("ssh-keygen", words("-q -p -a 1 -N phrase -f key"));
    encrypt.in_folder(&site.bastion.file("")).run().expect(0);
    let mut terminal = Terminal::start(site.tool("lock name --ttl 8 -- cat"));
    terminal.wait_for("Enter passphrase");
    terminal.type_line("phrase");
    wait_for("the program", || {
        let all = processes_with(site.bastion.file("tmp"));
        all.iter().any(|(_, line)| line == "cat ")
    });
    site.bastion.disconnect();
    let (shown, code) = terminal.end();
    assert!(code != 0 && !shown.contains("Enter passphrase"), "{shown}");
}

#[test]
#[ignore = "full: sshd"]
fn script_sends_no_password_to_a_jump_host_and_does_not_try_again() {
    let site = Site::start(1);
    let config = site.bastion.file("sshd_config");
    let text = fs::read_to_string(&config).unwrap();
    fs::write(config, text.replace("Methods publickey", "Methods password")).unwrap();
    let refused = stderr_of(site.tool("get k --via ssh://behind --wait-for-server 1h"), 3);
    assert!(refused.contains("the jump host prompts"), "{refused}");
    let log = fs::read_to_string(site.bastion.file("sshd.log")).unwrap_or_default();
    assert!(!log.contains("Failed password"), "{log}");
}

#[test]
#[ignore = "full: sshd"]
fn slow_log_in_does_not_count_against_the_wait_for_a_server() {
    let mut site = Site::start(1);
    site.members.kill(0);
    add_relay(&site, "sleep 3");
    let start = Instant::now();
    stderr_of(site.tool("get k --via ssh://relayed --wait-for-server 3s --retries 0"), 3);
    assert!(start.elapsed() > Duration::from_millis(5500));
}

#[test]
#[ignore = "slow: sshd"]
fn recovery_looks_for_the_old_cluster_only_after_the_log_in() {
    let mut site = Site::start(3);
    site.members.kill(2);
    wait_for("a write", || site.inside("put k v").run().code == 0);
    add_relay(&site, "sleep 6");
    let line = "member recover m3 --data-dir second --yes --via ssh://relayed --command-timeout 5s";
    let refused = stderr_of(site.tool(line), 5);
    assert!(refused.contains("has a quorum") || refused.contains("is running"), "{refused}");
}

#[test]
#[ignore = "slow: sshd"]
fn recovery_takes_only_a_refused_peer_port_for_a_stopped_member() {
    let mut site = Site::start(3);
    wait_for("a write", || site.inside("put k v").run().code == 0);
    for place in 0..3 {
        site.members.kill(place);
    }
    let recover = || stderr_of(site.tool("member recover m3 --data-dir second --dry-run"), 0);
    let stderr = recover();
    assert!(!stderr.contains("may be running"), "{stderr}");

    // The SSH host itself refuses each connection after the first.
    let ssh = site.bastion.file("bin/ssh");
    let refusal = r#"case " $* " in *" -W "*)
        echo 'ssh: connect to host bastion port 22: Connection refused' >&2; exit 255
    esac"#;
    let script = fs::read_to_string(&ssh).unwrap();
    write_script(&ssh, &script.replacen('\n', &format!("\n{refusal}\n"), 1));
    let stderr = recover();
    assert!(stderr.contains("m1 may be running"), "{stderr}");
}

#[test]
#[ignore = "slow: sshd"]
fn replacement_leaves_the_verdict_on_a_refused_peer_port_to_the_peers() {
    let mut site = Site::start(3);
    site.members.stop(2);
    wait_for("a write", || site.inside("put k v").run().code == 0);
    let other = "http://127.0.0.1:2390";
    let settings = format!("ETCD_NAME=m3\nETCD_LISTEN_PEER_URLS={other}\n");
    fs::write(site.members.folder().join("own"), settings).unwrap();

    let mut replace = Running::start(site.tool("member replace m3 --data-dir m3 --settings own"));
    replace.wait_for_stderr("start etcd now");
    let listen = format!("--listen-peer-urls={other}");
    site.start_member(2, &["--initial-cluster-state=existing", &listen]);

    let (code, _, stderr) = replace.end();
    assert!(stderr.contains("warning: this machine cannot reach the new member"), "{stderr}");
    assert!(code == 5 && stderr.contains("the other members cannot connect to m3"), "{stderr}");
}

#[test]
#[ignore = "full: sshd"]
fn slow_start_of_the_session_does_not_count_against_the_member() {
    let site = Site::start(1);
    // No channel opens during the first 3 seconds after the first request for one.
    let ssh = site.bastion.file("bin/ssh");
    let delay =
        "\ncase \"$*\" in *-W*) [ -e \"$0.ready\" ] || { sleep 3; : >\"$0.ready\"; } esac\n";
    write_script(&ssh, &fs::read_to_string(&ssh).unwrap().replacen('\n', delay, 1));

    site.tool("get k --dial-timeout 2s --retries 0").run().expect(0);
}

#[test]
#[ignore = "full: sshd"]
fn login_on_a_terminal_has_a_minute_and_a_silent_connection_is_still_replaced() {
    let site = Site::start(1);
    add_relay(&site, "true");
    site.inside("put k first").run().expect(0);
    let watch = site.tool("watch k --rev 1 --via ssh://relayed --dial-timeout 3s");
    let mut terminal = Terminal::start(watch);
    terminal.wait_for("first");
    let mut processes = processes_with(site.bastion.file("tmp"));
    let keepalive = "-oServerAliveInterval=2 -oServerAliveCountMax=30";
    assert!(processes.iter().any(|(_, line)| line.contains(keepalive)), "{processes:?}");

    processes.retain(|(_, line)| line == "cat ");
    processes.iter().for_each(|(id, _)| signal(*id, Signal::STOP));
    let start = Instant::now();
    site.inside("put k second").run().expect(0);
    terminal.wait_for("second");
    assert!(start.elapsed() < Duration::from_secs(55), "only the keepalive has noticed it");
    for (id, _) in processes {
        // ssh can have ended it.
        let _ = kill_process(Pid::from_raw(id).unwrap(), Signal::KILL);
    }
}

#[test]
#[ignore = "full, timed: sshd"]
fn lock_on_a_terminal_outlasts_a_silent_connection() {
    let site = Site::start(1);
    add_relay(&site, "true");
    let terminal = Terminal::start(site.tool("lock job --ttl 20s --via ssh://relayed -- sleep 23"));
    let running = || processes_with(site.bastion.file("tmp"));
    wait_for("the program", || running().iter().any(|(_, line)| line == "sleep 23 "));

    let mut relays = running();
    relays.retain(|(_, line)| line == "cat ");
    assert_eq!(relays.len(), 2);
    relays.iter().for_each(|(id, _)| signal(*id, Signal::STOP));
    let (shown, code) = terminal.end();
    for (id, _) in relays {
        // ssh can have ended it.
        let _ = kill_process(Pid::from_raw(id).unwrap(), Signal::KILL);
    }
    assert_eq!(code, 0, "{shown}");
}

#[test]
#[ignore = "full: sshd"]
fn download_on_a_narrow_link_is_not_taken_for_a_silent_connection() {
    let site = Site::start(1);
    for key in ["a", "b"] {
        site.inside(&format!("put {key}")).stdin("v".repeat(1_000_000)).run().expect(0);
    }
    let config = fs::read_to_string(site.bastion.file("config")).unwrap();
    let port = config.lines().find_map(|line| line.trim().strip_prefix("Port ")).unwrap();
    let link = Link::new(&format!("127.0.0.1:{port}"), Duration::from_millis(100), Some(80_000));
    let via = link.address().replace("127.0.0.1", "ssh://bastion");

    let file = site.bastion.file("keys.jsonl");
    let export = site.tool(&format!("export {} --via {via}", file.display()));
    let (shown, code) = Terminal::start(export).end();
    assert_eq!((code, site.bastion.log_ins()), (0, 1), "{shown}");
}

#[test]
#[ignore = "full: sshd"]
fn firewall_that_drops_the_probe_does_not_hold_up_a_command() {
    let site = Site::start(1);
    let ssh = site.bastion.file("bin/ssh");
    let drop = "\ncase \"$*\" in *'-W 127.0.0.1:1 '*) exec sleep 60 ;; esac\n";
    write_script(&ssh, &fs::read_to_string(&ssh).unwrap().replacen('\n', drop, 1));

    run_within(Duration::from_secs(20), site.tool("get k")).0.expect(0);
}

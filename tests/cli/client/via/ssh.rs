//! `--via ssh://`, with members in a network namespace that only sshd can reach.

use std::cell::Cell;
use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::process::{Child, Stdio};

use rustix::process::Signal;

use super::{authority, client, failed_step, maintain, processes_with, start_member};
use crate::support::{
    Authority, Bastion, Cluster, Members, Program, Running, Terminal, lines, newest, offline_line,
    put, require_namespaces, signal, skip, spawn, stderr_of, wait_for, words,
};

fn host(place: usize) -> String {
    format!("192.0.2.{}", place + 1)
}

/// Members with TLS behind an SSH host.
pub(super) struct Site {
    pub(super) members: Members,
    pub(super) bastion: Bastion,
    authority: Authority,
    /// The first process of the namespace.
    network: Child,
    pub(super) enter: String,
}

impl Site {
    pub(super) fn start(size: usize) -> Self {
        const SCRIPT: &str = "PATH=$PATH:/sbin; ip link set lo up
            ip address add 192.0.2.0/24 dev lo; echo ready; exec sleep infinity";
        require_namespaces(&["unshare", "-rn"]);
        let mut network = spawn(|command| {
            command.args(["unshare", "-rn", "sh", "-ec", SCRIPT]);
            command.stdout(Stdio::piped());
        });
        let ready = BufReader::new(network.stdout.take().unwrap()).lines().next();
        if ready.is_none() {
            skip("needs ip");
        }
        let enter = format!("nsenter -t {} -U -n --preserve-credentials", network.id());
        let members = Members::planned(size);
        let mut site = Self {
            authority: authority(&members),
            members,
            bastion: Bastion::start(&Vec::from_iter(words(&enter))),
            network,
            enter,
        };
        let hosts = Vec::from_iter((0..size).map(host));
        site.members.client_urls =
            hosts.iter().map(|host| format!("https://{host}:2379")).collect();
        site.members.peer_urls = hosts.iter().map(|host| format!("http://{host}:2380")).collect();
        for place in 0..size {
            site.start_member(place, &[]);
        }
        for url in &site.members.client_urls {
            let get = format!("get k --endpoints {url}");
            wait_for("the member", || site.inside(&get).run().code == 0);
        }
        site
    }

    pub(super) fn start_member(&mut self, place: usize, flags: &[&str]) {
        let enter = Vec::from_iter(words(&self.enter));
        start_member(&mut self.members, place, &self.authority, &host(place), &enter, flags);
    }

    /// Our program in the namespace, without a tunnel.
    pub(super) fn inside(&self, line: &str) -> Program {
        let program = client(&self.members, line).started_by(&Vec::from_iter(words(&self.enter)));
        program.env("ETCDTOOL_ENDPOINTS", &self.members.client_urls[0])
    }

    /// Our program outside, with the address of the first member.
    pub(super) fn tool(&self, line: &str) -> Program {
        let program = self.bastion.client(client(&self.members, line));
        program
            .env("ETCDTOOL_VIA", "ssh://bastion")
            .env("ETCDTOOL_ENDPOINTS", &self.members.client_urls[0])
    }

    /// The processes and the files of our program.
    fn leftovers(&self) -> Vec<String> {
        let folder = self.bastion.file("tmp");
        let files = fs::read_dir(&folder).unwrap().flatten();
        let files = files.map(|file| file.path().display().to_string());
        let processes = processes_with(&folder).into_iter().map(|(_, line)| line);
        files.chain(processes).collect()
    }

    fn wait_for_no_leftovers(&self) {
        wait_for("the end of ssh", || self.leftovers().is_empty());
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        let _ = self.network.kill();
        let _ = self.network.wait();
    }
}

pub(super) fn append(bastion: &Bastion, file: &str, text: &str) {
    let file = fs::File::options().append(true).open(bastion.file(file));
    writeln!(file.unwrap(), "{text}").unwrap();
}

#[test]
#[ignore = "full: sshd"]
fn all_members_are_reached_with_one_log_in() {
    let site = Site::start(3);
    site.tool("endpoint status --cluster").run().expect(0);
    assert_eq!(site.bastion.log_ins(), 1);
    maintain(|line| site.tool(line), &site.members.client_urls);
    site.tool("ping --gateway --cluster").run().expect(0);
    let version = site.tool("version -o json").run().expect(0).json();
    assert_eq!(version["server"]["version"], newest().to_string());
    site.wait_for_no_leftovers();
}

#[test]
#[ignore = "full: sshd"]
fn member_that_advertises_loopback_is_on_the_host_only_with_its_id() {
    let mut site = Site::start(3);
    let (authority, enter) = (authority(&site.members), site.enter.clone());
    let local = "https://127.0.0.1:2379";
    for place in 0..3 {
        site.members.kill(place);
        // Each member advertises the address, and only the first one listens there.
        if place == 0 {
            site.members.client_urls[0] = local.to_owned();
        }
        let flags = ["--advertise-client-urls", local];
        let enter = Vec::from_iter(words(&enter));
        start_member(&mut site.members, place, &authority, "127.0.0.1", &enter, &flags);
    }
    wait_for("the new addresses", || {
        let list = site.inside("member list").run();
        list.stdout_text().matches(local).count() == 3
    });
    let status = site.tool("endpoint status --cluster -o jsonl").run();
    assert_eq!(status.stdout_text().matches("\"db_size\"").count(), 1, "{status}");
}

#[test]
#[ignore = "full: sshd"]
fn watch_lock_and_follower_continue_after_the_tunnel_broke() {
    let site = Site::start(1);
    site.inside("put k 0").run().expect(0);
    let mut watch = Running::start(site.tool("watch k --rev 1"));
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "0"]);
    let mut lock = Running::start(site.tool("lock name --ttl 15"));
    let key = lock.line();
    fs::create_dir(site.members.folder().join("backups")).unwrap();
    site.inside("backup create backups").run().expect(0);
    let follower = Running::start(site.tool("backup follow backups --interval 1s"));
    let is_saved = |value: &str| {
        let get = site.inside("get k --at now --backups backups --raw").run();
        get.stdout_text() == value
    };
    site.inside("put k 1").run().expect(0);
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "1"]);
    wait_for("the first change", || is_saved("1"));

    site.bastion.disconnect();
    site.inside("put k 2").run().expect(0);
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "2"]);
    wait_for("the second change", || is_saved("2"));
    wait_for("three new log-ins", || site.bastion.log_ins() >= 6);

    for (id, line) in processes_with(site.bastion.file("tmp")) {
        if line.contains("ControlMaster=yes") {
            signal(id, Signal::KILL);
        }
    }
    site.inside("put k 3").run().expect(0);
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "3"]);
    wait_for("the third change", || is_saved("3"));

    let lowest = Cell::new(i64::MAX);
    wait_for("a renewal of the lease", || {
        let lease = site.inside(&format!("lease timetolive {key} -o json")).run();
        let ttl = lease.expect(0).json()["ttl"].as_i64().unwrap();
        lowest.replace(ttl) < ttl
    });
    // The release needs the tunnel.
    lock.signal(Signal::INT);
    site.inside(&format!("get {key} --exit-code")).run().expect(4);
    assert_eq!(watch.signal(Signal::KILL).1, "");
    follower.signal(Signal::TERM);
    site.wait_for_no_leftovers();
}

#[test]
#[ignore = "full: sshd"]
fn prompts_reach_the_terminal_and_fail_in_a_script() {
    let site = Site::start(1);
    let known_hosts = site.bastion.file("known_hosts");
    fs::write(&known_hosts, "").unwrap();
    let refused = stderr_of(site.tool("get k"), 3);
    assert!(refused.contains("ssh: Host key verification failed"), "{refused}");
    assert_eq!(fs::read_to_string(&known_hosts).unwrap(), "");

    let encrypt = Program::new("ssh-keygen", words("-q -p -a 1 -N phrase -f key"));
    encrypt.in_folder(&site.bastion.file("")).run().expect(0);
    let mut terminal =
        Terminal::start(site.tool("lock name --dial-timeout 2s --command-timeout 3s"));
    terminal.wait_for("(yes/no");
    // This time is the subject of the test: it exceeds both timeouts.
    std::thread::sleep(std::time::Duration::from_millis(3100));
    terminal.type_line("yes");
    terminal.wait_for("Enter passphrase");
    terminal.type_line("phrase");
    terminal.wait_for("name/");
    // ssh is in the foreground, too, and the release needs it.
    terminal.press_control('c');
    terminal.end();
    let left = site.inside("get name/ --prefix").run().expect(0);
    assert_eq!(left.stdout_text(), "");
    assert_eq!(site.bastion.log_ins(), 1);

    let refused = stderr_of(site.tool("get k"), 3);
    assert!(refused.contains("Permission denied"), "{refused}");
    assert!(refused.contains("ssh-agent"), "{refused}");

    let mut terminal = Terminal::start(site.tool("get k"));
    terminal.wait_for("Enter passphrase");
    terminal.press_control('c');
    assert_eq!(terminal.end().1, 130);
    site.wait_for_no_leftovers();
}

#[test]
#[ignore = "full: sshd"]
fn errors_name_the_part_that_failed() {
    let site = Site::start(1);
    let ping =
        |flags: &str| failed_step(&site.tool(&format!("ping -o json {flags}")).run().expect(3));
    let closed = ping("--endpoints https://192.0.2.1:1");
    assert_eq!(closed, "connect: ssh: connect failed: Connection refused");
    let other_name = ping("--tls-server-name other");
    assert!(other_name.starts_with("tls: "), "{other_name}");
    let stranger = ping("--via ssh://stranger@bastion");
    assert!(
        stranger.starts_with("tunnel: ssh: stranger@127.0.0.1: Permission denied"),
        "{stranger}"
    );
    site.tool("health --via ssh://stranger@bastion").run().expect(6);

    append(&site.bastion, "sshd_config", "AllowTcpForwarding no");
    let forbidden = ping("");
    assert!(forbidden.starts_with("connect: ssh: administratively prohibited"), "{forbidden}");

    let other_key = fs::read_to_string(site.bastion.file("key.pub")).unwrap();
    fs::write(site.bastion.file("known_hosts"), format!("bastion {other_key}")).unwrap();
    let changed = ping("");
    assert!(changed.ends_with("Host key verification failed."), "{changed}");
    site.wait_for_no_leftovers();
}

#[test]
#[ignore = "full: sshd"]
fn jump_hosts_and_shared_connections_of_the_user_apply() {
    let (bastion, cluster) = (Bastion::start(&[]), Cluster::start(&newest(), 1, &[]));
    put(&cluster, "k", "v");
    let get = |host: &str| {
        let get = offline_line(&format!("get k --raw --via ssh://{host}")).at(&cluster);
        assert_eq!(bastion.client(get).run().expect(0).stdout_text(), "v");
    };
    get("behind");
    assert_eq!(bastion.log_ins(), 2);

    let socket = bastion.file("master");
    append(&bastion, "config", &format!("ControlPath {}", socket.display()));
    let master = Running::start(bastion.client(Program::new("ssh", words("-M -N bastion"))));
    wait_for("the master", || socket.exists());
    get("bastion");
    get("bastion");
    assert_eq!(bastion.log_ins(), 3);

    let watch = offline_line("watch k --rev 1 --via ssh://bastion").at(&cluster);
    let mut watch = Running::start(bastion.client(watch));
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "v"]);
    master.signal(Signal::TERM);
    wait_for("a master of the command", || {
        let all = processes_with(bastion.file("tmp"));
        all.iter().any(|(_, line)| line.contains("ControlMaster=yes"))
    });
    put(&cluster, "k", "v");
    assert_eq!(lines(&mut watch, 3), ["PUT", "k", "v"]);

    append(&bastion, "config", "ForkAfterAuthentication yes\nStdinNull yes");
    get("bastion");
}

#[test]
#[ignore = "slow: sshd"]
fn protected_context_stays_protected() {
    let site = Site::start(1);
    let url = &site.members.client_urls[0];
    let tool = |line: &str| {
        let program = site.tool(line).env("ETCDTOOL_CONFIG", "config.toml");
        program.without_env("ETCDTOOL_VIA").without_env("ETCDTOOL_ENDPOINTS")
    };
    let set = format!("config set prod via=ssh://bastion endpoints={url} protected=true");
    tool(&set).run().expect(0);
    for flags in [
        "--context prod",
        "--context prod --via ssh://alias",
        &format!("--context= --via ssh://alias --endpoints {url}"),
    ] {
        let refused = stderr_of(tool(&format!("put k v {flags}")), 2);
        assert!(refused.contains("prod is protected"), "{refused}");
    }
    site.inside("get k --exit-code").run().expect(4);
    tool("put k v --context prod --confirm-context prod").run().expect(0);
}

#[test]
#[ignore = "slow: sshd"]
fn protection_covers_the_loopback_address_and_the_aliases_of_the_host() {
    let (bastion, cluster) = (Bastion::start(&[]), Cluster::start(&newest(), 1, &[]));
    let tool = |line: &str| {
        bastion.client(offline_line(line)).env("ETCDTOOL_CONFIG", bastion.file("config.toml"))
    };
    let local = cluster.endpoint_list();
    let public = local.replace("127.0.0.1", "192.0.2.1");
    let config = fs::read_to_string(bastion.file("config")).unwrap();
    fs::write(bastion.file("config"), format!("Host far\nHostName 192.0.2.9\n{config}")).unwrap();
    let put = |flags: &str| {
        tool(&format!("put k v --context= --via ssh://bastion --endpoints {local} {flags}"))
    };
    let set =
        |settings: String| tool(&format!("config set {settings} protected=true")).run().expect(0);
    // These are on another host and another port.
    set(format!("far via=ssh://far endpoints={local}"));
    set("default via=ssh://bastion".to_owned());
    put("").run().expect(0);
    set(format!("prod via=ssh://alias endpoints={public}"));
    assert!(stderr_of(put(""), 2).contains("prod is protected"));
    set(format!("same via=ssh://bastion endpoints={local}"));
    put("--confirm-context same").run().expect(0);

    // The host has a name of its own, and a context without a tunnel has that name.
    let config = format!(
        "HostName 127.0.0.2\nProxyCommand ssh -oProxyCommand=none -oHostName=127.0.0.1 -W 127.0.0.1:%p bastion\n{config}"
    );
    fs::write(bastion.file("config"), config).unwrap();
    fs::write(bastion.file("config.toml"), "").unwrap();
    let named = local.replace("127.0.0.1", "127.0.0.2");
    set(format!("direct endpoints={named}"));
    assert!(stderr_of(put(""), 2).contains("direct is protected"));
}

#[test]
#[ignore = "full: sshd"]
fn second_clusters_and_suggestions_name_their_route() {
    let (site, here) = (Site::start(1), Cluster::start(&newest(), 1, &[]));
    let url = &site.members.client_urls[0];
    let local = here.endpoint_list();
    put(&here, "app/k", "v");
    let mirror = format!("mirror --once --prune --prefix app/ {local} --yes");
    let refused = stderr_of(site.tool(&mirror), 5);
    assert!(refused.contains("from this machine, not through ssh://bastion"), "{refused}");
    assert!(refused.contains("etcdtool --via '' --endpoints"), "{refused}");

    let refused = stderr_of(site.tool(&format!("diff {url}")), 2);
    assert!(refused.contains("are the same cluster"), "{refused}");
    site.tool(&format!("diff {url} --prefix a --new-prefix b")).run().expect(0);

    for flag in [format!("--endpoints {url}"), "--via ssh://bastion".to_owned()] {
        let refused = stderr_of(site.tool(&format!("lease revoke 1234 {flag}")), 4);
        let address = format!("etcdtool --endpoints {url} --via ssh://bastion ");
        assert!(refused.contains(&address), "{refused}");
    }
}

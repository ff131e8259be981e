//! `--via kube://`. kubectl, the API server and the members are real. The pods are objects without
//! containers, and [`kubelet`] forwards their ports to the members on loopback.

use std::fs;
use std::path::PathBuf;
use std::process::{Child, Stdio};

use rustix::process::{Pid, Signal, kill_process};
use serde_json::{Value, json};

use super::{authority, client, failed_step, kubelet, maintain, processes_with, start_member};
use crate::support::{
    Authority, Cluster, Members, NAMES, Program, Running, Terminal, certificate, free_ports,
    in_target, lines, newest, skip, spawn, stderr_of, wait_for, words, write_script,
};

fn program(name: &str) -> PathBuf {
    let folder = in_target("tools/kubernetes/bin");
    folder.join(name)
}

fn port(url: &str) -> u16 {
    url.rsplit(':').next().unwrap().parse().unwrap()
}

/// The name that a member advertises. It has no address, and does not name the pod.
fn host(place: usize) -> String {
    format!("m{place}.etcd.shop.svc")
}

struct Site {
    members: Members,
    authority: Authority,
    ports: kubelet::Ports,
    api_server: Child,
    _storage: Cluster,
}

impl Site {
    fn start() -> Self {
        if !program("kube-apiserver").exists() {
            skip("needs Kubernetes, which `make servers` installs with micromamba");
        }
        let (storage, mut members) = (Cluster::start(&newest(), 1, &[]), Members::planned(3));
        for url in &mut members.client_urls {
            *url = url.replace("http:", "https:");
        }
        let authority = authority(&members);
        let mut site = Self {
            api_server: start_api_server(&storage, &authority),
            members,
            authority,
            ports: kubelet::Ports::default(),
            _storage: storage,
        };
        (0..3).for_each(|place| site.start_member(place));
        let kubelet = kubelet::start(&program("kubectl"), site.ports.clone());
        wait_for("the API server", || site.kubectl("get --raw /readyz").run().code == 0);
        site.kubectl("create namespace shop").run().expect(0);
        site.create(&json!({
            "apiVersion": "v1", "kind": "Node", "metadata": {"name": "node"},
            "status": {
                "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
                "daemonEndpoints": {"kubeletEndpoint": {"Port": kubelet}},
            },
        }));
        site.create(&json!({
            "apiVersion": "v1", "kind": "Service", "metadata": {"name": "etcd"},
            "spec": {"clusterIP": "None", "selector": {"app": "etcd"}, "ports": [
                {"name": "peer", "port": 2380}, {"name": "client", "port": 2379},
            ]},
        }));
        for (place, pod) in ["pod-c", "pod-a", "pod-b"].into_iter().enumerate() {
            site.create_pod(pod, place);
            site.wait_for_member(place);
        }
        site
    }

    fn start_member(&mut self, place: usize) {
        let (host, members) = (host(place), &mut self.members);
        let url = format!("--advertise-client-urls=https://{host}:2379");
        start_member(members, place, &self.authority, &host, &[], &[&url]);
    }

    /// Our program at a member, without a tunnel.
    fn direct(&self, place: usize, line: &str) -> Program {
        let program = client(&self.members, line).env("ETCDTOOL_TLS_SERVER_NAME", host(place));
        program.env("ETCDTOOL_ENDPOINTS", &self.members.client_urls[place])
    }

    fn wait_for_member(&self, place: usize) {
        wait_for("the member", || self.direct(place, "get k").run().code == 0);
    }

    fn create_pod(&self, name: &str, place: usize) {
        let client = port(&self.members.client_urls[place]);
        let peer = port(&self.members.peer_urls[place]);
        let ports = [((name.to_owned(), 2379), client), ((name.to_owned(), peer), peer)];
        self.ports.lock().unwrap().extend(ports);
        self.create(&json!({
            "apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": "etcd"}},
            "spec": {
                "nodeName": "node", "hostname": format!("m{place}"), "subdomain": "etcd",
                "containers": [{"name": "etcd", "image": "etcd"}],
            },
        }));
        let running = r#"--subresource=status --patch={"status":{"phase":"Running"}}"#;
        self.kubectl(&format!("patch pod {name} {running}")).run().expect(0);
    }

    fn delete_pods(&self) {
        self.kubectl("delete pods --all --force").run().expect(0);
        let mut ports = self.ports.lock().unwrap();
        ports.values_mut().for_each(|port| *port = free_ports(1));
    }

    fn kill_port_forwards(&self) {
        for (id, line) in self.processes() {
            if line.contains("port-forward") {
                // A process of an earlier command can have ended.
                let _ = kill_process(Pid::from_raw(id).unwrap(), Signal::KILL);
            }
        }
    }

    fn create(&self, object: &Value) {
        let create = self.kubectl("create --validate=false -f -");
        create.stdin(object.to_string()).run().expect(0);
    }

    fn with_kubeconfig(&self, program: Program) -> Program {
        let program = program.env("KUBECONFIG", self.authority.file("kubeconfig"));
        // kubectl keeps its cache there.
        program.env("HOME", self.authority.file("home"))
    }

    fn kubectl(&self, line: &str) -> Program {
        let words = words(line).chain(["--namespace=shop"]);
        self.with_kubeconfig(Program::new(program("kubectl"), words))
    }

    fn tool(&self, line: &str) -> Program {
        let path = format!("{}:{}", program("").display(), std::env::var("PATH").unwrap());
        let tool = self.with_kubeconfig(client(&self.members, line));
        tool.env("PATH", path).env("ETCDTOOL_VIA", "kube://shop/etcd")
    }

    /// The processes of our program.
    fn processes(&self) -> Vec<(i32, String)> {
        processes_with(self.authority.file("kubeconfig"))
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        let _ = self.api_server.kill();
        let _ = self.api_server.wait();
    }
}

/// Also writes the file `kubeconfig` beside the CA.
fn start_api_server(storage: &Cluster, authority: &Authority) -> Child {
    let port = free_ports(1);
    authority.sign("api", &certificate(NAMES, "api"));
    let config = json!({
        "apiVersion": "v1", "kind": "Config", "current-context": "test",
        "clusters": [{"name": "test", "cluster": {
            "server": format!("https://127.0.0.1:{port}"), "certificate-authority": "ca.pem",
        }}],
        "users": [{"name": "admin", "user": {"token": "token"}}],
        "contexts": [{"name": "test", "context": {"cluster": "test", "user": "admin"}}],
    });
    fs::write(authority.file("kubeconfig"), config.to_string()).unwrap();
    fs::write(authority.file("tokens.csv"), "token,admin,admin,system:masters\n").unwrap();
    let flags = format!(
        "--etcd-servers {} --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --secure-port {port}
        --tls-cert-file api.pem --tls-private-key-file api-key.pem --token-auth-file tokens.csv
        --endpoint-reconciler-type none --service-cluster-ip-range 10.0.0.0/24
        --service-account-issuer https://kubernetes.default.svc --service-account-key-file api.pem
        --service-account-signing-key-file api-key.pem --disable-admission-plugins ServiceAccount",
        storage.endpoints[0]
    );
    spawn(|command| {
        command.arg(program("kube-apiserver")).args(words(&flags));
        command.current_dir(authority.file("")).stderr(Stdio::null());
    })
}

/// One test, because the API server takes long to start.
#[test]
#[ignore = "full: Kubernetes"]
fn members_are_reached_through_their_pods() {
    let mut site = Site::start();
    let advertised = [0, 1, 2].map(|place| format!("https://{}:2379", host(place)));
    maintain(|line| site.tool(line), &advertised);
    errors_name_the_part_that_failed(&site);
    context_stays_with_its_cluster(&site);
    watch_continues_at_a_new_pod(&mut site);
    slow_kubectl_finds_new_pods(&site);
    wait_for("the end of kubectl", || site.processes().is_empty());
}

fn errors_name_the_part_that_failed(site: &Site) {
    let missing = stderr_of(site.tool("get k --via kube://shop/other"), 3);
    assert!(missing.contains("kubectl: Error from server (NotFound)"), "{missing}");
    let closed = (("pod-a".to_owned(), 1), free_ports(1));
    site.ports.lock().unwrap().extend([closed]);
    let ping = site.tool("ping -o json --via kube://shop/pod/pod-a:1").run();
    let step = failed_step(&ping.expect(3));
    let reason = "connect: kubectl: error forwarding port to pod pod-a: Connection refused";
    assert!(step.starts_with(reason), "{step}");

    let tool = |line: &str| site.tool(line).env("ETCDTOOL_CONFIG", "config.toml");
    tool("config set shop via=kube://shop/etcd protected=true").run().expect(0);
    let refused = stderr_of(tool("put k v --context= --via kube://shop/pod/pod-a"), 2);
    assert!(refused.contains("shop is protected"), "{refused}");
}

fn context_stays_with_its_cluster(site: &Site) {
    let file = site.authority.file("kubeconfig");
    let original = fs::read_to_string(&file).unwrap();
    let tool = |line: &str| {
        let program = site.tool(line).without_env("ETCDTOOL_VIA");
        program.env("ETCDTOOL_CONFIG", "bound.toml")
    };
    let set = stderr_of(tool("config set shop via=kube://shop/etcd"), 0);
    assert!(set.contains("kubectl's context test"), "{set}");
    let other = "put k v --context shop --endpoints https://pod-a.etcd.other.svc:2379";
    assert!(stderr_of(tool(other), 3).contains("none of the --via pods"));

    let put = || tool("put k v --context shop");
    let change = |old: &str, new: &str| fs::write(&file, original.replace(old, new)).unwrap();
    change(r#""current-context":"test""#, r#""current-context":"prod""#);
    assert_eq!(stderr_of(put(), 0), "");
    tool("config use shop").run().expect(0);
    let one_pod = stderr_of(tool("put k v --via kube://shop/pod/pod-a"), 0);
    assert!(one_pod.contains("using the kubectl context test"), "{one_pod}");
    change(r#""test""#, r#""renamed""#);
    assert_eq!(stderr_of(put(), 0), "");
    let twice = fs::read_to_string(site.authority.file("ca.pem")).unwrap().repeat(2);
    fs::write(site.authority.file("other-ca.pem"), twice).unwrap();
    change("ca.pem", "other-ca.pem");
    assert!(stderr_of(put(), 0).contains("differs from the recorded one"));
    let mut terminal = Terminal::start(put());
    terminal.wait_for("Type the name");
    terminal.type_line("no");
    assert_eq!(terminal.end().1, 5);
    tool("config set prod via=kube://shop/etcd protected=true").run().expect(0);
    Terminal::start(put()).wait_for("'prod' is protected");
    tool("config set prod protected=false").run().expect(0);

    tool("config set shop kube-context=").run().expect(0);
    assert!(stderr_of(put(), 0).contains("which is now test"));
    tool("config set shop follow-kubectl=true").run().expect(0);
    assert_eq!(stderr_of(put(), 0), "");
    tool("config set shop kube-context=test").run().expect(0);
    change("https://127.0.0.1", "https://127.0.0.2");
    let get = tool("get k --context shop").run();
    assert!(get.stderr_text().contains("differs from the recorded one"), "{get}");
    fs::write(&file, original).unwrap();
}

fn watch_continues_at_a_new_pod(site: &mut Site) {
    let put = |site: &Site, value: &str| {
        site.direct(0, &format!("put watched {value}")).run().expect(0);
    };
    put(site, "1");
    let mut watches = ["pod/pod-a", "etcd"].map(|object| {
        Running::start(site.tool(&format!("watch watched --rev 1 --via kube://shop/{object}")))
    });
    let mut expect = |value: &str| {
        for watch in &mut watches {
            assert_eq!(lines(watch, 3), ["PUT", "watched", value]);
        }
    };
    expect("1");
    site.kill_port_forwards();
    put(site, "2");
    expect("2");

    // Only the pod `pod-a` keeps its name, as in a StatefulSet.
    (0..3).for_each(|place| site.members.kill(place));
    site.delete_pods();
    for (place, pod) in ["pod-d", "pod-a", "pod-e"].into_iter().enumerate() {
        site.start_member(place);
        site.create_pod(pod, place);
    }
    site.wait_for_member(0);
    put(site, "3");
    expect("3");
    let [interrupted, killed] = watches;
    interrupted.signal(Signal::INT);
    killed.signal(Signal::KILL);
}

/// With a credential plugin, listing the pods can take longer than a dial may.
fn slow_kubectl_finds_new_pods(site: &Site) {
    let (folder, real) = (site.authority.file("slow"), program("kubectl"));
    let (slow, is_slow) = (folder.join("kubectl"), folder.join("is-slow"));
    fs::create_dir(&folder).unwrap();
    let (real, sign) = (real.display(), is_slow.display());
    let script =
        format!("#!/bin/sh\n[ $1 = get ] && [ -e '{sign}' ] && sleep 5\nexec '{real}' \"$@\"\n");
    write_script(&slow, &script);
    let path = format!("{}:{}", folder.display(), std::env::var("PATH").unwrap());

    site.direct(0, "put slow 1").run().expect(0);
    let watch = site.tool("watch slow --rev 1 --dial-timeout 8s");
    let mut watch = Running::start(watch.env("PATH", path));
    assert_eq!(lines(&mut watch, 3), ["PUT", "slow", "1"]);
    fs::write(is_slow, "").unwrap();
    site.delete_pods();
    for (place, pod) in ["pod-f", "pod-g", "pod-h"].into_iter().enumerate() {
        site.create_pod(pod, place);
    }
    site.kill_port_forwards();
    site.direct(0, "put slow 2").run().expect(0);
    assert_eq!(lines(&mut watch, 3), ["PUT", "slow", "2"]);
}

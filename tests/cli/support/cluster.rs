//! Real clusters, started by `etcdtool playground`.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::io::{BufRead, BufReader};
use std::process::{Child, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use serde_json::Value;

use super::ports::{free_ports, free_url};
use super::runner::IS_TEST;
use super::spawn;
use super::storage_version::wait_for_storage_version;
use super::versions::{Deployment, Version, deployments, every_version, newest, versions};

/// Makes members start an election only after 5 s without a leader.
pub(crate) const SLOW_ELECTIONS: &str = "--etcd-arg=--election-timeout=5000";

/// etcd's default election timeout, for a single member that a second voter will join. With
/// [`FAST_ELECTIONS`], the leader would step down whenever the second voter is slow.
pub(crate) const USUAL_ELECTIONS: &str = "--etcd-arg=--election-timeout=1000";

/// For a single member in a test, whose start waits for half of an election timeout on average.
/// With a shorter heartbeat, [`wait_for_storage_version`] would often take 4 s. The shortest lease
/// has one second.
pub(super) const FAST_ELECTIONS: [&str; 2] = ["--heartbeat-interval=100", "--election-timeout=500"];

/// Makes password hashes cheap. With etcd's default cost each takes 0.1 s of CPU time.
pub(crate) const FAST_PASSWORDS: &str = "--bcrypt-cost=4";

/// A running cluster of one version. It ends when dropped, and with the test run at the latest.
pub(crate) struct Cluster {
    pub(crate) version: Version,
    /// The members' client URLs.
    pub(crate) endpoints: Vec<String>,
    /// The members' processes.
    pub(crate) pids: Vec<i32>,
    /// The variables that select the cluster for etcdctl and etcdtool.
    pub(crate) environment: BTreeMap<String, String>,
    /// The playground, and the proxy if there is one.
    processes: Mutex<Vec<Child>>,
}

impl Cluster {
    /// Starts `size` members with additional arguments of `playground`. Without TLS, it also waits
    /// until they have recorded their storage version.
    pub(crate) fn start(version: &Version, size: usize, arguments: &[&str]) -> Self {
        // Two playgrounds that start at the same time could choose the same free ports.
        let base = if arguments.contains(&"--base-port") {
            None
        } else {
            Some(free_ports(2 * size as u16).to_string())
        };
        let etcd = (!arguments.contains(&"--etcd")).then(|| version.program("etcd"));
        let elections = FAST_ELECTIONS.iter().filter(|_| IS_TEST && size == 1);
        let mut playground = spawn(|command| {
            command
                .arg(env!("CARGO_BIN_EXE_etcdtool"))
                .args(["playground", "-o", "jsonl", "--size", &size.to_string()])
                .args(etcd.iter().flat_map(|path| ["--etcd".as_ref(), path.as_os_str()]))
                .args(base.iter().flat_map(|port| ["--base-port", port.as_str()]))
                .arg(format!("--etcd-arg={FAST_PASSWORDS}"))
                .args(version.no_fsync().map(|flag| format!("--etcd-arg={flag}")))
                .args(elections.map(|flag| format!("--etcd-arg={flag}")))
                .args(arguments)
                .stdin(Stdio::null())
                .stdout(Stdio::piped());
        });
        let mut line = String::new();
        let mut stdout = BufReader::new(playground.stdout.take().unwrap());
        stdout.read_line(&mut line).unwrap();
        let started: Value = serde_json::from_str(&line).unwrap_or_else(|error| {
            panic!("the playground of {version} printed {line:?}: {error}")
        });
        let members = started["members"].as_array().unwrap();
        let text = |value: &Value| value.as_str().unwrap().to_owned();
        let cluster = Self {
            version: version.clone(),
            endpoints: started["endpoints"].as_array().unwrap().iter().map(text).collect(),
            pids: members.iter().map(|member| member["pid"].as_i64().unwrap() as i32).collect(),
            environment: started["environment"]
                .as_object()
                .unwrap()
                .iter()
                .map(|(name, value)| (name.clone(), text(value)))
                .collect(),
            processes: Mutex::new(vec![playground]),
        };

        for member in members {
            let peer_url = text(&member["peer_url"]);
            if peer_url.starts_with("http://") {
                wait_for_storage_version(&peer_url);
            }
        }
        cluster
    }

    /// Starts one member. With a proxy, that is the only endpoint.
    pub(crate) fn deploy(deployment: &Deployment, arguments: &[&str]) -> Self {
        let mut cluster = Self::start(&deployment.version, 1, arguments);
        if !deployment.has_proxy {
            return cluster;
        }
        let (member, url) =
            (cluster.endpoint_list(), cluster.start_proxy(&deployment.version, &[]));
        for value in cluster.environment.values_mut().chain(&mut cluster.endpoints) {
            *value = value.replace(&member, &url);
        }
        cluster
    }

    /// Fails unless a watch has printed only the warning of the proxy, if there is one.
    #[track_caller]
    pub(crate) fn assert_only_proxy_warning(&self, stderr: &str) {
        let proxies = self.processes.lock().unwrap().len() - 1;
        let warnings = stderr.matches("is etcd's gRPC proxy").count();
        assert_eq!((stderr.lines().count(), warnings), (proxies, proxies), "{stderr}");
    }

    /// Starts `etcd grpc-proxy` in front of the members, and returns its URL.
    pub(crate) fn start_proxy(&mut self, version: &Version, flags: &[&str]) -> String {
        let (url, proxy) = start_grpc_proxy(version, &self.endpoint_list(), flags);
        self.processes.get_mut().unwrap().push(proxy);
        url
    }

    /// All endpoints in the form of `--endpoints`.
    pub(crate) fn endpoint_list(&self) -> String {
        self.endpoints.join(",")
    }

    /// Stops the members and removes their data.
    fn stop(&self) {
        for mut process in self.processes.lock().unwrap().drain(..).rev() {
            let pid = rustix::process::Pid::from_child(&process);
            let _ = rustix::process::kill_process(pid, rustix::process::Signal::TERM);
            let _ = process.wait();
        }
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        self.stop();
    }
}

/// How long a shared server keeps running after the last test that used it.
const IDLE: Duration = Duration::from_secs(10);

/// One single-member cluster per version, shared by the tests of a file. It starts on first use and
/// stops when idle.
pub(crate) struct Servers {
    /// The latest server of each deployment, by its name.
    started: Mutex<BTreeMap<String, &'static Shared>>,
}

/// A running server and the tests that use it.
struct Shared {
    cluster: Cluster,
    usage: Mutex<Usage>,
}

struct Usage {
    /// The number of test threads that hold a [`User`].
    users: usize,
    /// When the last user ended.
    since: Instant,
    is_stopped: bool,
}

/// Marks a server as used until the test's thread ends.
struct User(&'static Shared);

/// All shared servers of this run.
static SHARED: Mutex<Vec<&'static Shared>> = Mutex::new(Vec::new());

thread_local! {
    static USED: RefCell<Vec<User>> = const { RefCell::new(Vec::new()) };
}

impl Servers {
    pub(crate) const fn new() -> Self {
        Self { started: Mutex::new(BTreeMap::new()) }
    }

    /// Runs the test on each of [`versions`]. The tests of a file share the servers, so each test
    /// uses keys of its own.
    pub(crate) fn each(&self, test: impl Fn(&Cluster)) {
        self.on(versions(), test);
    }

    /// Runs the test on every version: for behaviour that changed in between.
    pub(crate) fn each_version(&self, test: impl Fn(&Cluster)) {
        self.on(every_version(), test);
    }

    /// Runs the test on each of [`deployments`].
    pub(crate) fn each_deployment(&self, test: impl Fn(&Cluster)) {
        self.on(deployments(), test);
    }

    fn on(&self, deployments: Vec<impl Into<Deployment>>, test: impl Fn(&Cluster)) {
        for deployment in deployments.into_iter().map(Into::into) {
            println!("on etcd {deployment}");
            test(self.get(&deployment));
        }
    }

    /// The server of the newest version.
    pub(crate) fn newest(&self) -> &'static Cluster {
        self.get(&newest().into())
    }

    fn get(&self, deployment: &Deployment) -> &'static Cluster {
        let (mut started, name) = (self.started.lock().unwrap(), deployment.to_string());
        let shared = match started.get(&name) {
            Some(shared) if shared.enter() => shared,
            _ => Shared::start(deployment),
        };
        started.insert(name, shared);
        USED.with_borrow_mut(|used| used.push(User(shared)));
        &shared.cluster
    }
}

impl Shared {
    /// Stops idle servers and starts a new one with one user.
    fn start(deployment: &Deployment) -> &'static Self {
        let mut all = SHARED.lock().unwrap();
        all.retain(|shared| !shared.stop_if_idle());
        drop(all);
        let shared = Self {
            cluster: Cluster::deploy(deployment, &[]),
            usage: Mutex::new(Usage { users: 1, since: Instant::now(), is_stopped: false }),
        };
        // Tests hold `'static` references.
        let shared = Box::leak(Box::new(shared));
        SHARED.lock().unwrap().push(shared);
        shared
    }

    /// Adds a user; returns false if the server was stopped.
    fn enter(&self) -> bool {
        let mut usage = self.usage.lock().unwrap();
        usage.users += usize::from(!usage.is_stopped);
        !usage.is_stopped
    }

    /// Returns true once the server is stopped.
    fn stop_if_idle(&self) -> bool {
        let mut usage = self.usage.lock().unwrap();
        if usage.users == 0 && usage.since.elapsed() > IDLE {
            usage.is_stopped = true;
            self.cluster.stop();
        }
        usage.is_stopped
    }
}

impl Drop for User {
    fn drop(&mut self) {
        let mut usage = self.0.usage.lock().unwrap();
        usage.users -= 1;
        usage.since = Instant::now();
    }
}

/// Waits until each member has applied all confirmed changes, such as a change of the members.
pub(crate) fn wait_until_applied(cluster: &Cluster) {
    for url in &cluster.endpoints {
        let read = format!("get k --endpoints {url}");
        super::wait_for("a read at each member", || super::run(cluster, &read).code == 0);
    }
}

/// Returns its URL and its process, once it responds.
pub(crate) fn start_grpc_proxy(
    version: &Version,
    members: &str,
    flags: &[&str],
) -> (String, Child) {
    let url = free_url();
    let proxy = spawn(|command| {
        command
            .arg(version.program("etcd"))
            .args(["grpc-proxy", "start", "--endpoints", members])
            .args(["--listen-addr", url.trim_start_matches("http://")])
            .args(["--advertise-client-url", &url])
            .args(flags)
            .stdin(Stdio::null())
            .stderr(Stdio::null());
    });
    let ready = ["get", "ready", "--wait-for-server", "60s", "--endpoints", &url];
    let read = super::offline(ready).run();
    // With authentication, a refusal shows that the proxy is ready.
    assert!([0, 7].contains(&read.code), "{read}");
    (url, proxy)
}

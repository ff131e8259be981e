//! A cluster of the table, and the ways into its states. Each way waits until the members' metrics
//! show the state.

use std::fs::{self, File};
use std::net::TcpStream;
use std::path::PathBuf;

use etcd_client::{AlarmAction, AlarmOptions, AlarmType};

use super::partition::{Partition, PeerNetwork};
use crate::support::{
    Authority, FAST_PASSWORDS, Members, NAMES, Program, Running, SlowDisk, Version, block_on,
    certificate, connections_with, free_url, metric, offline_line, wait_for, words,
};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Security {
    Plain,
    /// Clients and peers need certificates. Authentication is off.
    MutualTls,
    /// Peers need certificates. Clients use TLS without one, and log in as root.
    Password,
}

impl Security {
    pub(super) const ALL: [Self; 3] = [Self::Plain, Self::MutualTls, Self::Password];

    pub(super) fn scheme(self) -> &'static str {
        if self == Self::Plain { "http" } else { "https" }
    }
}

/// Three members, of which m2 leads at the start. The key `app/k` has the value `v`.
pub(super) struct TestCluster {
    pub(super) security: Security,
    pub(super) members: Members,
    /// The user's credentials, as environment variables.
    pub(super) variables: Vec<(String, String)>,
    /// The members advertise the proxies of `network` instead.
    pub(super) listen_peer_urls: Vec<String>,
    network: PeerNetwork,
    version: Version,
    tls_flags: String,
    /// Show the true state of each member, without TLS and without a user.
    metrics_urls: Vec<String>,
}

impl TestCluster {
    pub(super) fn start(security: Security, version: &Version) -> Self {
        let mut members = Members::planned(3);
        for url in members.client_urls.iter_mut().chain(&mut members.peer_urls) {
            *url = url.replace("http", security.scheme());
        }
        let network = PeerNetwork::default();
        let listen_peer_urls = members.peer_urls.clone();
        for (place, url) in members.peer_urls.iter_mut().enumerate() {
            *url = network.proxy(place, url);
        }

        let mut cluster = Self {
            security,
            members,
            variables: Vec::new(),
            listen_peer_urls,
            network,
            version: version.clone(),
            tls_flags: String::new(),
            metrics_urls: (0..3).map(|_| free_url()).collect(),
        };
        if security != Security::Plain {
            cluster.create_certificates();
        }
        for place in 0..3 {
            cluster.start_member(place);
        }

        cluster.wait_for_reads();
        cluster.succeed(1, "move-leader m2");
        cluster.succeed(1, "put app/k v");
        if security == Security::Password {
            cluster.tool(1, "user add root:secret --role root").run().expect(0);
            cluster.tool(1, "auth enable").run().expect(0);
            cluster.variables.push(("ETCDTOOL_USER".to_owned(), "root:secret".to_owned()));
        }
        cluster.wait_for_reads();
        cluster
    }

    fn create_certificates(&mut self) {
        let authority = Authority::new(self.members.folder(), "etcd-ca");
        let ca = authority.file("ca.pem");
        let server = authority.sign("server", &certificate(NAMES, "server"));
        let mut files = vec![("ETCDTOOL_CACERT", ca.clone())];

        let (ca, cert, key) = (ca.display(), server.cert.display(), server.key.display());
        self.tls_flags = format!(
            "--cert-file={cert} --key-file={key} --peer-cert-file={cert} --peer-key-file={key} \
             --peer-trusted-ca-file={ca} --peer-client-cert-auth"
        );
        if self.security == Security::MutualTls {
            self.tls_flags += &format!(" --trusted-ca-file={ca} --client-cert-auth");
            let client = authority.sign("client", &certificate(&[], "client"));
            files.extend([("ETCDTOOL_CERT", client.cert), ("ETCDTOOL_KEY", client.key)]);
        }

        for (name, path) in files {
            self.variables.push((name.to_owned(), path.display().to_string()));
        }
    }

    pub(super) fn start_member(&mut self, place: usize) {
        let peers = format!("--listen-peer-urls={}", self.listen_peer_urls[place]);
        let metrics = format!("--listen-metrics-urls={}", self.metrics_urls[place]);
        // A busy machine must not cause an election.
        let usual = [&peers, &metrics, FAST_PASSWORDS, "--election-timeout=3000"];
        let flags = Vec::from_iter(usual.into_iter().chain(words(&self.tls_flags)));
        self.members.start_one(place, &self.version, &flags);
    }

    pub(super) fn start_m1_alone(&mut self) {
        let serving = "serving peer traffic";
        let log = fs::read_to_string(self.members.log(0)).unwrap();
        self.start_member(0);
        self.members.wait_for_log(0, log.matches(serving).count() + 1, serving);
        let (_, address) = self.members.client_urls[0].split_once("://").unwrap();
        wait_for("the client port", || TcpStream::connect(address).is_ok());
    }

    /// Raises the alarm for the whole cluster. m1 responds only after it has applied the alarm.
    pub(super) fn raise_corrupt_alarm(&self) {
        let endpoint = ("ETCDTOOL_ENDPOINTS".to_owned(), self.members.client_urls[0].clone());
        let variables = self.variables.iter().cloned().chain([endpoint]);
        block_on(async {
            let connection = connections_with(variables, 1).remove(0);
            let mut maintenance = connection.maintenance().await.unwrap();
            let options = Some(AlarmOptions::new());
            maintenance.alarm(AlarmAction::Activate, AlarmType::Corrupt, options).await.unwrap();
        });
    }

    pub(super) fn disarm_alarms(&self) {
        self.succeed(0, "alarm disarm");
        self.wait_for_reads();
    }

    /// Runs `work` during a defragmentation of m1.
    pub(super) fn while_defragmenting(&self, work: impl FnOnce()) {
        let is_defragmenting = || self.metric(0, "etcd_disk_defrag_inflight") == 1.0;
        // A defragmentation ends by renaming its new file, and opening it again.
        let disk = SlowDisk::of_calls(self.members.pid(0), "/^rename", "3600s");
        let _defrag = Running::start(self.tool(0, "defrag --command-timeout 1h"));
        wait_for("the defragmentation", is_defragmenting);
        // Tracing slows down all responses, so let a lock on the new file hold etcd instead.
        wait_for("the new file", || self.new_database().is_some());
        let new_database = File::open(self.new_database().unwrap()).unwrap();
        new_database.lock().unwrap();
        drop(disk);
        // The others accept writes, which m1 cannot apply, so its linearizable reads wait.
        self.succeed(1, "put other/k v");

        work();

        new_database.unlock().unwrap();
        wait_for("the end of the defragmentation", || !is_defragmenting());
        self.wait_for_reads();
    }

    /// The file that a defragmentation of m1 writes.
    fn new_database(&self) -> Option<PathBuf> {
        let files = fs::read_dir(self.members.database(0).parent().unwrap()).unwrap();
        let found =
            files.flatten().find(|it| it.file_name().to_string_lossy().starts_with("db.tmp"));
        found.map(|file| file.path())
    }

    pub(super) fn cut_off_m1(&self) -> Partition {
        let partition = self.network.cut_off(self.members.pid(0), &self.members.peer_urls);
        wait_for("m1 to lose its leader", || self.metric(0, "etcd_server_has_leader") == 0.0);
        self.succeed(1, "put other/k v");
        partition
    }

    fn wait_for_reads(&self) {
        for place in 0..3 {
            self.succeed(place, "get app/k");
        }
    }

    fn metric(&self, place: usize, name: &str) -> f64 {
        metric(&self.metrics_urls[place], name)
    }

    /// Repeats a command at one member until it succeeds.
    fn succeed(&self, place: usize, line: &str) {
        wait_for(line, || self.tool(place, line).run().code == 0);
    }

    fn tool(&self, place: usize, line: &str) -> Program {
        let mut program = offline_line(line);
        for (name, value) in &self.variables {
            program = program.env(name, value);
        }
        program.env("ETCDTOOL_ENDPOINTS", &self.members.client_urls[place])
    }
}

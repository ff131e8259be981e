//! Clusters of three voters as people deploy them.

use std::process::{Child, Stdio};

use super::authority::{Authority, NAMES, certificate};
use super::cluster::FAST_PASSWORDS;
use super::members::Members;
use super::metrics::{metric, metrics};
use super::ports::free_url;
use super::process::wait_for;
use super::program::{Finished, offline};
use super::proxy::Proxy;
use super::spawn;
use super::transcript::words;
use super::versions::{Version, installed};

/// What stands between the user and the members, and who the user is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Layout {
    Direct,
    /// The only way to the members: their own addresses cannot be reached.
    Balancer,
    /// Each member advertises the balancer beside its own address, as in Bitnami's chart.
    AdvertisedBalancer,
    /// All advertise the address of m1, as with `localhost` in containers. The user lists the true
    /// ones.
    OneAddress,
    /// Only m1 can be reached, and not at the address that it advertises.
    PortForward,
    /// `etcd gateway`.
    Gateway,
    /// `etcd grpc-proxy`.
    GrpcProxy,
    /// A fourth member is a learner, and the first endpoint.
    Learner,
    /// m1 has etcd 3.6.
    MixedVersions,
    /// Clients and members need certificates, and the endpoint is m1 as `localhost`.
    Kubeadm,
    /// The user may only read and write `app/`.
    PrefixUser,
    /// The user is root by the name in a certificate.
    CertificateUser,
}

impl Layout {
    pub(crate) fn reaches_all(self) -> bool {
        !matches!(self, Self::PortForward | Self::GrpcProxy)
    }

    pub(crate) fn is_root(self) -> bool {
        self != Self::PrefixUser
    }

    /// Whether the advertised addresses cannot be reached.
    pub(crate) fn hides_addresses(self) -> bool {
        matches!(self, Self::Balancer | Self::PortForward)
    }

    fn has_tls(self) -> bool {
        matches!(self, Self::Kubeadm | Self::CertificateUser)
    }
}

/// A running cluster in a layout. m1 leads at the start.
pub(crate) struct Site {
    pub(crate) members: Members,
    /// The flags of the user: endpoints and credentials.
    pub(crate) flags: String,
    /// Show the true state of each member, without TLS and without a user.
    metrics_urls: Vec<String>,
    /// The gateway or the gRPC proxy.
    front: Option<Child>,
}

impl Site {
    pub(crate) fn start(layout: Layout, version: &Version) -> Self {
        Self::start_with(layout, version, "")
    }

    /// Like `start`, with additional flags of etcd for m3.
    pub(crate) fn start_with(layout: Layout, version: &Version, flags_of_m3: &str) -> Self {
        let size = if layout == Layout::Learner { 4 } else { 3 };
        let mut site = Self {
            members: Members::planned(size),
            flags: String::new(),
            metrics_urls: (0..size).map(|_| free_url()).collect(),
            front: None,
        };
        let (tls, mut credentials) = site.certificates(layout);
        let urls = site.members.client_urls.clone();
        let behind = if layout == Layout::PortForward { 1 } else { 3 };
        let balancer = Proxy::balancing(&urls[..behind]).url();
        let learner_url = site.members.peer_urls.split_off(3);
        for (place, own) in urls.iter().enumerate().take(3) {
            let advertised = match layout {
                _ if layout.hides_addresses() => free_url(),
                Layout::AdvertisedBalancer => format!("{own},{balancer}"),
                Layout::OneAddress => urls[0].clone(),
                _ => own.clone(),
            };
            let is_old = layout == Layout::MixedVersions && place == 0;
            let version = if is_old { &installed(&[3, 6, 11]) } else { version };
            let mut flags = format!("--advertise-client-urls={advertised}{tls}");
            if place == 2 && !flags_of_m3.is_empty() {
                flags = format!("{flags} {flags_of_m3}");
            }
            site.start_member(place, version, &flags);
        }
        site.flags = format!("--endpoints {}{credentials}", urls[..3].join(","));
        wait_for("all members", || site.run("endpoint health").code == 0);
        site.make_leader(0);
        if let [url] = &learner_url[..] {
            let add = format!("member add m4 --learner --peer-urls {url}");
            site.run(&add).expect(0);
            // The learner exits if the member that it asks has not applied the addition.
            wait_for("a read at each member", || site.run("endpoint health").code == 0);
            site.members.peer_urls.push(url.clone());
            site.start_member(3, version, "--initial-cluster-state=existing");
            let health = "health --sample 0 --exclude versions";
            wait_for("the learner", || site.run(health).code == 0);
        }
        if matches!(layout, Layout::PrefixUser | Layout::CertificateUser) {
            site.enable_authentication();
        }
        if layout == Layout::PrefixUser {
            credentials += " --user app:secret";
        }
        let endpoints = match layout {
            Layout::Balancer | Layout::AdvertisedBalancer | Layout::PortForward => balancer,
            Layout::Gateway => site.start_front("gateway", version),
            Layout::GrpcProxy => site.start_front("grpc-proxy", version),
            Layout::Kubeadm => urls[0].replace("127.0.0.1", "localhost"),
            _ => urls.iter().rev().cloned().collect::<Vec<_>>().join(","),
        };
        site.flags = format!("--endpoints {endpoints}{credentials}");
        site.run("get app/k --wait-for-server 60s").expect(0);
        site
    }

    /// Runs a command line as the user.
    pub(crate) fn run(&self, line: &str) -> Finished {
        offline(words(line).chain(words(&self.flags))).run()
    }

    /// The value of a metric of a member that runs.
    pub(crate) fn metric(&self, place: usize, name: &str) -> f64 {
        metric(&self.metrics_urls[place], name)
    }

    /// The sum over all members of the series that contain each of these texts.
    pub(crate) fn sum_of_metric(&self, texts: &[&str]) -> f64 {
        let mut sum = 0.0;
        for url in &self.metrics_urls {
            for line in metrics(url).lines() {
                if texts.iter().all(|text| line.contains(text)) {
                    sum += line.rsplit(' ').next().unwrap().parse::<f64>().unwrap();
                }
            }
        }
        sum
    }

    /// The ID of a member that runs, in hex.
    pub(crate) fn member_id(&self, place: usize) -> String {
        let metrics = metrics(&self.metrics_urls[place]);
        let (_, rest) = metrics.split_once("etcd_server_id{server_id=\"").unwrap();
        rest.split('"').next().unwrap().to_owned()
    }

    pub(crate) fn leads(&self, place: usize) -> bool {
        self.metric(place, "etcd_server_is_leader") == 1.0
    }

    /// Moves the leadership, as the user.
    pub(crate) fn make_leader(&self, place: usize) {
        wait_for("the leader", || {
            self.leads(place) || self.run(&format!("move-leader m{}", place + 1)).code == 0
        });
    }

    fn start_member(&mut self, place: usize, version: &Version, flags: &str) {
        let metrics = format!("--listen-metrics-urls={}", self.metrics_urls[place]);
        // A busy machine must not cause an election.
        let usual = [&metrics, FAST_PASSWORDS, "--election-timeout=3000"];
        let flags: Vec<_> = usual.into_iter().chain(words(flags)).collect();
        self.members.start_one(place, version, &flags);
    }

    /// Returns the members' TLS flags and the user's TLS flags.
    fn certificates(&mut self, layout: Layout) -> (String, String) {
        if !layout.has_tls() {
            return Default::default();
        }
        let members = &mut self.members;
        for url in members.client_urls.iter_mut().chain(&mut members.peer_urls) {
            *url = url.replace("http:", "https:");
        }
        let authority = Authority::new(members.folder(), "etcd-ca");
        let server = authority.sign("server", &certificate(NAMES, "server"));
        let client = authority.sign("client", &certificate(&[], "root"));
        let (ca, cert, key) =
            (authority.file("ca.pem"), server.cert.display(), server.key.display());
        let ca = ca.display();
        let flags = ["", "peer-"].map(|it| {
            format!(" --{it}cert-file={cert} --{it}key-file={key} --{it}trusted-ca-file={ca} --{it}client-cert-auth")
        });
        (flags.concat(), format!(" {} {}", authority.flag(), client.flags()))
    }

    fn enable_authentication(&self) {
        for line in [
            "role add root",
            "user add root:secret",
            "user grant-role root root",
            "role add app",
            "role grant-permission app readwrite app/ --prefix",
            "user add app:secret",
            "user grant-role app app",
            "auth enable",
        ] {
            self.run(line).expect(0);
        }
    }

    /// Starts a subcommand of etcd in front of the members. Returns its URL.
    fn start_front(&mut self, command: &str, version: &Version) -> String {
        let url = free_url();
        let address = url.trim_start_matches("http://");
        self.front = Some(spawn(|front| {
            front
                .arg(version.program("etcd"))
                .args([command, "start", "--listen-addr", address])
                .args(["--endpoints", &self.members.client_urls.join(",")])
                .args((command == "grpc-proxy").then(|| format!("--advertise-client-url={url}")))
                .current_dir(self.members.folder())
                .stdin(Stdio::null())
                .stderr(Stdio::null());
        }));
        url
    }
}

impl Drop for Site {
    fn drop(&mut self) {
        if let Some(front) = &mut self.front {
            let _ = front.kill();
            let _ = front.wait();
        }
    }
}

//! A running cluster, from its start to its end.

use std::fmt;
use std::process::ExitStatus;
use std::time::Duration;

use anyhow::{Context, Result, bail};
use etcdtool_client::Error;
use etcdtool_client::base::go_duration;
use secrecy::SecretString;
use tokio::time::{self, Instant};

use super::certificates::TlsFiles;
use super::folder::Folder;
use super::member::LocalMember;
use super::ports::Ports;
use super::processes::Processes;
use super::readiness::Probe;
use super::spec::Spec;
use super::{auth, environment, log};

/// How long to wait after SIGTERM before killing the members, which loses no acknowledged write.
/// Waiting longer would not help: a leader spends 7 seconds trying to hand over to members that are
/// also stopping.
const END_TIMEOUT: Duration = Duration::from_secs(2);

/// A running local cluster. Dropping it kills the members and removes a temporary folder.
#[derive(Debug)]
pub struct Cluster {
    // Keep this field first, so that the members are killed before the folder that they write to is
    // dropped.
    processes: Processes,
    folder: Folder,
    members: Vec<LocalMember>,
    ports: Vec<Ports>,
    tls: Option<TlsFiles>,
    password: Option<SecretString>,
    start_timeout: Duration,
}

/// A member that has ended by itself.
#[derive(Clone, Debug)]
pub struct Ended {
    name: String,
    status: ExitStatus,
    pub log_lines: Vec<String>,
}

impl fmt::Display for Ended {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} has exited: {}", self.name, self.status)
    }
}

impl Cluster {
    /// Starts the members, and waits until clients can use each of them. An [`Error`] in the result
    /// is for the user. After a failure or if the future is dropped, nothing is left behind.
    pub async fn start(spec: &Spec) -> Result<Self> {
        Self::start_on(spec, |_| Ok(())).await
    }

    /// Starts the members after `prepare`, which may create their data directories.
    pub async fn start_on(
        spec: &Spec,
        prepare: impl FnOnce(&[LocalMember]) -> Result<()>,
    ) -> Result<Self> {
        let deadline = Instant::now() + spec.start_timeout;
        // Start the first member alone. A new member first asks the others for an existing cluster,
        // and if all start at once, none can answer, which costs up to 7 seconds.
        let mut cluster = Self::start_first(spec, prepare).await?;
        for index in 1..spec.size {
            cluster.spawn(index, spec)?;
        }
        cluster.wait_until_healthy(deadline).await?;
        cluster.folder.keep();
        Ok(cluster)
    }

    /// Starts only the first member, and waits until it has opened its data. It may have no leader.
    pub async fn start_first(
        spec: &Spec,
        prepare: impl FnOnce(&[LocalMember]) -> Result<()>,
    ) -> Result<Self> {
        spec.check()?;
        let deadline = Instant::now() + spec.start_timeout;
        let (folder, ports) = Folder::open(spec)?;
        let root = folder.root();
        let scheme = if spec.tls { "https" } else { "http" };
        let members =
            (1..).zip(&ports).map(|(number, ports)| LocalMember::new(number, *ports, scheme, root));
        let mut cluster = Self {
            members: members.collect(),
            tls: spec.tls.then(|| TlsFiles::provide(root)).transpose()?,
            start_timeout: spec.start_timeout,
            password: spec.auth.then(|| auth::provide_password(root)).transpose()?,
            processes: Processes::default(),
            folder,
            ports,
        };
        prepare(&cluster.members)?;
        cluster.spawn(0, spec)?;
        let first = cluster.ports.iter().take(1).map(|ports| ports.peer);
        cluster.wait_until_ready(first.collect(), "/version", deadline).await?;
        Ok(cluster)
    }

    fn spawn(&mut self, index: usize, spec: &Spec) -> Result<()> {
        let member = self.members.get(index).context("there is no such member")?;
        let command = member.command(&self.members, self.tls.as_ref(), spec);
        let pid = self.processes.spawn(index, command, &member.log_file)?;
        if let Some(member) = self.members.get_mut(index) {
            member.pid = pid;
        }
        Ok(())
    }

    /// Waits until each member has a leader and has caught up with it.
    async fn wait_until_healthy(&mut self, deadline: Instant) -> Result<()> {
        let ports = self.ports.iter().map(|ports| ports.client).collect();
        // Exclude alarms, so that a member with an alarm still counts as ready.
        let path = "/health?exclude=NOSPACE&exclude=CORRUPT";
        self.wait_until_ready(ports, path, deadline).await
    }

    /// Waits until the members answer at this path, one port of each.
    async fn wait_until_ready(
        &mut self,
        ports: Vec<u16>,
        path: &str,
        deadline: Instant,
    ) -> Result<()> {
        let probe = Probe::new(self.tls.as_ref())?;
        let mut waiting_for = 0;
        let mut reason = String::new();
        let all_ready = async {
            for (index, port) in ports.into_iter().enumerate() {
                waiting_for = index;
                probe.wait_until_ready(port, path, &mut reason).await;
            }
        };

        let (index, problem) = tokio::select! {
            biased;
            ended = self.processes.next_ended() => match ended? {
                Some((index, status)) => (index, format!("exited during startup: {status}")),
                None => bail!("all members have exited"),
            },
            ready = time::timeout_at(deadline, all_ready) => match ready {
                Ok(()) => return Ok(()),
                Err(_) => (
                    waiting_for,
                    format!("was not ready within {}: {reason}", go_duration(self.start_timeout)),
                ),
            },
        };

        let member = self.members.get(index).context("there is no such member")?;
        let mut error = Error::failed(format!("{} {problem}", member.name));
        for line in log::last_lines(&member.log_file) {
            error = error.local_cause(line);
        }
        Err(error.into())
    }

    pub fn endpoints(&self) -> Vec<String> {
        self.members.iter().map(|member| member.client_url.clone()).collect()
    }

    pub fn members(&self) -> &[LocalMember] {
        &self.members
    }

    /// The variables that etcdtool and etcdctl need for this cluster, with the password.
    pub fn environment(&self) -> Vec<(String, String)> {
        environment::variables(&self.endpoints(), self.tls.as_ref(), self.password.as_ref())
    }

    /// Turns authentication on if the spec requires it, and waits until every member has applied
    /// that. `client` must not log in.
    pub async fn enable_auth(&mut self, client: &mut etcd_client::AuthClient) -> Result<()> {
        if let Some(password) = &self.password {
            let enabled = auth::enable(client, password).await;
            enabled.context("cannot enable authentication")?;
            self.wait_until_healthy(Instant::now() + self.start_timeout).await?;
        }
        Ok(())
    }

    /// Waits until a member ends by itself; returns `None` when all have ended.
    pub async fn next_ended(&mut self) -> Result<Option<Ended>> {
        let Some((index, status)) = self.processes.next_ended().await? else {
            return Ok(None);
        };
        let member = self.members.get(index);
        Ok(member.map(|member| Ended {
            name: member.name.clone(),
            status,
            log_lines: log::last_lines(&member.log_file),
        }))
    }

    /// Ends all members, and removes a temporary folder.
    pub async fn stop(mut self) -> Result<()> {
        if !self.folder.is_temporary() {
            self.processes.terminate(END_TIMEOUT).await;
        }
        self.processes.kill();
        self.folder.close().context("cannot remove the data directory")
    }
}

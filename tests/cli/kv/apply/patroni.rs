//! Deploys the manual's recipe to the real Patroni and PostgreSQL, through a maintenance pause.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::PathBuf;

use serde_json::Value;
use tempfile::TempDir;

use super::Checkout;
use super::recipe::{follow_recipe, recipe};
use crate::manual::shell;
use crate::support::{Cluster, Program, Running, free_ports, newest, run, skip, wait_for, words};

/// The folder and the settings of one Patroni.
struct Node {
    folder: TempDir,
    /// PostgreSQL's programs, which Debian keeps out of PATH.
    programs: PathBuf,
    port: u16,
}

impl Node {
    fn new(cluster: &Cluster) -> Self {
        let versions = fs::read_dir("/usr/lib/postgresql").into_iter().flatten();
        let mut programs = versions.map(|version| version.unwrap().path().join("bin"));
        let programs = programs.find(|programs| programs.join("initdb").exists());
        let Some(programs) = programs.filter(|_| fs::exists("/usr/bin/patroni").unwrap()) else {
            skip("needs Patroni and PostgreSQL, which `make servers` installs");
        };

        let folder = tempfile::tempdir_in("/tmp").unwrap();
        fs::set_permissions(folder.path(), fs::Permissions::from_mode(0o777)).unwrap();
        let etcd = cluster.endpoints[0].trim_prefix("http://");
        let api = free_ports(1);
        let port = free_ports(1);
        let home = folder.path().display();
        let settings = format!(
            "scope: shop
name: one
etcd3: {{host: '{etcd}'}}
restapi: {{listen: '127.0.0.1:{api}', connect_address: '127.0.0.1:{api}'}}
watchdog: {{mode: 'off'}}
bootstrap:
  dcs: {{ttl: 30, loop_wait: 1, retry_timeout: 10, synchronous_mode: true}}
  initdb: [no-sync]
postgresql:
  listen: 127.0.0.1:{port}
  connect_address: 127.0.0.1:{port}
  bin_dir: {}
  data_dir: {home}/data
  pgpass: {home}/pgpass
  parameters: {{unix_socket_directories: '', fsync: 'off', shared_buffers: 16MB}}
  pg_hba: [host all all 127.0.0.1/32 trust, host replication all 127.0.0.1/32 trust]
  authentication: {{superuser: {{username: postgres}}, replication: {{username: copy, password: x}}}}
",
            programs.display()
        );
        fs::write(folder.path().join("node.yaml"), settings).unwrap();
        Self { folder, programs, port }
    }

    /// A program in the node's folder. PostgreSQL refuses to run as root.
    fn program(&self, path: PathBuf, arguments: &str) -> Program {
        let program = Program::new(path, words(arguments)).env("HOME", self.folder.path());
        let program = program.in_folder(self.folder.path());
        if !rustix::process::geteuid().is_root() {
            return program;
        }
        program.started_by(&["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"])
    }

    fn patronictl(&self, arguments: &str) {
        self.program("patronictl".into(), &format!("-c node.yaml {arguments}")).run().expect(0);
    }

    fn stop_postgres(&self) {
        self.program(self.programs.join("pg_ctl"), "-D data stop -m immediate").run();
    }

    /// PostgreSQL's setting; empty if it is not running.
    fn work_mem(&self) -> String {
        let arguments = format!("-h 127.0.0.1 -p {} -U postgres -At", self.port);
        let psql = self.program(self.programs.join("psql"), &arguments).stdin("show work_mem");
        psql.run().stdout_text().trim().to_owned()
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        self.stop_postgres();
    }
}

#[test]
#[ignore = "full: starts Patroni and PostgreSQL"]
fn deploy_keeps_the_maintenance_pause_of_patroni() {
    let cluster = Cluster::start(&newest(), 1, &[]);
    let node = Node::new(&cluster);
    let mut patroni = Running::start(node.program("patroni".into(), "node.yaml"));
    let setting = |name: &str| {
        let config = run(&cluster, "get /service/shop/config --raw");
        config.stdout_text().parse::<Value>().unwrap_or_default()[name].clone()
    };
    patroni.wait_for_stderr("the leader with the lock");

    let checkout = Checkout::with(&[]);
    follow_recipe("Patroni", &checkout, &cluster);
    assert_eq!(setting("synchronous_mode"), true);

    node.patronictl("pause --wait");
    node.stop_postgres();
    checkout.write("patroni/config.yaml", b"postgresql: {parameters: {work_mem: 7MB}}\n");
    shell(&checkout.path(""), &recipe("Patroni")).at(&cluster).run().expect(0);
    assert_eq!(setting("pause"), true);
    patroni.wait_for_stderr("PAUSE: postgres is not running");
    assert_eq!(node.work_mem(), "");

    node.patronictl("resume --wait");
    wait_for("PostgreSQL to run with the deployed setting", || node.work_mem() == "7MB");
}

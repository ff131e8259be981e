//! Runs the scripts of the CI jobs in examples/ as their runners do.

use std::fs;
use std::path::Path;

use rustix::process::{Pid, Signal, kill_process};
use serde_json::Value;

use super::file;
use crate::support::{Cluster, Finished, Program, binary, installed, newest, run};

/// A job whose scripts run on a machine that has only the archive of the program.
struct Job {
    script: String,
    variables: Vec<(String, String)>,
}

fn parsed(name: &str) -> Value {
    serde_saphyr::from_str(&file(&format!("examples/{name}"))).unwrap()
}

/// The names of the variables and secrets are those in the comment of the file.
fn github(cluster: &Cluster, archive: &str) -> Job {
    let secret = |name| fs::read_to_string(&cluster.environment[name]).unwrap();
    let value = |expression: &Value| match expression.as_str().unwrap() {
        "${{ vars.ARCHIVE_URL }}" => archive.to_owned(),
        "${{ vars.ETCD_ENDPOINTS }}" => cluster.endpoint_list(),
        "${{ secrets.ETCD_CA }}" => secret("ETCDTOOL_CACERT"),
        "${{ secrets.ETCD_CERT }}" => secret("ETCDTOOL_CERT"),
        "${{ secrets.ETCD_KEY }}" => secret("ETCDTOOL_KEY"),
        other => panic!("{other}"),
    };
    let job = &parsed("github-actions.yml")["jobs"]["health"];
    let steps = job["steps"].as_array().unwrap();
    let variables = steps
        .iter()
        .chain([job])
        .filter_map(|it| it["env"].as_object());
    let scripts = Vec::from_iter(steps.iter().map(|step| step["run"].as_str().unwrap()));
    Job {
        script: "RUNNER_TEMP=$(mktemp -d) GITHUB_PATH=$(mktemp)\n".to_owned()
            + &scripts.join("PATH=$(cat \"$GITHUB_PATH\"):$PATH\n"),
        variables: Vec::from_iter(
            variables
                .flatten()
                .map(|(name, it)| (name.clone(), value(it))),
        ),
    }
}

fn gitlab(cluster: &Cluster, archive: &str) -> Job {
    let job = &parsed("gitlab-ci.yml")["etcd-health"];
    let scripts = ["before_script", "script"].map(|it| job[it].as_array().unwrap());
    let names = ["ENDPOINTS", "CACERT", "CERT", "KEY"].map(|it| format!("ETCDTOOL_{it}"));
    let mut variables =
        Vec::from(names.map(|name| (name.clone(), cluster.environment[&name].clone())));
    variables.push(("ARCHIVE_URL".to_owned(), archive.to_owned()));
    Job {
        script: String::from_iter(scripts.into_iter().flatten().filter_map(Value::as_str)),
        variables,
    }
}

impl Job {
    fn program(&self, wait: &str, folder: &Path) -> Program {
        let script = self.script.replace("--wait 5m", &format!("--wait {wait}"));
        let shell = Program::new("bash", ["-eo", "pipefail", "-c", &script]);
        let shell = shell
            .in_folder(folder)
            .env("TMPDIR", folder)
            .env("CI", "true");
        self.variables
            .iter()
            .fold(shell, |shell, (name, value)| shell.env(name, value))
    }
}

/// An archive with the layout of the packages. Returns its URL.
fn archive(folder: &Path) -> String {
    let script = r#"mkdir etcdtool-1; ln -s "$PROGRAM" etcdtool-1/etcdtool; tar -czf tool.tar.gz etcdtool-1"#;
    let tar = Program::new("sh", ["-ec", script]).env("PROGRAM", binary());
    tar.in_folder(folder).run().expect(0);
    format!("file://{}/tool.tar.gz", folder.display())
}

fn last_line(job: &Finished) -> &str {
    job.stdout_text().lines().last().unwrap()
}

#[test]
#[ignore = "timed: the verdicts depend on the speed of the members"]
fn ci_jobs_pass_on_a_healthy_cluster_and_name_a_dead_member() {
    // The oldest version has a warning of its own.
    for version in [installed(&[3, 4]), newest()] {
        let cluster = Cluster::start(&version, 3, &["--tls"]);
        // m3 is killed below. As the leader, it would also cause an election.
        run(&cluster, "move-leader m1").expect(0);
        let folder = tempfile::tempdir().unwrap();
        let archive = archive(folder.path());
        let jobs = [github(&cluster, &archive), gitlab(&cluster, &archive)];
        let program = |job: &Job, wait| job.program(wait, folder.path());
        for job in &jobs {
            let passed = program(job, "1m").run().expect(0);
            assert!(passed.stdout_text().starts_with("healthy"), "{passed}");
        }
        kill_process(Pid::from_raw(cluster.pids[2]).unwrap(), Signal::KILL).unwrap();
        for job in &jobs {
            let failed = program(job, "1s").run().expect(6);
            assert!(
                failed.stdout_text().contains("cause: m3 is down"),
                "{failed}"
            );
            assert!(
                last_line(&failed).contains("m3 does not respond"),
                "{failed}"
            );
        }
    }
}

/// `health` warns about two voters, for which `diagnose` has no cause.
#[test]
#[ignore = "timed: the verdicts depend on the speed of the members"]
fn ci_jobs_end_with_the_finding_if_there_is_no_cause() {
    let cluster = Cluster::start(&newest(), 2, &["--tls"]);
    let folder = tempfile::tempdir().unwrap();
    let archive = archive(folder.path());
    for job in [github(&cluster, &archive), gitlab(&cluster, &archive)] {
        let failed = job.program("1s", folder.path()).run().expect(6);
        assert!(!failed.stdout_text().contains("nothing found"), "{failed}");
        assert!(
            last_line(&failed).contains("add a third member"),
            "{failed}"
        );
    }
}

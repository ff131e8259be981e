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
fn github(cluster: &Cluster, release: &str) -> Job {
    github_job("github-actions.yml", "health", cluster, release)
}

fn github_job(file: &str, name: &str, cluster: &Cluster, release: &str) -> Job {
    let secret = |name| fs::read_to_string(&cluster.environment[name]).unwrap();
    let value = |expression: &Value| match expression.as_str().unwrap() {
        "${{ vars.RELEASE_URL }}" => release.to_owned(),
        "${{ vars.RELEASE_VERSION }}" => "v1".to_owned(),
        "${{ vars.ETCD_ENDPOINTS }}" => cluster.endpoint_list(),
        "${{ secrets.ETCD_CA }}" => secret("ETCDTOOL_CACERT"),
        "${{ secrets.ETCD_CERT }}" => secret("ETCDTOOL_CERT"),
        "${{ secrets.ETCD_KEY }}" => secret("ETCDTOOL_KEY"),
        other => panic!("{other}"),
    };
    let job = &parsed(file)["jobs"][name];
    let steps = job["steps"].as_array().unwrap();
    let variables = steps.iter().chain([job]).filter_map(|it| it["env"].as_object());
    let scripts = Vec::from_iter(steps.iter().filter_map(|step| step["run"].as_str()));
    Job {
        script: "RUNNER_TEMP=$(mktemp -d) GITHUB_PATH=$(mktemp)\n".to_owned()
            + &scripts.join("PATH=$(cat \"$GITHUB_PATH\"):$PATH\n"),
        variables: Vec::from_iter(variables.flatten().map(|(name, it)| (name.clone(), value(it)))),
    }
}

fn gitlab(cluster: &Cluster, release: &str) -> Job {
    let job = &parsed("gitlab-ci.yml")["etcd-health"];
    let scripts = ["before_script", "script"].map(|it| job[it].as_array().unwrap());
    let names = ["ENDPOINTS", "CACERT", "CERT", "KEY"].map(|it| format!("ETCDTOOL_{it}"));
    let mut variables =
        Vec::from(names.map(|name| (name.clone(), cluster.environment[&name].clone())));
    variables.push(("RELEASE_URL".to_owned(), release.to_owned()));
    variables.push(("RELEASE_VERSION".to_owned(), "v1".to_owned()));
    Job {
        script: String::from_iter(scripts.into_iter().flatten().filter_map(Value::as_str)),
        variables,
    }
}

impl Job {
    fn program(&self, wait: &str, folder: &Path) -> Program {
        let script = self.script.replace("--wait 5m", &format!("--wait {wait}"));
        let shell = Program::new("bash", ["-eo", "pipefail", "-c", &script]);
        let shell = shell.in_folder(folder).env("TMPDIR", folder).env("CI", "true");
        self.variables.iter().fold(shell, |shell, (name, value)| shell.env(name, value))
    }
}

/// Makes a release of version 1 with one archive, and returns its URL.
fn release(folder: &Path) -> String {
    let script = r#"mkdir etcdtool-1; ln -s "$PROGRAM" etcdtool-1/etcdtool; mkdir release
        tar -czf "release/etcdtool-1-$(uname -m)-linux.tar.gz" etcdtool-1; cd release; sha256sum *.tar.gz >SHA256SUMS"#;
    let tar = Program::new("sh", ["-ec", script]).env("PROGRAM", binary());
    tar.in_folder(folder).run().expect(0);
    format!("file://{}/release", folder.display())
}

fn last_line(job: &Finished) -> &str {
    job.stdout_text().lines().last().unwrap()
}

#[test]
#[ignore = "full, timed: the verdicts depend on the speed of the members"]
fn ci_jobs_pass_on_a_healthy_cluster_and_name_a_dead_member() {
    // The oldest version has a warning of its own.
    for version in [installed(&[3, 4]), newest()] {
        let cluster = Cluster::start(&version, 3, &["--tls"]);
        // m3 is killed below. As the leader, it would also cause an election.
        run(&cluster, "move-leader m1").expect(0);
        let folder = tempfile::tempdir().unwrap();
        let release = release(folder.path());
        let jobs = [github(&cluster, &release), gitlab(&cluster, &release)];
        let program = |job: &Job, wait| job.program(wait, folder.path());
        for job in &jobs {
            let passed = program(job, "1m").run().expect(0);
            assert!(passed.stdout_text().starts_with("healthy"), "{passed}");
        }
        kill_process(Pid::from_raw(cluster.pids[2]).unwrap(), Signal::KILL).unwrap();
        for job in &jobs {
            let failed = program(job, "1s").run().expect(6);
            assert!(failed.stdout_text().contains("cause: m3 is down"), "{failed}");
            assert!(last_line(&failed).starts_with("warn: m3 "), "{failed}");
        }
    }
}

#[test]
#[ignore = "needs: curl"]
fn ci_jobs_refuse_an_archive_with_another_checksum() {
    let cluster = Cluster::start(&newest(), 1, &["--tls"]);
    let folder = tempfile::tempdir().unwrap();
    let release = release(folder.path());
    let damage = Program::new("sh", ["-ec", "truncate -s +512 release/*.tar.gz"]);
    damage.in_folder(folder.path()).run().expect(0);
    for job in [github(&cluster, &release), gitlab(&cluster, &release)] {
        let failed = job.program("1s", folder.path()).run().expect(1);
        assert!(last_line(&failed).ends_with("tar.gz: FAILED"), "{failed}");
    }
}

/// `health` warns about two voters, for which `diagnose` has no cause.
#[test]
#[ignore = "full, timed: the verdicts depend on the speed of the members"]
fn ci_jobs_end_with_the_finding_if_there_is_no_cause() {
    let cluster = Cluster::start(&newest(), 2, &["--tls"]);
    let folder = tempfile::tempdir().unwrap();
    let release = release(folder.path());
    for mut job in [github(&cluster, &release), gitlab(&cluster, &release)] {
        job.script = job.script.replace("--members 3", "--members 2");
        let failed = job.program("1s", folder.path()).run().expect(6);
        assert!(!failed.stdout_text().contains("nothing found"), "{failed}");
        assert!(last_line(&failed).contains("add a third member"), "{failed}");
    }
}

#[test]
#[ignore = "needs: curl and git"]
fn deploy_job_plans_in_a_pull_request_and_writes_after_the_merge() {
    let cluster = Cluster::start(&newest(), 1, &["--tls"]);
    let folder = tempfile::tempdir().unwrap();
    let job = github_job("github-deploy.yml", "apply", &cluster, &release(folder.path()));
    for name in ["config", "prod"] {
        fs::create_dir(folder.path().join(name)).unwrap();
        fs::write(folder.path().join(name).join("cart.yaml"), format!("port: {name}")).unwrap();
    }
    // The repository is its own remote. Its last commit changes nothing that is deployed.
    let script =
        "git init -q -b main && git remote add origin . && for name in config prod none; do
        git add $name 2>/dev/null
        git -c user.name=test -c user.email=test@example.org commit -q --allow-empty -m $name
        done; git rev-parse HEAD~2 HEAD~1";
    let commits = Program::new("sh", ["-c", script]).in_folder(folder.path()).run().expect(0);
    let (old, new) = commits.stdout_text().trim().split_once('\n').unwrap();

    let start = |event: &str, commit: &str, branch: &str| {
        let program = job.program("1s", folder.path()).env("GITHUB_WORKSPACE", folder.path());
        let program = program.env("GITHUB_EVENT_NAME", event).env("GITHUB_SHA", commit);
        program.env("GITHUB_REF", format!("refs/heads/{branch}")).run()
    };
    // A failed lookup must not look like a skipped deploy.
    assert_ne!(start("push", new, "missing").code, 0);
    for (event, commit, printed, code) in [
        ("pull_request", new, "+ app/cart/port", 4),
        ("push", old, "skipping", 4),
        ("push", new, "+ app/cart/port", 0),
    ] {
        let done = start(event, commit, "main").expect(0);
        assert!(done.stdout_text().starts_with(printed), "{done}");
        run(&cluster, "get app/cart/port --exit-code").expect(code);
    }
}

//! `--via`: the cluster behind an SSH host or in Kubernetes.

mod closed_port;
mod kube;
mod kubelet;
mod node;
mod one_pod;
mod outages;
mod settings;
mod ssh;

use std::ffi::OsStr;
use std::os::unix::ffi::OsStrExt;

use serde_json::Value;

use crate::support::{Authority, Finished, Members, Program, certificate, newest, offline_line};

/// Starts a member that requires client certificates, and whose own certificate has only this name.
fn start_member(
    members: &mut Members,
    place: usize,
    authority: &Authority,
    name: &str,
    enter: &[&str],
    flags: &[&str],
) {
    let pair = authority.sign(name, &certificate(&[name], name));
    let tls = format!(
        "--client-cert-auth --cert-file={} --key-file={} --trusted-ca-file={}",
        pair.cert.display(),
        pair.key.display(),
        authority.file("ca.pem").display()
    );
    let flags = Vec::from_iter(tls.split(' ').chain(flags.iter().copied()));
    members.start_by(enter, place, &newest(), &flags);
}

/// A CA and a client certificate in the folder of the members.
fn authority(members: &Members) -> Authority {
    let authority = Authority::new(members.folder(), "CA");
    authority.sign("client", &certificate(&[], "client"));
    authority
}

/// Our program with that certificate.
fn client(members: &Members, line: &str) -> Program {
    let program = offline_line(line).in_folder(members.folder());
    // Each connection starts a process, which a busy machine delays.
    program
        .env("ETCDTOOL_DIAL_TIMEOUT", "20s")
        .env("ETCDTOOL_COMMAND_TIMEOUT", "60s")
        .env("ETCDTOOL_CACERT", "ca.pem")
        .env("ETCDTOOL_CERT", "client.pem")
        .env("ETCDTOOL_KEY", "client-key.pem")
}

/// The processes that have this text in their environment, which children inherit: the ID and the
/// command line of each.
fn processes_with(text: impl AsRef<OsStr>) -> Vec<(i32, String)> {
    let all = std::fs::read_dir("/proc").unwrap().flatten();
    let found = all.filter_map(|process| {
        let read = |name| std::fs::read(process.path().join(name)).ok();
        memchr::memmem::find(&read("environ")?, text.as_ref().as_bytes())?;
        let line = String::from_utf8_lossy(&read("cmdline")?).replace('\0', " ");
        Some((process.file_name().to_str()?.parse().ok()?, line))
    });
    found.collect()
}

/// The name and the message of the step that failed at the first endpoint of `ping -o json`.
fn failed_step(pinged: &Finished) -> String {
    let document = pinged.json();
    let mut steps = document["endpoints"][0]["steps"].as_array().unwrap().iter();
    let step = steps.find(|step| step["result"] == "failed").unwrap();
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    format!("{}: {}", text(&step["step"]), text(&step["error"]["message"]))
}

/// Checks that each of the three members responds under its advertised address, and takes a
/// snapshot.
fn maintain(tool: impl Fn(&str) -> Program, advertised: &[String]) {
    // A busy machine causes warnings.
    let health = tool("health --sample 0 --fail-on critical").run().expect(0);
    assert!(!health.stdout_text().contains("unknown"), "{health}");
    let pinged = tool("ping --cluster -o json").run().expect(0).json();
    for (place, url) in advertised.iter().enumerate() {
        let mut endpoints = pinged["endpoints"].as_array().unwrap().iter();
        let endpoint = endpoints.find(|endpoint| endpoint["endpoint"] == **url);
        let endpoint = endpoint.unwrap_or_else(|| panic!("no member {place} in {pinged}"));
        assert_eq!(endpoint["steps"][0]["step"], "tunnel");
        assert_eq!(endpoint["steps"][0]["result"], "ok");
        assert_eq!(endpoint["tls"]["trusted"], true);
    }
    let defragmented = tool("defrag --cluster").run().expect(0);
    for url in advertised {
        assert!(defragmented.stdout_text().contains(url), "{defragmented}");
    }
    tool("put saved value").run().expect(0);
    tool("snapshot save saved.db").run().expect(0);
    let saved = tool("get saved --from saved.db --raw").run().expect(0);
    assert_eq!(saved.stdout_text(), "value");
}

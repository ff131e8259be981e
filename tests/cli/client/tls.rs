//! TLS: trusted certificates, client certificates, and error messages.

mod advertised;
mod errors;
mod expiry;
mod files;
mod keys;
mod like_etcdctl;
mod ping;
mod renewal;
mod trust;
mod waiting;

use std::path::{Path, PathBuf};

use rcgen::{CertificateParams, date_time_ymd};

use crate::support::{
    Authority, Finished, NAMES, Pair, Program, TlsMember, Version, certificate, folder,
    offline_line,
};

/// A TLS member with an authority. It reads its certificate from `folder` for every connection.
struct TlsServer {
    member: TlsMember,
    authority: Authority,
    folder: PathBuf,
}

impl TlsServer {
    /// Starts a member that may require client certificates, with additional flags of etcd.
    fn start(
        version: &Version,
        name: &str,
        requires_client_certificate: bool,
        flags: &[&str],
    ) -> Self {
        Self::start_with(version, name, requires_client_certificate, flags, |_| ())
    }

    /// The same; `prepare` creates files that the flags use.
    fn start_with(
        version: &Version,
        name: &str,
        requires_client_certificate: bool,
        flags: &[&str],
        prepare: impl FnOnce(&Authority),
    ) -> Self {
        let folder = folder(&format!("{name}-{version}"));
        let authority = Authority::new(&folder.join("authority"), "the authority");
        prepare(&authority);
        let mut all: Vec<String> = flags.iter().map(ToString::to_string).collect();
        let path = |name: &str| folder.join(name).display().to_string();
        all.push(format!("--cert-file={}", path("shown.pem")));
        all.push(format!("--key-file={}", path("shown-key.pem")));
        if requires_client_certificate {
            let authority = authority.file("ca.pem");
            all.push(format!("--trusted-ca-file={}", authority.display()));
            all.push("--client-cert-auth".to_owned());
        }
        copy_certificate(&folder, &authority.sign("server", &certificate(NAMES, "server")));
        Self { member: TlsMember::start(version, &folder, &all), authority, folder }
    }

    /// Replaces the server's certificate.
    fn use_certificate(&self, pair: &Pair) {
        copy_certificate(&self.folder, pair);
    }

    /// Restores a valid certificate.
    fn use_valid_certificate(&self) {
        let usual = certificate(NAMES, "server");
        self.use_certificate(&self.authority.sign("server", &usual));
    }

    /// A `get` with these flags. They may contain `{tls}`, `{tls6}`, `{plain}`, `{folder}` and
    /// `{ca}`.
    fn get(&self, flags: &str) -> Program {
        offline_line(&self.fill(&format!("get k {flags}")))
    }

    fn fill(&self, line: &str) -> String {
        let member = &self.member;
        line.replace("{tls}", &member.tls)
            .replace("{tls6}", &member.tls6)
            .replace("{plain}", &member.plain)
            .replace("{folder}", &self.folder.display().to_string())
            .replace("{ca}", &self.authority.flag())
    }
}

fn copy_certificate(folder: &Path, pair: &Pair) {
    std::fs::copy(&pair.cert, folder.join("shown.pem")).unwrap();
    std::fs::copy(&pair.key, folder.join("shown-key.pem")).unwrap();
}

/// The first cause and the hint of the JSON error on stderr.
fn cause_and_hint(finished: &Finished) -> (String, String) {
    // Warnings may precede the error.
    let report = finished.stderr_text().lines().last().unwrap_or_default();
    let report: serde_json::Value =
        serde_json::from_str(report).unwrap_or_else(|error| panic!("{error}: {finished}"));
    let cause = &report["causes"][0];
    let text = |value: &serde_json::Value| value.as_str().unwrap_or_default().to_owned();
    let cause = format!("{}: {}", text(&cause["stage"]), text(&cause["message"]));
    (cause, text(&report["hint"]))
}

/// A server certificate that is valid from the beginning of one year to the beginning of another.
fn dated(from: i32, until: i32) -> CertificateParams {
    let mut params = certificate(NAMES, "dated");
    params.not_before = date_time_ymd(from, 1, 1);
    params.not_after = date_time_ymd(until, 1, 1);
    params
}

//! The environment variables for a cluster, and commands that run with them.

use secrecy::{ExposeSecret, SecretString};

use super::certificates::TlsFiles;

pub(super) const PREFIXES: [&str; 2] = ["ETCDTOOL_", "ETCDCTL_"];

/// Variables that could direct a client to another cluster or user.
pub(super) const CONNECTION: [&str; 22] = [
    "ENDPOINTS",
    "VIA",
    "CACERT",
    "CERT",
    "KEY",
    "USER",
    "PASSWORD",
    "PASSWORD_FILE",
    "PASSWORD_STDIN",
    "TOKEN",
    "AUTH_JWT_TOKEN",
    "AUTH_JWT_TOKEN_FILE",
    "TLS_SERVER_NAME",
    "CONTEXT",
    "DISCOVERY_SRV",
    "DISCOVERY_SRV_NAME",
    "DNS_SERVER",
    "ENDPOINT_MAP",
    "INSECURE_DISCOVERY",
    "INSECURE_SKIP_TLS_VERIFY",
    "INSECURE_TRANSPORT",
    // Removed because etcdctl 3.4 and later warns about it.
    "API",
];

/// The name of the variable that holds a member's process ID. It avoids the prefixes of etcd,
/// etcdctl and etcdtool, which warn about unknown variables.
pub fn pid_variable(member: &str) -> String {
    format!("PLAYGROUND_{}_PID", member.to_uppercase())
}

/// The variables that etcdtool and etcdctl need for this cluster.
pub(super) fn variables(
    endpoints: &[String],
    tls: Option<&TlsFiles>,
    password: Option<&SecretString>,
) -> Vec<(String, String)> {
    let mut settings = vec![("ENDPOINTS", endpoints.join(","))];
    if let Some(tls) = tls {
        let paths = [
            ("CACERT", &tls.authority),
            ("CERT", &tls.client_certificate),
            ("KEY", &tls.client_key),
        ];
        settings.extend(paths.map(|(name, path)| (name, path.display().to_string())));
    }
    if let Some(password) = password {
        settings.push(("USER", super::auth::USER.to_owned()));
        settings.push(("PASSWORD", password.expose_secret().to_owned()));
    }
    let prefixed = |prefix| {
        settings.iter().map(move |(name, value)| (format!("{prefix}{name}"), value.clone()))
    };
    PREFIXES.into_iter().flat_map(prefixed).collect()
}

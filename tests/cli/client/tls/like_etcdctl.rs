//! Certificates and names that Go accepts and the rules of the public web do not. Each has a twin
//! that is refused.

use std::time::{Duration, SystemTime};

use super::{TlsServer, cause_and_hint};
use crate::support::{
    Pair, Program, newest, offline_etcdctl, offline_line, openssl, require_etcd, require_etcd_flag,
    tool_as, wait_for, words,
};

const P256: &str = "ec -pkeyopt ec_paramgen_curve:P-256";
const P384: &str = "ec -pkeyopt ec_paramgen_curve:P-384";
const ADDRESS: &str = "subjectAltName=IP:127.0.0.1";
const AUTHORITY: &str = "basicConstraints=critical,CA:TRUE";
const NAMESAKE: &str = "is not signed by the trusted authority";

/// A server, and certificates from openssl in its folder.
struct Setup(TlsServer);

impl Setup {
    fn new(name: &str, flags: &[&str]) -> Self {
        let setup = Self(TlsServer::start(&newest(), name, false, flags));
        setup.root(P256, "");
        setup
    }

    fn openssl(&self, line: &str) {
        openssl(&self.0.folder, line.trim_end());
    }

    /// Replaces the trusted authority, `ca`, by one with the same name.
    fn root(&self, key: &str, flags: &str) {
        self.openssl(&format!(
            "req -x509 -newkey {key} -nodes -subj /CN=ca -keyout ca.key -out ca.pem {flags}"
        ));
    }

    /// Signs `NAME.pem`, which also gets the chain of the issuer. Extensions are separated by
    /// blanks.
    fn sign(&self, name: &str, issuer: &str, key: &str, extensions: &str, flags: &str) {
        let file = |name: &str| self.0.folder.join(name);
        std::fs::write(file("extensions"), extensions.replace(' ', "\n")).unwrap();
        self.openssl(&format!(
            "req -new -newkey {key} -nodes -subj /CN={name} -keyout {name}.key -out request"
        ));
        self.openssl(&format!(
            "x509 -req -in request -CA {issuer}.pem -CAkey {issuer}.key -extfile extensions -out {name}.pem {flags}"
        ));
        let read = |name: &str| std::fs::read(file(&format!("{name}.pem"))).unwrap();
        let chain = [read(name), read(issuer)].concat();
        std::fs::write(file(&format!("{name}.pem")), chain).unwrap();
    }

    fn serve_key(&self, issuer: &str, key: &str, extensions: &str, flags: &str) {
        self.sign("server", issuer, key, extensions, flags);
        let [cert, key] = ["server.pem", "server.key"].map(|name| self.0.folder.join(name));
        self.0.use_certificate(&Pair { cert, key });
    }

    fn serve(&self, issuer: &str, extensions: &str) {
        self.serve_key(issuer, P256, extensions, "");
    }

    fn line(&self, endpoint: &str) -> String {
        let line = format!("get k --endpoints {endpoint} --cacert {{folder}}/ca.pem");
        self.0.fill(&line)
    }

    fn original(&self, line: &str) -> Program {
        offline_etcdctl(&newest(), words(line))
    }

    #[track_caller]
    fn is_accepted_at(&self, endpoint: &str) {
        let line = self.line(endpoint);
        self.original(&line).run().expect(0);
        tool_as("etcdctl", words(&line)).run().expect(0);
        offline_line(&line).run().expect(0);
    }

    #[track_caller]
    fn is_refused_at(&self, endpoint: &str, reason: &str) {
        let line = self.line(endpoint) + " --command-timeout 1s";
        let original = self.original(&line).run().expect(1);
        // etcdctl 3.4 does not print the cause.
        let mut signs = ["x509: ", "TransientFailure"].into_iter();
        let stderr = original.stderr_text();
        assert!(signs.any(|it| stderr.contains(it)), "{original}");
        self.has_reason(endpoint, reason);
    }

    #[track_caller]
    fn has_reason(&self, endpoint: &str, reason: &str) {
        let finished = offline_line(&(self.line(endpoint) + " -o json")).run();
        let (cause, _) = cause_and_hint(&finished.expect(3));
        assert!(cause.contains(reason), "{cause}");
    }

    #[track_caller]
    fn is_accepted(&self) {
        self.is_accepted_at("https://{tls}");
    }

    #[track_caller]
    fn is_refused(&self, reason: &str) {
        self.is_refused_at("https://{tls}", reason);
    }

    /// Replaces the trusted certificate by one with these extensions, and serves a certificate from
    /// it.
    fn trust(&self, extensions: &str) {
        self.sign("root", "ca", P256, AUTHORITY, "");
        self.sign("ca", "root", P256, extensions, "");
        self.openssl("x509 -in ca.pem -out ca.pem");
        self.serve("ca", ADDRESS);
    }

    /// A difference that docs/limits.md lists.
    #[track_caller]
    fn is_accepted_only_by_the_original(&self, reason: &str) {
        self.original(&self.line("https://{tls}")).run().expect(0);
        self.has_reason("https://{tls}", reason);
    }

    /// The server's socket under a host name. etcdctl has no flag for the name, but uses the
    /// socket's file name.
    fn host(&self, name: &str) -> String {
        // Older versions do not serve TLS on a socket with an absolute path.
        require_etcd(&[3, 6]);
        let link = self.0.folder.join(format!("{name}:2379"));
        let _ = std::os::unix::fs::symlink("tls.sock", &link);
        format!("unixs://{}", link.display())
    }
}

/// A certificate for zero days has expired after that.
fn wait_for_next_second() {
    let next = SystemTime::now() + Duration::from_secs(1);
    wait_for("the next second", || SystemTime::now() > next);
}

#[test]
#[ignore = "full: comparison with etcdctl"]
fn server_certificate_may_be_an_authority() {
    let setup = Setup::new("ca-true", &[]);
    let extensions = format!("{ADDRESS} {AUTHORITY}");
    setup.serve("ca", &extensions);
    setup.is_accepted();
    setup.is_refused_at(&setup.host("other"), "is not for other");
    setup.root(P256, "");
    setup.is_refused(NAMESAKE);
    setup.serve_key("ca", P256, &extensions, "-days 0");
    wait_for_next_second();
    setup.is_refused("the server's certificate expired");
    setup.serve("ca", &format!("{extensions} extendedKeyUsage=clientAuth"));
    setup.is_refused("not valid for servers");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn constraints_of_intermediates_are_checked() {
    let setup = Setup::new("constraints", &[]);
    let extensions = format!("{ADDRESS} {AUTHORITY}");
    setup.sign("middle", "ca", P256, "basicConstraints=CA:FALSE", "");
    setup.serve("middle", &extensions);
    setup.is_refused("without CA:TRUE");
    setup.sign("upper", "ca", P256, &format!("{AUTHORITY},pathlen:0"), "");
    setup.serve("upper", &extensions);
    setup.is_accepted();
    setup.sign("middle", "upper", P256, AUTHORITY, "");
    setup.serve("middle", &extensions);
    setup.is_refused("longer than an authority allows");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn trusted_certificate_signs_only_if_it_is_an_authority() {
    let setup = Setup::new("trusted-leaf", &[]);
    for extensions in ["basicConstraints=CA:FALSE", "subjectAltName=DNS:other"] {
        setup.trust(extensions);
        setup.is_refused("'CN=ca', which is not a CA");
    }
    setup.trust(&format!("{AUTHORITY} 1.2.3.4=critical,ASN1:NULL"));
    setup.is_refused("unsupported critical extension");
    setup.trust(&format!("{AUTHORITY} 2.999.1=ASN1:NULL"));
    setup.is_accepted();
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn trusted_authority_signs_only_within_its_limits() {
    let setup = Setup::new("trusted-limits", &[]);
    setup.trust(&format!("{AUTHORITY} keyUsage=digitalSignature"));
    setup.is_refused("does not have the keyCertSign");
    setup.trust(&format!("{AUTHORITY} extendedKeyUsage=clientAuth"));
    setup.is_refused("does not have the extended key usage for servers");
    let usages = "keyUsage=keyCertSign extendedKeyUsage=clientAuth,serverAuth";
    setup.trust(&format!("{AUTHORITY},pathlen:0 {usages}"));
    setup.is_accepted();
    setup.sign("middle", "ca", P256, AUTHORITY, "");
    setup.serve("middle", ADDRESS);
    setup.is_refused("'CN=ca', which allows fewer intermediates");
}

#[test]
#[ignore = "needs: openssl"]
fn intermediate_needs_the_key_usage_for_signing() {
    let setup = Setup::new("middle-usage", &[]);
    setup.sign("middle", "ca", P256, &format!("{AUTHORITY} keyUsage=digitalSignature"), "");
    setup.serve("middle", ADDRESS);
    setup.is_refused("'CN=middle', which does not have the keyCertSign");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn expired_root_is_refused_until_it_is_renewed() {
    let setup = Setup::new("old-root", &[]);
    setup.serve("ca", ADDRESS);
    setup.openssl("x509 -in server.pem -out shown.pem");
    setup.openssl("req -new -key ca.key -subj /CN=ca -out request");
    let file = |name: &str| setup.0.folder.join(name);
    let valid = std::fs::read(file("ca.pem")).unwrap();
    setup.openssl("x509 -in ca.pem -signkey ca.key -days 0 -out ca.pem");
    wait_for_next_second();
    setup.is_refused("the authority 'CN=ca', which expired");
    let expired = std::fs::read(file("ca.pem")).unwrap();
    std::fs::write(file("ca.pem"), [expired, valid].concat()).unwrap();
    setup.is_accepted();
    // OpenSSL before 3.2 writes version 1, which has no extensions.
    setup.openssl("x509 -req -in request -signkey ca.key -out ca.pem");
    let line = setup.line("https://{tls}");
    let code = setup.original(&format!("{line} --command-timeout 1s")).run().code;
    assert_eq!(offline_line(&line).run().code == 0, code == 0);
}

#[test]
#[ignore = "full: comparison with etcdctl"]
fn wildcard_may_have_one_label_after_it() {
    let setup = Setup::new("wildcard", &[]);
    setup.serve("ca", "subjectAltName=DNS:*.etcd,DNS:*");
    setup.is_accepted_at(&setup.host("Etcd-0.etcd"));
    for name in ["etcd", "a.b.etcd", "a.other", "a.etcd.other"] {
        setup.is_refused_at(&setup.host(name), &format!("not for {name}, but for *, *.etcd"));
    }
    setup.root(P256, "-addext nameConstraints=critical,excluded;DNS:etcd");
    setup.serve("ca", "subjectAltName=DNS:*.etcd");
    setup.is_refused_at(&setup.host("a.etcd"), "name constraints");
}

#[test]
#[ignore = "needs: openssl"]
fn constraint_that_cannot_be_checked_is_not_called_violated() {
    let setup = Setup::new("uncheckable", &[]);
    setup.root(
        P256,
        "-addext nameConstraints=permitted;URI:a.test,permitted;email:a.test,permitted;DNS:a.test",
    );
    for name in ["URI:spiffe://a.test/etcd", "email:ops@a.test"] {
        setup.serve("ca", &format!("{ADDRESS},{name}"));
        setup.is_accepted_only_by_the_original("cannot check against the name constraints");
    }

    setup.serve("ca", &format!("{ADDRESS},DNS:b.test"));
    setup.has_reason("https://{tls}", "not allowed to sign");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn host_name_may_end_in_a_number() {
    let setup = Setup::new("digits", &[]);
    setup.serve("ca", "subjectAltName=DNS:1811400001,DNS:etcd.1,DNS:127.0.0.1");
    setup.is_accepted_at(&setup.host("1811400001"));
    setup.is_accepted_at(&setup.host("etcd.1"));
    setup.is_refused_at(&setup.host("1811400002"), "is not for 1811400002, but");
    // An address is not a host name.
    setup.is_refused("is not for 127.0.0.1");
    setup.serve("ca", "subjectAltName=DNS:1.etcdtool.invalid");
    setup.is_refused_at(&setup.host("1"), "it is for another name");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn key_usage_any_includes_servers() {
    let setup = Setup::new("any-usage", &[]);
    let any = "extendedKeyUsage=anyExtendedKeyUsage";
    setup.sign("middle", "ca", P256, &format!("{AUTHORITY} {any}"), "");
    setup.serve("middle", &format!("{ADDRESS} {any}"));
    setup.is_accepted();
    setup.serve("middle", &format!("{ADDRESS} extendedKeyUsage=clientAuth"));
    setup.is_refused("not valid for servers");
    let clients = format!("{AUTHORITY} extendedKeyUsage=clientAuth");
    setup.sign("middle", "ca", P256, &clients, "");
    setup.serve("middle", &format!("{ADDRESS} {any}"));
    setup.is_refused("not valid for servers");
}

#[test]
#[ignore = "full: comparison with etcdctl"]
fn policies_may_be_critical() {
    require_etcd_flag("--tls-max-version");
    // Each version of TLS has its own check of the handshake.
    for version in ["TLS1.2", "TLS1.3"] {
        let setup = Setup::new(version, &[&format!("--tls-max-version={version}")]);
        let policy = "certificatePolicies=critical,1.2.3.4";
        setup.sign("middle", "ca", P256, &format!("{AUTHORITY} {policy}"), "");
        setup.serve("middle", &format!("{ADDRESS} {policy}"));
        setup.is_accepted();
        setup.root(P256, "");
        setup.is_refused(NAMESAKE);
        let unknown = "1.2.3.4=critical,ASN1:NULL";
        setup.serve("ca", &format!("{ADDRESS} {policy} {unknown}"));
        setup.is_refused("unsupported critical extension");
    }
}

/// The change is in an extension that the checked copy lacks, so only the signature on the original
/// shows it.
#[test]
#[ignore = "needs: openssl"]
fn changed_extension_breaks_the_signature() {
    let setup = Setup::new("changed", &[]);
    setup.serve("ca", &format!("{ADDRESS} certificatePolicies=1.2.3.4.5.6.7"));
    setup.openssl("x509 -in server.pem -outform DER -out server.der");
    let file = setup.0.folder.join("server.der");
    let mut der = std::fs::read(&file).unwrap();
    let policy = der.windows(5).position(|it| it == [3, 4, 5, 6, 7]).unwrap();
    der[policy] = 9;
    std::fs::write(&file, der).unwrap();
    setup.openssl("x509 -in server.der -inform DER -out shown.pem");
    setup.is_refused(NAMESAKE);
}

#[test]
#[ignore = "full: comparison with etcdctl"]
fn authority_may_use_sha_512_or_rsa_with_1024_bits() {
    // An older etcdctl can be built with a Go that accepts the weak algorithms.
    require_etcd(&[3, 6]);
    let setup = Setup::new("algorithms", &[]);
    for (key, hash) in
        [(P256, "-sha512"), (P384, "-sha512"), ("rsa:1024", "-sha256"), ("rsa:1024", "-sha512")]
    {
        setup.root(key, "");
        setup.serve_key("ca", P256, ADDRESS, hash);
        setup.is_accepted();
        // Without the old root in the chain, as most servers have it.
        setup.openssl("x509 -in server.pem -out shown.pem");
        setup.root(key, "");
        setup.is_refused(NAMESAKE);
    }
    setup.serve_key("ca", P256, ADDRESS, "-sha1");
    setup.is_refused("SHA-1");
    setup.root("rsa:512", "");
    setup.serve("ca", ADDRESS);
    setup.is_refused("512-bit RSA");
}

#[test]
#[ignore = "needs: etcd 3.5 or later"]
fn unsupported_certificates_are_refused_with_the_reason() {
    require_etcd(&[3, 5]);
    let setup = Setup::new("unsupported", &[]);
    setup.serve_key("ca", "rsa:1024", ADDRESS, "");
    setup.is_accepted_only_by_the_original("the server's RSA key has 1024 bits");
    let constrained = format!("{AUTHORITY} inhibitAnyPolicy=critical,1");
    setup.sign("middle", "ca", P256, &constrained, "");
    setup.serve("middle", ADDRESS);
    setup.is_accepted_only_by_the_original("unsupported critical extension");
    setup.root("rsa:1024", "");
    setup.serve_key("ca", P256, ADDRESS, "-sha384");
    setup.is_accepted_only_by_the_original("1024-bit RSA");
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn expired_intermediate_is_named() {
    let setup = Setup::new("old-middle", &[]);
    setup.sign("middle", "ca", P256, AUTHORITY, "-days 0");
    setup.serve("middle", ADDRESS);
    wait_for_next_second();
    setup.is_refused("the authority 'CN=middle', which expired");
}

#[test]
#[ignore = "needs: openssl"]
fn ipv6_address_may_have_a_zone() {
    let setup = Setup::new("zone", &[]);
    let endpoint = setup.0.fill("https://{tls6}").replace(']', "%25lo]");
    setup.serve("ca", "subjectAltName=IP:::1");
    // The original looks for the zone in the certificate, too.
    let line = setup.line(&endpoint);
    let unchecked = format!("{line} --insecure-skip-tls-verify");
    setup.original(&unchecked).run().expect(0);
    tool_as("etcdctl", words(&unchecked)).run().expect(0);
    offline_line(&line).run().expect(0);
    offline_line(&line.replace("%25", "%")).run().expect(0);
    setup.serve("ca", "subjectAltName=IP:::2");
    setup.is_refused_at(&endpoint, "is not for ::1, but for ::2");
}

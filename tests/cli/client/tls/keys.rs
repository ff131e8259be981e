//! Key types and file formats: all that etcd's own tools read, and errors for others.

use std::path::{Path, PathBuf};

use super::{TlsServer, cause_and_hint};
use crate::support::{Pair, certificate, newest, openssl};

/// Runs openssl to create the key `name-key.pem`, and signs a client certificate for it.
fn signed(server: &TlsServer, name: &str, line: &str) -> Pair {
    let folder = server.authority.file("");
    openssl(&folder, &line.replace("{key}", &format!("{name}-key.pem")));
    openssl(&folder, &format!("req -new -key {name}-key.pem -subj /O=test -out {name}.csr"));
    openssl(
        &folder,
        &format!(
            "x509 -req -in {name}.csr -CA ca.pem -CAkey ca-key.pem -CAcreateserial -days 1 -out {name}.pem"
        ),
    );
    let [cert, key] = ["", "-key"].map(|what| folder.join(format!("{name}{what}.pem")));
    Pair { cert, key }
}

fn head(path: &Path) -> String {
    let text = std::fs::read_to_string(path).unwrap();
    text.lines().next().unwrap().to_owned()
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn client_keys_of_every_type_and_format_work() {
    let server = TlsServer::start(&newest(), "keys", true, &[]);
    for (name, line, first) in [
        (
            "rsa",
            "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out {key}",
            "-----BEGIN PRIVATE KEY-----",
        ),
        ("rsa1", "genrsa -traditional -out {key} 2048", "-----BEGIN RSA PRIVATE KEY-----"),
        (
            "p256",
            "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out {key}",
            "-----BEGIN PRIVATE KEY-----",
        ),
        (
            "p384",
            "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-384 -out {key}",
            "-----BEGIN PRIVATE KEY-----",
        ),
        (
            "p521",
            "genpkey -algorithm EC -pkeyopt ec_paramgen_curve:P-521 -out {key}",
            "-----BEGIN PRIVATE KEY-----",
        ),
        (
            "sec256",
            "ecparam -name prime256v1 -genkey -noout -out {key}",
            "-----BEGIN EC PRIVATE KEY-----",
        ),
        (
            "sec384",
            "ecparam -name secp384r1 -genkey -noout -out {key}",
            "-----BEGIN EC PRIVATE KEY-----",
        ),
        (
            "sec521",
            "ecparam -name secp521r1 -genkey -noout -out {key}",
            "-----BEGIN EC PRIVATE KEY-----",
        ),
        ("params", "ecparam -name secp384r1 -genkey -out {key}", "-----BEGIN EC PARAMETERS-----"),
        ("ed25519", "genpkey -algorithm ED25519 -out {key}", "-----BEGIN PRIVATE KEY-----"),
    ] {
        let pair = signed(&server, name, line);
        assert_eq!(head(&pair.key), first, "{name}");
        let at = format!("--endpoints {{tls}} {{ca}} {}", pair.flags());
        server.get(&at).run().expect(0);
        // Key and certificate in one file.
        let [key, cert] =
            [&pair.key, &pair.cert].map(|path| std::fs::read_to_string(path).unwrap());
        let one = server.folder.join("one.pem");
        std::fs::write(&one, key + &cert).unwrap();
        let one = one.display();
        server.get(&format!("--endpoints {{tls}} {{ca}} --cert {one} --key {one}")).run().expect(0);
    }
}

#[test]
#[ignore = "full: many cases"]
fn server_keys_of_every_type_are_verified() {
    let server = TlsServer::start(&newest(), "verified", false, &[]);
    for (name, line) in [
        ("rsa", "-newkey rsa:2048 -sha256"),
        ("rsa384", "-newkey rsa:3072 -sha384"),
        ("p256", "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -sha256"),
        ("p384", "-newkey ec -pkeyopt ec_paramgen_curve:P-384 -sha384"),
        ("p521", "-newkey ec -pkeyopt ec_paramgen_curve:P-521 -sha512"),
        ("p521-384", "-newkey ec -pkeyopt ec_paramgen_curve:P-521 -sha384"),
        ("p521-256", "-newkey ec -pkeyopt ec_paramgen_curve:P-521 -sha256"),
        ("ed25519", "-newkey ed25519"),
    ] {
        let folder = server.authority.file("");
        openssl(
            &folder,
            &format!(
                "req -x509 {line} -nodes -days 1 -subj /CN={name} -keyout {name}-ca-key.pem -out {name}-ca.pem"
            ),
        );
        openssl(
            &folder,
            &format!(
                "req -new -newkey {} -nodes -subj /CN=server -addext subjectAltName=IP:127.0.0.1 -keyout {name}-key.pem -out {name}.csr",
                &line["-newkey ".len()..]
            ),
        );
        openssl(
            &folder,
            &format!(
                "x509 -req -in {name}.csr -CA {name}-ca.pem -CAkey {name}-ca-key.pem -CAcreateserial -days 1 -copy_extensions copy -out {name}.pem"
            ),
        );
        let file = |what: &str| -> PathBuf { folder.join(format!("{name}{what}.pem")) };
        server.use_certificate(&Pair { cert: file(""), key: file("-key") });
        let trusted = format!("--endpoints {{tls}} --cacert {}", file("-ca").display());
        server.get(&trusted).run().expect(0);
        // An authority with the same name and another key is not trusted.
        openssl(
            &folder,
            &format!(
                "req -x509 {line} -nodes -days 1 -subj /CN={name} -keyout {name}-no-key.pem -out {name}-no.pem"
            ),
        );
        let namesake = format!("--endpoints {{tls}} -o json --cacert {}", file("-no").display());
        let (cause, _) = cause_and_hint(&server.get(&namesake).run().expect(3));
        assert!(cause.starts_with("tls: the server's certificate is"), "{name}: {cause}");
    }
}

#[test]
#[ignore = "needs: openssl"]
fn unusable_certificate_files_are_usage_errors() {
    let server = TlsServer::start(&newest(), "unusable", true, &[]);
    let ours = server.authority.sign("ours", &certificate(&[], ""));
    let other = server.authority.sign("other", &certificate(&[], ""));
    let folder = server.authority.file("");
    openssl(&folder, "ecparam -name secp256k1 -genkey -noout -out odd.pem");
    std::fs::write(folder.join("empty.pem"), "").unwrap();
    std::fs::write(folder.join("torn.pem"), "-----BEGIN CERTIFICATE-----\nAAAA\n").unwrap();
    std::fs::write(
        folder.join("garbage.pem"),
        "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n",
    )
    .unwrap();
    let file = |name: &str| folder.join(name).display().to_string();
    let cert = ours.cert.display().to_string();
    let key = |key: &str| format!("--cert {cert} --key {key}");
    for (flags, words) in [
        (key(&file("odd.pem")), "it is not supported: expected RSA"),
        (key(&file("empty.pem")), "PEM or DER private key"),
        (key(&cert), "PEM or DER private key"),
        (key(&other.key.display().to_string()), "belongs to a different certificate"),
        (key(&file("none.pem")), "no such file or directory"),
        (
            format!("--cert {} --key {}", ours.key.display(), ours.key.display()),
            "PEM or DER certificate",
        ),
        (format!("--cacert {}", file("empty.pem")), "PEM or DER certificate"),
        (format!("--cacert {}", file("torn.pem")), "incomplete or damaged"),
        (format!("--cacert {}", file("garbage.pem")), "is malformed"),
    ] {
        for scheme in ["https", "http"] {
            let failed = server
                .get(&format!("--endpoints {scheme}://{{tls}} -o json {flags}"))
                .run()
                .expect(2);
            let (cause, _) = cause_and_hint(&failed);
            assert!(cause.starts_with("settings: ") && cause.contains(words), "{flags}: {cause}");
        }
    }
}

#[test]
#[ignore = "needs: openssl"]
fn content_of_a_key_counts_and_not_its_label() {
    let server = TlsServer::start(&newest(), "labels", true, &[]);
    for (line, label, wrong_label) in [
        ("genpkey -algorithm ED25519 -out {key}", "PRIVATE KEY", "Ed25519 PRIVATE KEY"),
        ("genpkey -algorithm ED25519 -out {key}", "PRIVATE KEY", "ENCRYPTED PRIVATE KEY"),
        ("ecparam -name prime256v1 -genkey -out {key}", "EC PRIVATE KEY", "RSA PRIVATE KEY"),
        ("genrsa -traditional -out {key} 2048", "RSA PRIVATE KEY", "PRIVATE KEY"),
    ] {
        let pair = signed(&server, "labelled", line);
        let key = std::fs::read_to_string(&pair.key).unwrap();
        std::fs::write(&pair.key, key.replace(label, wrong_label)).unwrap();

        server.get(&format!("--endpoints {{tls}} {{ca}} {}", pair.flags())).run().expect(0);
    }
}

#[test]
#[ignore = "needs: openssl"]
fn openssh_key_does_not_hide_the_tls_key_in_the_same_file() {
    let server = TlsServer::start(&newest(), "bundle", true, &[]);
    let pair = signed(&server, "bundled", "genpkey -algorithm ED25519 -out {key}");
    let label = "OPENSSH PRIVATE KEY";
    let other = format!("-----BEGIN {label}-----\nb3BlbnNzaC1rZXktdjEA\n-----END {label}-----\n");
    let key = std::fs::read_to_string(&pair.key).unwrap();
    std::fs::write(&pair.key, other + &key).unwrap();

    server.get(&format!("--endpoints {{tls}} {{ca}} {}", pair.flags())).run().expect(0);
}

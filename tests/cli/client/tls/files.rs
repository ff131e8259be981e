//! Encodings of certificate files, and keys with a passphrase.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

use super::{TlsServer, cause_and_hint};
use crate::support::{
    Program, Terminal, certificate, newest, offline_etcdctl, offline_line, openssl, tool_as, words,
};

const PASSPHRASE: &str = "ETCDTOOL_KEY_PASSPHRASE";

/// A server that requires a client certificate, such as `client.pem` with `client-key.pem`.
struct Setup(TlsServer);

impl Setup {
    fn new(name: &str) -> Self {
        let server = TlsServer::start(&newest(), name, true, &[]);
        server.authority.sign("client", &certificate(&[], ""));
        Self(server)
    }

    fn openssl(&self, line: &str) {
        openssl(&self.0.authority.file(""), line);
    }

    fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        std::fs::write(self.0.authority.file(name), content).unwrap();
    }

    fn line(&self, [ca, cert, key]: [&str; 3]) -> String {
        let line = format!("get k --endpoints {{tls}} --cacert {ca} --cert {cert} --key {key}");
        self.0.fill(&line)
    }

    fn here(&self, program: Program) -> Program {
        program.in_folder(&self.0.authority.file(""))
    }

    fn get(&self, key: &str, flags: &str) -> Program {
        let line = self.line(["ca.pem", "client.pem", key]);
        self.here(offline_line(&format!("{line} {flags}")))
    }

    /// The exit codes of the original etcdctl and of ours are the same.
    #[track_caller]
    fn compare(&self, line: &str, is_accepted: bool) {
        let programs = [offline_etcdctl(&newest(), words(line)), tool_as("etcdctl", words(line))];
        let [original, ours] = programs.map(|program| self.here(program).run());
        assert_eq!(original.code == 0, is_accepted, "{original}");
        ours.expect(original.code);
    }
}

#[track_caller]
fn refusal(program: Program) -> (String, String) {
    cause_and_hint(&program.env("ETCDTOOL_OUTPUT", "json").run().expect(2))
}

#[test]
#[ignore = "needs: openssl"]
fn der_base64_and_byte_order_marks_are_read() {
    let setup = Setup::new("encodings");
    for (index, (name, command)) in
        [("ca.pem", "x509"), ("client.pem", "x509"), ("client-key.pem", "pkey")]
            .into_iter()
            .enumerate()
    {
        setup.openssl(&format!("{command} -in {name} -outform DER -out der"));
        let der = std::fs::read(setup.0.authority.file("der")).unwrap();
        let pem = std::fs::read_to_string(setup.0.authority.file(name)).unwrap();
        let marked = format!("\u{feff}{}", pem.replace('\n', "\r\n"));
        let mut files = ["ca.pem", "client.pem", "client-key.pem"];
        files[index] = "encoded";
        let line = setup.line(files);
        for content in [
            marked.encode_utf16().flat_map(u16::to_le_bytes).collect(),
            marked.into_bytes(),
            (STANDARD.encode(&pem) + "\n").into_bytes(),
            STANDARD.encode(&der).into_bytes(),
            der,
        ] {
            setup.write("encoded", content);
            setup.here(offline_line(&line)).run().expect(0);
        }
        if index > 0 {
            setup.compare(&line, false);
        }
    }
}

#[test]
#[ignore = "needs: openssl"]
fn hints_convert_pkcs12_and_keys_with_other_encryption() {
    let setup = Setup::new("conversions");
    let convert = |hint: &str| {
        let (_, command) = hint.split_once(": `openssl ").unwrap();
        let command = command.trim_end_matches('`');
        setup.openssl(&format!("{command} -passin pass:secret -passout pass:secret"));
        let converted = setup.get("NEWFILE", "").env(PASSPHRASE, "secret");
        converted.run().expect(0);
    };
    setup.openssl(
        "pkcs12 -export -in client.pem -inkey client-key.pem -passout pass:secret -out all.p12",
    );
    for files in [
        ["all.p12", "client.pem", "client-key.pem"],
        ["ca.pem", "all.p12", "all.p12"],
        ["ca.pem", "client.pem", "all.p12"],
    ] {
        let (cause, hint) = refusal(setup.here(offline_line(&setup.line(files))));
        assert!(cause.ends_with("it is a PKCS#12 file"), "{cause}");
        convert(&hint);
    }
    let both = setup.line(["ca.pem", "NEWFILE", "NEWFILE"]);
    let both = setup.here(offline_line(&both)).env(PASSPHRASE, "secret");
    both.run().expect(0);
    for command in ["ec -aes256", "pkcs8 -topk8 -scrypt", "pkcs8 -topk8 -v1 PBE-SHA1-3DES"] {
        setup.openssl(&format!("{command} -in client-key.pem -passout pass:secret -out other.pem"));
        let (cause, hint) = refusal(setup.get("other.pem", "").without_terminal());
        assert!(cause.ends_with("encryption is not supported"), "{cause}");
        convert(&hint);
    }
}

#[test]
#[ignore = "needs: openssl"]
fn passphrase_comes_from_a_variable_a_file_a_command_or_a_prompt() {
    let setup = Setup::new("passphrase");
    for flags in ["-outform DER", "-v2 des3", "-v2 aes128 -v2prf hmacWithSHA1", "-v2 aes256"] {
        setup.openssl(&format!(
            "pkcs8 -topk8 -in client-key.pem {flags} -passout pass:secret -out locked"
        ));
        let get = setup.get("locked", "-vv").env(PASSPHRASE, "secret");
        let finished = get.run().expect(0);
        assert!(!finished.stderr_text().contains("secret"), "{finished}");
    }
    let (cause, _) = refusal(setup.get("locked", "").env(PASSPHRASE, "wrong"));
    assert_eq!(cause, "settings: the passphrase is wrong");
    let (_, hint) = refusal(setup.get("locked", "").without_terminal());
    assert!(hint.contains(PASSPHRASE), "{hint}");

    setup.write("passphrase", "secret\r\n");
    let from_file = setup.get("locked", "--key-passphrase-file passphrase");
    from_file.env(PASSPHRASE, "wrong").run().expect(0);

    setup.write("config.toml", "[contexts.a]\nkey-passphrase-command = ['cat', 'passphrase']\n");
    setup.get("locked", "--config config.toml --context a").run().expect(0);

    let mut terminal = Terminal::start(setup.get("locked", "--wait-for-server 30s"));
    terminal.wait_for("Passphrase of locked: ");
    terminal.wait_for_hidden_input();
    terminal.type_line("secret");
    let (shown, code) = terminal.end();
    assert!(code == 0 && !shown.contains("secret"), "{shown}");

    let copy = "copy k --dest-cacert ca.pem --dest-cert client.pem --dest-key locked";
    let copy = setup.0.fill(&format!("{copy} other --endpoints {{plain}} --to {{tls}} --dry-run"));
    let mut terminal = Terminal::start(setup.here(offline_line(&copy)));
    terminal.wait_for("Passphrase of locked: ");
    terminal.wait_for_hidden_input();
    terminal.type_line("secret");
    let (shown, code) = terminal.end();
    assert_eq!(code, 0, "{shown}");

    let explain = || offline_line("config explain --cert client.pem --key locked");
    setup.here(explain()).without_terminal().run().expect(0);
    let explained = setup.here(explain()).env(PASSPHRASE, "secret").run().expect(0);
    assert!(!explained.stdout_text().contains("secret"), "{explained}");

    setup.compare(&setup.line(["ca.pem", "client.pem", "locked"]), false);
}

#[test]
#[ignore = "needs: openssl"]
fn ec_key_may_lack_its_public_part() {
    let setup = Setup::new("no-public");
    for curve in ["P-256", "P-384", "P-521"] {
        for name in ["other", "own"] {
            setup.openssl(&format!("req -new -newkey ec -pkeyopt ec_paramgen_curve:{curve} -nodes -subj /O=test -keyout full -out request"));
            setup.openssl(&format!("ec -in full -no_public -out {name}.sec1"));
            setup.openssl(&format!("pkcs8 -topk8 -nocrypt -in {name}.sec1 -out {name}.pkcs8"));
        }
        // With an extension it has version 3, which can be compared with the key.
        setup.write("extensions", "extendedKeyUsage=clientAuth");
        setup.openssl("x509 -req -in request -CA ca.pem -CAkey ca-key.pem -extfile extensions -out client.pem");
        for format in ["sec1", "pkcs8"] {
            let line = |name| setup.line(["ca.pem", "client.pem", &format!("{name}.{format}")]);
            setup.compare(&line("own"), true);
            setup.compare(&line("other"), false);
        }
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn size_of_an_unsupported_rsa_key_is_named() {
    let setup = Setup::new("rsa-size");
    setup.openssl("genrsa -out small 1024");
    // With four primes a large key is generated ten times faster.
    setup.openssl("genrsa -traditional -primes 4 -out large 6144");
    for (key, bits) in [("small", 1024), ("large", 6144)] {
        let (cause, _) = refusal(setup.get(key, ""));
        assert!(cause.ends_with(&format!("found RSA with {bits} bits")), "{cause}");
    }
}

//! Each file that people save is read in the same encodings, and within a limit.

use std::fs::File;
use std::path::Path;

use crate::support::{Authority, Servers, offline_line, run, tool, words};

static SERVERS: Servers = Servers::new();

/// The text as Notepad saves it, and as Windows PowerShell does.
fn of_windows(text: &str) -> [Vec<u8>; 2] {
    let text = format!("\u{feff}{}", text.replace('\n', "\r\n"));
    let utf_16 = text.encode_utf16().flat_map(u16::to_le_bytes).collect();
    [text.into_bytes(), utf_16]
}

#[test]
fn files_of_windows_give_the_result_of_clean_ones() {
    let (server, folder) = (SERVERS.newest(), tempfile::tempdir().unwrap());
    let report = include_str!("../../incidents/member-down.json");
    let namespace = r#"{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"default"}}"#;
    let put = tool(server, ["put", "/registry/namespaces/default", namespace]);
    put.run().expect(0);
    #[rustfmt::skip]
    let cases = [
        ("kube get ns -o name --encryption-config saved", include_str!("../kube/encryption.yaml"), 0),
        ("health --from saved", report, 6),
        ("auth apply saved --dry-run", "roles:\n  shop: {}\nusers: {}\n", 0),
        ("txn --file saved", "\nget none\n\n\n", 0),
        ("config get-contexts --config saved", "[contexts.a]\nendpoints = ['a:1']\n", 0),
    ];
    for (line, text, code) in cases {
        let output = |content: &[u8]| {
            std::fs::write(folder.path().join("saved"), content).unwrap();
            let program = tool(server, words(line)).in_folder(folder.path());
            program.run().expect(code).stdout
        };
        let clean = output(text.as_bytes());
        for saved in of_windows(text) {
            assert_eq!(output(&saved), clean, "{line}");
        }
    }
}

#[test]
fn text_in_another_encoding_is_refused_with_its_line() {
    let folder = tempfile::tempdir().unwrap();
    std::fs::write(folder.path().join("saved"), b"users:\n  j\xfcrgen:\n").unwrap();
    for line in ["auth apply", "txn --file", "health --from"] {
        let program = offline_line(&format!("{line} saved")).in_folder(folder.path());
        let refused = program.run().expect(2);
        let reason = "saved:2: this is not UTF-8 text";
        assert!(refused.stderr_text().contains(reason), "{refused}");
    }
}

#[test]
fn indented_certificate_is_read() {
    let folder = tempfile::tempdir().unwrap();
    let authority = Authority::new(folder.path(), "ca");
    let pem = authority.pem();
    let block = String::from_iter(pem.lines().map(|line| format!("    {line}\n")));
    let path = authority.file("block.pem");
    std::fs::write(&path, [b"# M\xfcller\n", block.as_bytes()].concat()).unwrap();
    // Settings are checked first, with exit code 2. The server has no TLS.
    let address = SERVERS.newest().endpoints[0].replace("http://", "");
    let line = format!("get k --endpoints https://{address} --cacert");
    offline_line(&format!("{line} {}", path.display())).run().expect(3);
}

#[test]
fn large_wrong_file_is_refused_before_anything_is_sent() {
    let folder = tempfile::tempdir().unwrap();
    let path = folder.path().join("large");
    std::fs::write(&path, "first line\n").unwrap();
    let large = File::options().write(true).open(&path).unwrap();
    large.set_len(70 << 20).unwrap();
    let refusal = |line: &str, path: &Path| {
        let refused = run(SERVERS.newest(), &format!("{line} {}", path.display()));
        refused.expect(2).stderr_text().to_owned()
    };
    for line in [
        "get k --user root --password-file",
        "get k --auth-jwt-token-file",
        "get k --cacert",
        "user add large --new-password-file",
        "auth apply",
        "kube get ns --encryption-config",
        "upgrade check --flags-from",
    ] {
        let error = refusal(line, &path);
        assert!(error.contains("larger than 16 MiB"), "{line}: {error}");
        let error = refusal(line, Path::new("/dev/zero"));
        assert!(error.contains("er than "), "{line}: {error}");
    }
}

//! `apply --set-env` and `--set-file`, and documents that SOPS has encrypted.

use super::documents::{assert_refused, checkout};
use super::{SERVERS, state};
use crate::support::put;

#[test]
fn secret_comes_from_a_variable_or_a_pipe_and_is_never_shown() {
    put(SERVERS.newest(), "secret/password", "old-hunter");
    put(SERVERS.newest(), "secret/port", "1");
    let checkout =
        checkout(&[("config/port", "8080"), ("blank", "\n"), ("locked", "\0GITCRYPT\0n")]);
    let apply = |flags: &str| {
        let program = checkout.command(&format!("apply config --prefix secret/ {flags}"));
        program.env("PASSWORD", "new-hunter").env("EMPTY", "").stdin("piped-hunter\n").run()
    };

    let secrets = "--set-env password=PASSWORD --set-file token=/dev/stdin";
    for format in ["plain", "json", "jsonl", "yaml"] {
        let shown = apply(&format!("{secrets} --values --dry-run -o {format}")).expect(0);
        let shown = [shown.stdout_text(), shown.stderr_text()].concat();
        assert!(shown.contains("8080") && !shown.contains("hunter"), "{shown}");
    }
    for flags in [
        "--set-env password=EMPTY",
        "--set-env password=slipped-hunter",
        "--set-env slipped-hunter",
        "--set-file password=slipped-hunter",
        "--set-file password=blank",
        "--set-file password=config",
        "--set password=hunter --set-env password=PASSWORD",
        "--set-env password=PASSWORD --set-file password=config/port",
        "--set-env password=PASSWORD --documents json",
        "--set-file password=config/port --documents merge",
    ] {
        let refused = apply(flags).expect(2);
        assert!(!refused.stderr_text().contains("hunter"), "{refused}");
    }
    apply("--set-file password=locked").expect(5);
    assert_eq!(state("secret/"), "password old-hunter port 1");

    apply(&format!("{secrets} --set port=1 --set port=2")).expect(0);
    assert_eq!(state("secret/"), "password new-hunter port 2 token piped-hunter");
}

#[test]
fn error_names_the_use_of_the_flag_instead_of_its_argument() {
    let checkout = checkout(&[("config/port", "8080")]);
    for (flag, good) in [("--set-env", "a=PATH"), ("--set-file", "a=config/port")] {
        for token in ["aHVudGVy=", "aHVudGVy==", "/aHVudGVy=", "aHVudGVy"] {
            let line = format!("apply config --prefix token/ {flag} {good} {flag} {token}");
            let refused = checkout.run(&line).expect(2);
            assert!(refused.stderr_text().contains(&format!("the second {flag}")), "{refused}");
            assert!(!refused.stderr_text().contains("aHVudGVy"), "{refused}");
        }
    }
}

#[test]
fn document_that_sops_has_not_decrypted_is_refused() {
    let text = "db:\n  password: ENC[AES256_GCM,data:59iH,iv:Cl5G,tag:QQWF,type:str]\n";
    let checkout = checkout(&[("config/cart.yaml", text)]);
    for sources in ["config --documents expand", "config --documents merge", "config/cart.yaml"] {
        let line = format!("{sources} --prefix sops/");
        assert_refused(&checkout, &line, 5, &["config/cart.yaml", "SOPS"]);
    }
    checkout.run("apply config --prefix sops/").expect(0);
}

#[test]
fn properties_file_that_sops_has_wrapped_in_json_is_refused() {
    put(SERVERS.newest(), "wrapped/db/password", "real");
    let checkout = checkout(&[
        ("config/db.properties", "{\n\t\"data\": \"ENC[AES256_GCM,data:59iH,type:str]\"\n}\n"),
        ("plain/db.properties", "# was \"ENC[AES256_GCM,data:59iH,type:str]\"\npassword=real\n"),
    ]);
    let flags = "--prefix wrapped/ --documents expand --prune";
    assert_refused(&checkout, &format!("config {flags}"), 5, &["config/db.properties", "SOPS"]);
    checkout.run(&format!("apply plain {flags}")).expect(0);
    assert_eq!(state("wrapped/"), "db/password real");
}

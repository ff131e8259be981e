//! The `AZURE_*` variables. Each test names its own server as the store, the authority and the
//! metadata service.

use super::SERVERS;
use super::bucket::program;
use crate::maintenance::snapshot::Folder;
use crate::support::{HttpMock, Program, Reply, Store, offline_line, put, stderr_of};

const TOKEN: &str =
    r#"{"access_token": "from-mock", "expires_in": 3600, "expires_on": "4000000000"}"#;
const EMPTY: &str = "<EnumerationResults><Blobs/><NextMarker/></EnumerationResults>";
const AUTHORIZED: [&str; 2] = ["GET /account/backups?", "authorization: Bearer from-mock"];

fn cloud() -> HttpMock {
    HttpMock::start(|head| match head.split([' ', '?']).nth(1) {
        Some("/tenant/oauth2/v2.0/token" | "/metadata") => Reply::With(200, TOKEN.to_owned()),
        Some("/account/backups") => Reply::With(200, EMPTY.to_owned()),
        _ => Reply::With(400, r#"{"error": "invalid_request"}"#.to_owned()),
    })
}

fn at(mock: &HttpMock, line: &str) -> Program {
    offline_line(line)
        .env("AZURE_STORAGE_ACCOUNT", "account")
        .env("AZURE_STORAGE_ENDPOINT", format!("{}/account/", mock.url))
        .env("AZURE_AUTHORITY_HOST", format!("{}/", mock.url))
        .env("AZURE_MSI_ENDPOINT", format!("{}/metadata", mock.url))
        .env("AZURE_MAX_ATTEMPTS", "1")
}

fn list(mock: &HttpMock) -> Program {
    at(mock, "backup list az://backups/etcd")
}

#[test]
fn metadata_service_is_asked_only_if_it_is_turned_on() {
    let mock = cloud();
    let refused = stderr_of(list(&mock).env("AZURE_CLIENT_ID", "client"), 2);
    assert!(refused.contains("there are no credentials"), "{refused}");
    let incomplete = stderr_of(list(&mock).env("AZURE_FEDERATED_TOKEN_FILE", "file"), 2);
    assert!(incomplete.contains("CLIENT_ID is not"), "{incomplete}");
    assert!(!mock.has_seen(&[]));
    stderr_of(list(&mock).env("AZURE_USE_MANAGED_IDENTITY", "true"), 0);
    assert!(mock.has_seen(&["GET /metadata"]) && mock.has_seen(&AUTHORIZED));
}

#[test]
fn application_logs_in_with_a_federated_token_or_a_secret() {
    let folder = Folder::new();
    let token = folder.path("token");
    std::fs::write(&token, "of-the-pod").unwrap();
    for source in ["AZURE_FEDERATED_TOKEN_FILE", "AZURE_CLIENT_SECRET"] {
        let mock = cloud();
        let list = || list(&mock).env(source, &token).env("AZURE_CLIENT_ID", "a");
        stderr_of(list().env("AZURE_TENANT_ID", "tenant"), 0);
        assert!(mock.has_seen(&["POST /tenant/"]) && mock.has_seen(&AUTHORIZED));
        let refused = stderr_of(list().env("AZURE_TENANT_ID", "other"), 7);
        assert!(refused.contains("AZURE_TENANT_ID"), "{refused}");
    }
}

#[test]
fn quotes_around_a_signature_are_not_sent() {
    let mock = cloud();
    stderr_of(list(&mock).env("AZURE_STORAGE_SAS_TOKEN", "\"sv=1&sig=a\""), 0);
    assert!(mock.has_seen(&["&sv=1&sig=a "]));
}

#[test]
fn connection_string_keeps_the_variables_that_it_has_no_field_for() {
    let mock = cloud();
    // If the endpoint were lost, the request would end at this proxy.
    let list = || list(&mock).env("HTTPS_PROXY", &mock.url).env("AZURE_STORAGE_KEY", "AAAA");
    let variable = "AZURE_STORAGE_CONNECTION_STRING";
    stderr_of(list().env(variable, "SharedAccessSignature=sig=a"), 0);
    assert!(mock.has_seen(&["&sig=a "]) && !mock.has_seen(&["SharedKey"]));
    stderr_of(list().env(variable, "AccountName=other"), 0);
    assert!(mock.has_seen(&["SharedKey other:"]));
}

#[test]
fn no_message_has_a_key_or_a_signature() {
    let mock = cloud();
    let refuse = |program: Program, code: i32, expected: &str| {
        let message = stderr_of(program, code);
        let is_right = message.contains(expected) && !message.contains("secret");
        assert!(is_right, "{message}");
    };
    for (name, value) in [
        ("AZURE_STORAGE_KEY", "secret!"),
        ("AZURE_STORAGE_SAS_TOKEN", "secret"),
        ("AZURE_STORAGE_SAS_TOKEN", "http://host/?sv=1&sig=secret"),
        ("AZURE_STORAGE_SAS_TOKEN", "SharedAccessSignature=sv=1&sig=secret"),
        ("AZURE_STORAGE_CONNECTION_STRING", "secret"),
        ("AZURE_STORAGE_ENDPOINT", "http://127.0.0.1:1/?sig=secret"),
        ("AZURE_STORAGE_CONNECTION_STRING", "AccountName=secret!"),
    ] {
        refuse(list(&mock).env(name, value), 2, name);
    }
    let in_url = at(&mock, "backup list az://backups/etcd?sv=1&sig=secret");
    refuse(in_url, 2, "AZURE_STORAGE_SAS_TOKEN");
    assert!(!mock.has_seen(&[]));

    let with_sas = |mock| list(mock).env("AZURE_STORAGE_SAS_TOKEN", "?sv=1&sig=secret");
    let echo = HttpMock::start(|head| Reply::With(502, head.to_owned()));
    let in_xml = HttpMock::start(|head| {
        let error = format!("<Error><Code>Odd</Code><Message>{head}</Message></Error>");
        Reply::With(400, error)
    });
    let broken = HttpMock::start(|_| Reply::Disconnect);
    refuse(with_sas(&echo), 1, "502");
    refuse(with_sas(&in_xml), 1, "Odd");
    refuse(with_sas(&broken), 3, "cannot list");
    assert!(echo.has_seen(&["&sv=1&sig=secret"]));
}

#[test]
#[ignore = "slow: Azurite"]
fn azurite_accepts_a_signature_and_a_connection_string() {
    let store = Store::azurite();
    let run = |line: &str| program(store, SERVERS.newest(), line);
    let create = || run("backup create STORE/signed --keep-last 1");
    let signed = |permissions| {
        let program = create().without_env("AZURE_STORAGE_KEY");
        program.env("AZURE_STORAGE_SAS_TOKEN", Store::sas(permissions))
    };
    stderr_of(signed("rwdlc"), 0);
    let refused = stderr_of(signed("rl"), 7);
    assert!(refused.contains("permissions"), "{refused}");
    assert!(!refused.contains("sig="), "{refused}");

    let endpoint = store.variable("AZURE_STORAGE_ENDPOINT");
    let [account, key] =
        ["AZURE_STORAGE_ACCOUNT", "AZURE_STORAGE_KEY"].map(|it| store.variable(it));
    for credentials in [
        format!("AccountName={account};AccountKey={key};"),
        format!("SharedAccessSignature={}", Store::sas("rwdlc")),
    ] {
        let string = format!("DefaultEndpointsProtocol=http;BlobEndpoint={endpoint};{credentials}");
        let program = create().env("AZURE_STORAGE_KEY", "AAAA");
        stderr_of(program.env("AZURE_STORAGE_CONNECTION_STRING", string), 0);
        assert_eq!(store.names("signed").len(), 2);
    }
    stderr_of(create().env("AZURE_STORAGE_KEY", "AAAA"), 7);
    assert!(stderr_of(run("backup list az://missing"), 2).contains("ContainerNotFound"));
}

/// Azurite has no hierarchical namespace, so a relay sends the response for the directory.
#[test]
#[ignore = "slow: Azurite"]
fn directory_in_a_hierarchical_namespace_is_a_location() {
    let store = Store::azurite();
    put(SERVERS.newest(), "lake", "deep");
    stderr_of(program(store, SERVERS.newest(), "backup create STORE/lake"), 0);
    let directory = "/backups/lake HTTP/";
    let relay = store.relay(move |head| {
        head.contains(directory).then_some(Reply::Headers(&["x-ms-resource-type: directory"]))
    });

    let get = offline_line("get lake --raw --from az://backups/lake");
    assert_eq!(store.serve_through(&relay, get).run().expect(0).stdout_text(), "deep");
    assert!(relay.has_seen(&[directory]));
}

#[test]
fn invalid_token_is_an_error() {
    for (valid, invalid) in [("from-mock", "a\\nb"), ("4000000000", "18000000000000000000")] {
        let mock = HttpMock::start(move |_| Reply::With(200, TOKEN.replace(valid, invalid)));
        let message = stderr_of(list(&mock).env("AZURE_USE_MANAGED_IDENTITY", "true"), 1);
        assert!(message.contains("invalid credentials"), "{message}");
    }
}

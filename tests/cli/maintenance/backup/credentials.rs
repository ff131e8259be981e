//! The `AWS_*` variables. Each test names its own mock as the store, the token service and the
//! metadata service.

use super::SERVERS;
use crate::maintenance::snapshot::Folder;
use crate::support::{HttpMock, Program, Reply, offline_line, stderr_of, tool, words};

const KEYS: &str = r#"{"AccessKeyId": "FROM-MOCK", "SecretAccessKey": "s", "Token": "session", "Expiration": "2099-01-01T00:00:00Z"}"#;
const ASSUMED: &str = "<AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>\
    <AccessKeyId>FROM-MOCK</AccessKeyId><SecretAccessKey>s</SecretAccessKey><SessionToken>session</SessionToken>\
    <Expiration>2099-01-01T00:00:00Z</Expiration>\
    </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>";
const SIGNED: [&str; 3] =
    ["GET /backups", "Credential=FROM-MOCK/", "x-amz-security-token: session"];

pub(super) fn cloud() -> HttpMock {
    HttpMock::start(|head| {
        let path = head.split(' ').nth(1).unwrap_or_default();
        let body = match path {
            "/latest/api/token" => "token",
            "/latest/meta-data/iam/security-credentials/" => "role",
            "/latest/meta-data/iam/security-credentials/role" | "/container" => KEYS,
            _ if path.contains("AssumeRoleWithWebIdentity") => ASSUMED,
            _ => "<ListBucketResult></ListBucketResult>",
        };
        Reply::With(200, body.to_owned())
    })
}

pub(super) fn list(mock: &HttpMock) -> Program {
    offline_line("backup list s3://backups/etcd")
        .env("AWS_ENDPOINT_URL", &mock.url)
        .env("AWS_EC2_METADATA_SERVICE_ENDPOINT", &mock.url)
}

pub(super) fn with_keys(program: Program) -> Program {
    program
        .env("AWS_ACCESS_KEY_ID", "FROM-MOCK\n")
        .env("AWS_SECRET_ACCESS_KEY", "secret")
        .env("AWS_SESSION_TOKEN", "session")
}

#[test]
fn metadata_service_is_asked_only_if_it_is_turned_on() {
    let mock = cloud();
    for disabled in ["", "true"] {
        let refused = stderr_of(list(&mock).env("AWS_EC2_METADATA_DISABLED", disabled), 2);
        assert!(refused.contains("there are no credentials"), "{refused}");
    }
    let incomplete = stderr_of(list(&mock).env("AWS_WEB_IDENTITY_TOKEN_FILE", "file"), 2);
    assert!(incomplete.contains("AWS_ROLE_ARN is not"), "{incomplete}");
    assert!(!mock.has_seen(&[]));
    stderr_of(list(&mock).env("AWS_EC2_METADATA_DISABLED", "false"), 0);
    assert!(mock.has_seen(&SIGNED));
}

#[test]
fn keys_come_from_variables_a_web_identity_or_a_container() {
    let folder = Folder::new();
    let token = folder.path("token");
    std::fs::write(&token, "of-the-pod\n").unwrap();
    let mock = cloud();
    stderr_of(with_keys(list(&mock)).env("AWS_REGION", "eu-1"), 0);
    assert!(mock.has_seen(&SIGNED) && mock.has_seen(&["/eu-1/s3/"]));

    let mock = cloud();
    let program = list(&mock).env("AWS_WEB_IDENTITY_TOKEN_FILE", &token);
    stderr_of(program.env("AWS_ROLE_ARN", "backup"), 0);
    assert!(mock.has_seen(&SIGNED) && mock.has_seen(&["WebIdentityToken=of-the-pod"]));

    let mock = cloud();
    let program = || {
        list(&mock)
            .env("AWS_CONTAINER_CREDENTIALS_FULL_URI", format!("{}/container", mock.url))
            .env("AWS_CONTAINER_AUTHORIZATION_TOKEN", "in-a-variable")
    };
    stderr_of(program().env("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", &token), 0);
    assert!(mock.has_seen(&SIGNED) && mock.has_seen(&["authorization: of-the-pod"]));
    stderr_of(program(), 0);
    assert!(mock.has_seen(&["authorization: in-a-variable"]));
}

#[test]
fn invalid_settings_are_refused_before_anything_is_sent() {
    let mock = cloud();
    for (name, value) in [
        ("AWS_ENDPOINT_URL", "127.0.0.1:1"),
        ("AWS_ENDPOINT_URL", "http://127.0.0.1:99999"),
        ("AWS_ENDPOINT_URL", "http://user:secret@127.0.0.1:1"),
        ("AWS_REGION", "eu west"),
        ("AWS_SESSION_TOKEN", "secret\nsecret"),
        ("AWS_S3_FORCE_PATH_STYLE", "path"),
        ("AWS_MAX_ATTEMPTS", "0"),
        ("AWS_READ_TIMEOUT", "soon"),
        ("AWS_SERVER_SIDE_ENCRYPTION", "yes"),
        ("AWS_SERVER_SIDE_ENCRYPTION", "sse-c"),
        ("AWS_SSE_CUSTOMER_KEY_BASE64", "secret"),
        ("AWS_SSE_BUCKET_KEY_ENABLED", "perhaps"),
    ] {
        let refused = stderr_of(with_keys(list(&mock)).env(name, value), 2);
        assert!(refused.contains(name) && !refused.contains("secret"), "{refused}");
    }
    for location in [
        "s3://",
        "s3://key:secret@host/b",
        "s3://b/e?X-Amz-Security-Token=secret",
        "s3://b/e?a=b&x-amz-signature=secret",
        "s3://b/a//c",
        "s3://b/../c",
        "gs://b",
    ] {
        let program = with_keys(offline_line(&format!("backup list {location}")));
        let refused = stderr_of(program.env("AWS_ENDPOINT_URL", &mock.url), 2);
        assert!(refused.contains("s3://BUCKET/PATH") && !refused.contains("secret"), "{refused}");
    }
    assert!(!mock.has_seen(&[]));
}

#[test]
fn unusable_token_file_is_named_only_by_its_variable() {
    let (mock, folder) = (cloud(), Folder::new());
    let (lines, large) = (folder.path("lines"), folder.path("large"));
    std::fs::write(&lines, "secret\nsecret").unwrap();
    std::fs::write(&large, "secret".repeat(20_000)).unwrap();
    for (variable, companion) in [
        ("AWS_WEB_IDENTITY_TOKEN_FILE", "AWS_ROLE_ARN"),
        ("AWS_CONTAINER_AUTHORIZATION_TOKEN_FILE", "AWS_CONTAINER_CREDENTIALS_FULL_URI"),
    ] {
        for file in [&folder.path("secret"), &lines, &large] {
            let refused = stderr_of(list(&mock).env(variable, file).env(companion, &mock.url), 2);
            assert!(refused.contains(variable) && !refused.contains("secret"), "{refused}");
        }
    }
    assert!(!mock.has_seen(&[]));
}

#[test]
fn conflicts_that_concern_uploads_do_not_prevent_reading() {
    let mock = cloud();
    let key = "A".repeat(43) + "=";
    let customer_key =
        [("AWS_CHECKSUM_ALGORITHM", "sha256"), ("AWS_SSE_CUSTOMER_KEY_BASE64", &key)];
    for variables in [&customer_key[..], &[("AWS_SSE_BUCKET_KEY_ENABLED", "true")]] {
        let with_variables = |program: Program| {
            let program = with_keys(program).env("AWS_ENDPOINT_URL", &mock.url);
            (variables.iter()).fold(program, |program, (name, value)| program.env(name, value))
        };
        stderr_of(with_variables(list(&mock)), 0);
        let create = tool(SERVERS.newest(), words("backup create s3://backups/etcd"));
        let refused = stderr_of(with_variables(create), 2);
        let hint = format!("unset {}", variables[0].0);
        assert!(refused.contains(&hint), "{refused}");
    }
    assert!(!mock.has_seen(&["POST"]));
}

#[test]
fn silent_or_refusing_store_ends_the_command() {
    let silent = HttpMock::start(|_| Reply::Silence);
    let listener = std::net::TcpListener::bind("127.0.0.1:0").unwrap();
    let silent_handshake = format!("https://{}", listener.local_addr().unwrap());
    for url in [&silent.url, &silent_handshake] {
        let program = with_keys(list(&silent)).env("AWS_ENDPOINT_URL", url);
        let late = stderr_of(program.env("AWS_MAX_ATTEMPTS", "1").env("AWS_READ_TIMEOUT", "1s"), 3);
        assert!(late.contains("no response within 1s"), "{late}");
    }
    let refusing = HttpMock::start(|_| Reply::error(403, "SignatureDoesNotMatch"));
    let refused = stderr_of(with_keys(list(&refusing)), 7);
    assert!(
        refused.contains("SignatureDoesNotMatch: No") && !refused.contains("secret"),
        "{refused}"
    );
}

#[test]
fn status_has_a_metric_if_the_store_refuses() {
    let refusing = HttpMock::start(|_| Reply::error(403, "SignatureDoesNotMatch"));
    let status = with_keys(offline_line("backup status s3://backups/etcd -o metrics"));
    let status = status.env("AWS_ENDPOINT_URL", &refusing.url);
    let refused = status.run().expect(7);
    let metrics = refused.stdout_text();
    assert_eq!(metrics.matches("\netcdtool_backup_status 0\n").count(), 1);
}

#[test]
fn bucket_that_demands_encryption_gets_the_headers_or_a_hint() {
    let mock = HttpMock::start(|head| match head.split(' ').next() {
        Some("HEAD") => Reply::With(404, String::new()),
        _ => Reply::error(403, "AccessDenied"),
    });
    let save = || {
        let program = tool(SERVERS.newest(), words("snapshot save s3://backups/a.db"));
        with_keys(program).env("AWS_ENDPOINT_URL", &mock.url)
    };
    let refused = stderr_of(save(), 7);
    assert!(refused.contains("AWS_SERVER_SIDE_ENCRYPTION"), "{refused}");
    assert!(!mock.has_seen(&["x-amz-server-side-encryption"]));
    let with_key = || save().env("AWS_SSE_KMS_KEY_ID", "ours");
    stderr_of(with_key(), 7);
    assert!(mock.has_seen(&["encryption: aws:kms\r", "kms-key-id: ours"]));
    stderr_of(with_key().env("AWS_SERVER_SIDE_ENCRYPTION", "aws:kms:dsse"), 7);
    assert!(mock.has_seen(&["encryption: aws:kms:dsse", "kms-key-id: ours"]));
    stderr_of(with_key().env("AWS_SERVER_SIDE_ENCRYPTION", "AES256"), 2);
}

#[test]
fn response_of_a_wrong_server_points_to_the_endpoint() {
    for (status, code, hint) in [
        (301, "", "the scheme and the host in AWS_ENDPOINT_URL"),
        (301, "PermanentRedirect", "set AWS_REGION"),
        (404, "", "check AWS_ENDPOINT_URL"),
        (404, "NoSuchKey", "check AWS_ENDPOINT_URL"),
    ] {
        let mock = HttpMock::start(move |_| Reply::error(status, code));
        let refused = stderr_of(with_keys(list(&mock)), 1);
        assert!(refused.contains(hint), "{refused}");
    }
}

#[test]
fn follower_warns_of_temporary_keys_and_explains_their_expiry() {
    let mock = HttpMock::start(|_| Reply::error(400, "ExpiredToken"));
    for token in ["session", ""] {
        let follow = with_keys(tool(SERVERS.newest(), words("backup follow s3://backups/etcd")));
        let follow = follow.env("AWS_ENDPOINT_URL", &mock.url).env("AWS_SESSION_TOKEN", token);
        let error = stderr_of(follow, 7);
        assert_eq!(
            error.contains("the S3 credentials are temporary"),
            !token.is_empty(),
            "{error}"
        );
        assert!(error.contains("restart with new ones, or use a web identity"), "{error}");
    }
}

#[test]
fn snapshot_save_explains_a_refusal_without_a_body() {
    for (code, hint) in
        [("ExpiredToken", "expired"), ("AuthorizationHeaderMalformed", "AWS_REGION")]
    {
        let mock = HttpMock::start(move |_| Reply::error(400, code));
        let save = with_keys(tool(SERVERS.newest(), words("snapshot save s3://backups/etcd.db")));
        let error = stderr_of(save.env("AWS_ENDPOINT_URL", &mock.url), 1);
        assert!(error.contains(code) && error.contains(hint), "{error}");
    }
}

//! `AWS_PROFILE` and `~/.aws`, in a home folder of the test.

use std::fs;

use super::credentials::{cloud, list, with_keys};
use crate::maintenance::snapshot::Folder;
use crate::support::{HttpMock, Program, stderr_of};

const CREDENTIALS: &str = "\u{feff}[default]\r
aws_access_key_id=OF-DEFAULT\r
aws_secret_access_key=secret\r
\r
# A comment\r
[work] ; another\r
  AWS_ACCESS_KEY_ID = OF-WORK\r
  aws_secret_access_key = secret\r
  aws_session_token = session==\r
[half]\r
aws_access_key_id = OF-HALF";

fn home(config: &str) -> Folder {
    let home = Folder::new();
    fs::create_dir(home.path(".aws")).unwrap();
    fs::write(home.path(".aws/credentials"), CREDENTIALS).unwrap();
    fs::write(home.path(".aws/config"), config).unwrap();
    home
}

fn list_at(home: &Folder, mock: &HttpMock) -> Program {
    list(mock).env("HOME", home.path(""))
}

#[test]
fn profile_has_keys_region_and_endpoint() {
    let (default, work, other) = (cloud(), cloud(), cloud());
    let home = home(&format!(
        "[default]\nregion = eu-1 # near\nendpoint_url = {0}\n\
         [profile work]\nservices = own\nendpoint_url = {0}\n\
         [services own]\ns3 =\n  endpoint_url = {1}\nsts =\n  endpoint_url = {0}\n",
        default.url, work.url
    ));
    let without_endpoint = || list_at(&home, &other).without_env("AWS_ENDPOINT_URL");
    // If the profile's endpoint were missed, the request would end at this proxy.
    let without_endpoint = || without_endpoint().env("HTTPS_PROXY", &other.url);
    stderr_of(without_endpoint().env("AWS_SESSION_TOKEN", "stray"), 0);
    assert!(default.has_seen(&["=OF-DEFAULT/", "/eu-1/s3/"]) && !default.has_seen(&["stray"]));
    stderr_of(without_endpoint().env("AWS_PROFILE", "work"), 0);
    assert!(work.has_seen(&["=OF-WORK/", "/us-east-1/s3/", "token: session=="]));

    stderr_of(list_at(&home, &other).env("AWS_REGION", "eu-2"), 0);
    assert!(other.has_seen(&["=OF-DEFAULT/", "/eu-2/s3/"]));
    let named = list(&other).env("AWS_SHARED_CREDENTIALS_FILE", home.path(".aws/credentials"));
    stderr_of(named.env("AWS_PROFILE", "work"), 0);
    assert!(other.has_seen(&["=OF-WORK/"]));
}

#[test]
fn profile_is_chosen_as_by_the_aws_cli() {
    let keys = |id: &str| format!("aws_access_key_id = {id}\naws_secret_access_key = secret\n");
    let home = home(&format!(
        "[DEFAULT]\nregion = eu-9\n\
         [default]\n{}aws_session_token = stale\ncredential_process = print\n\
         [profile a]# owner: ops\n{}[profile b] (account: 1)\n{}[profile c];prod\n{}[profile a #1]\n{}",
        keys("OLD"),
        keys("OF-a"),
        keys("OF-b"),
        keys("OF-c"),
        keys("OTHER"),
    ));
    for (profile, key) in [("", "=OF-DEFAULT/"), ("a", "=OF-a/"), ("b", "=OF-b/"), ("c", "=OF-c/")]
    {
        let mock = cloud();
        stderr_of(list_at(&home, &mock).env("AWS_DEFAULT_PROFILE", profile), 0);
        assert!(mock.has_seen(&[key, "/eu-9/s3/"]) && !mock.has_seen(&["stale"]), "{profile}");
    }
}

#[test]
fn missing_file_and_conflicting_profiles_are_refused() {
    let (mock, home) = (cloud(), home(""));
    for variable in ["AWS_CONFIG_FILE", "AWS_SHARED_CREDENTIALS_FILE", "AWS_DEFAULT_PROFILE"] {
        let list = list_at(&home, &mock).env("AWS_PROFILE", "work");
        let refused = stderr_of(list.env(variable, home.path("missing")), 2);
        assert!(refused.contains(variable), "{refused}");
    }
    assert!(!mock.has_seen(&[]));
}

#[test]
fn files_do_not_apply_if_variables_have_credentials() {
    let (mock, home) = (cloud(), home("no line of a config file"));
    let list = || list_at(&home, &mock);
    assert!(stderr_of(list(), 2).contains("line 1 of"));
    stderr_of(with_keys(list()).env("AWS_PROFILE", "missing"), 0);
    stderr_of(list().env("AWS_EC2_METADATA_DISABLED", "false"), 0);
    let incomplete = stderr_of(list().env("AWS_SECRET_ACCESS_KEY", "secret"), 2);
    assert!(incomplete.contains("no credentials"), "{incomplete}");
}

#[test]
fn profile_without_usable_keys_is_refused() {
    let mock = cloud();
    let home = home(
        "[profile work]\nrole_arn = admin\n[profile sso]\nsso_session = a\n\
         [profile vault]\ncredential_process = print secret\n",
    );
    for (profile, expected) in [
        ("work", "needs a role"),
        ("sso", "needs SSO"),
        ("vault", "needs a process"),
        ("half", "has no aws_secret_access_key"),
        ("missing", "does not exist"),
    ] {
        let refused = stderr_of(list_at(&home, &mock).env("AWS_PROFILE", profile), 2);
        assert!(refused.contains(expected), "{refused}");
    }
    assert!(!mock.has_seen(&[]));
}

#[test]
fn ignored_settings_of_a_named_profile_cause_a_warning() {
    let (mock, home) = (cloud(), home("[profile work]\nregion = eu-3\n"));
    let list = || with_keys(list_at(&home, &mock)).env("AWS_PROFILE", "work");
    let warning = stderr_of(list(), 0);
    assert!(warning.contains("profile work is ignored"), "{warning}");
    assert_eq!(stderr_of(list().env("AWS_REGION", "eu-3"), 0), "");
}

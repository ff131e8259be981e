//! What a config file may say, and the line of what it may not.

use proptest::prelude::*;

use super::*;

const WHOLE: &str = r#"
# Which one counts.
current-context = "prod"

[contexts.prod]
endpoints = ["https://a:2379", "https://b:2379"]
cacert = "ca.pem"
user = "root" # a comment
password-command = ["pass", "show", "etcd/prod"]
command-timeout = "10s"
max-recv-bytes = 1000
protected = true

[contexts.prod.endpoint-map]
"10.0.0.1:2379" = "127.0.0.1:12379"

[contexts."a b"]
endpoints = "c:1, d:2"
"#;

fn mistake(text: &str) -> Mistake {
    parse(text).unwrap_err()
}

/// What is wrong with this line of a context.
fn wrong(line: &str) -> String {
    let mistake = mistake(&format!("# one\n[contexts.a]\n{line}\n"));
    assert_eq!(mistake.line, 3, "{mistake:?}");
    format!("{} | {}", mistake.reason, mistake.hint.unwrap_or_default())
}

#[test]
fn a_whole_file() {
    let config = parse(WHOLE).unwrap();
    assert_eq!(config.current, Some(("prod".to_owned(), 3)));
    let [prod, other] = &config.contexts[..] else {
        panic!("{config:?}");
    };
    assert_eq!((prod.name.as_str(), prod.line), ("prod", 5));
    let text = |key| prod.text(key).unwrap();
    assert_eq!(text(table::ENDPOINTS), "https://a:2379,https://b:2379");
    assert_eq!(prod.get(table::USER).unwrap().line, 8);
    assert_eq!(text(table::MAX_RECV_BYTES), "1000");
    assert!(prod.is_protected());
    let command = &prod.get(table::PASSWORD_COMMAND).unwrap().items;
    assert_eq!(command, &["pass", "show", "etcd/prod"]);
    assert_eq!(text(table::ENDPOINT_MAP), "10.0.0.1:2379=127.0.0.1:12379");
    assert_eq!(other.name, "a b");
    assert_eq!(other.text(table::ENDPOINTS).unwrap(), "c:1,d:2");
    assert!(!other.is_protected());
    assert_eq!(parse("").unwrap(), Config::default());
}

#[test]
fn errors_have_a_line_number_and_a_correction() {
    for (line, expected) in [
        ("endpoint = []", "did you mean endpoints?"),
        ("CA_CERT = ''", "did you mean cacert?"),
        ("xyz = 1", "the keys are endpoints, via, discovery-srv"),
        ("endpoints = []", "expected endpoints"),
        ("endpoints = [1]", r#"["a:2379", "b:2379"]"#),
        ("endpoints = ['a:b']", "'b' is not a valid port"),
        ("endpoints = 'u:secret@a:1'", "cannot contain a user name"),
        ("protected = 'true'", "true or false, without quotes"),
        ("dial-timeout = 5", "a quoted string"),
        ("dial-timeout = '5'", "expected a unit after the number"),
        ("dial-timeout = '-5s'", "zero or more"),
        ("max-recv-bytes = '1'", "a number"),
        ("max-recv-bytes = -1", "non-negative"),
        ("output = 'xml'", "expected one of auto, table"),
        ("cacert = ''", "it is empty"),
        ("cacert = '~root/ca.pem'", "only ~/ is supported"),
        ("dns-server = 'x'", "expected an IP address"),
        ("password = 'secret'", "password-file or password-command"),
        ("auth-jwt-token = 'secret'", "auth-jwt-token-file"),
        ("user = 'root:secret'", "passwords cannot be stored"),
        ("password-command = 'pass show x'", "not run through a shell"),
        ("password-command = []", "a program and its arguments"),
        ("password-file = 'x'", "no effect without user"),
        ("cert = 'x'", "no effect without key"),
        ("endpoint-map = 'a=b'", "a table of addresses"),
        ("endpoint-map = { 'a:1' = 1 }", "a table of addresses"),
        ("endpoint-map = { 'a:1' = 'x://y' }", "unknown scheme 'x'"),
        ("user = ", ""),
    ] {
        let wrong = wrong(line);
        assert!(wrong.contains(expected), "{line}: {wrong}");
        assert!(!wrong.contains("secret"), "{line}: {wrong}");
    }
}

#[test]
fn conflicting_settings_are_reported_at_the_second_one() {
    for two in [
        "endpoints = ['a:1']\ndiscovery-srv = 'b'",
        "user = 'a'\nauth-jwt-token-file = 'b'",
        "output = 'json'\nwrite-out = 'json'",
    ] {
        let mistake = mistake(&format!("[contexts.a]\n{two}\n"));
        assert_eq!(mistake.line, 3, "{mistake:?}");
        assert!(mistake.reason.contains("choose one"), "{mistake:?}");
    }
}

#[test]
fn unknown_top_level_settings_are_reported() {
    for (text, line, expected) in [
        ("\ncurrent-contxt = 'a'", 2, "did you mean current-context?"),
        ("current-context = 1", 1, "the name of a context in quotes"),
        ("contexts = 1", 1, "[contexts.NAME]"),
        ("[context.a]", 1, "did you mean contexts?"),
        ("[contexts]\na = 1", 2, "[contexts.NAME]"),
        ("[contexts.'']", 1, "needs a name"),
        ("[contexts.' a']", 1, "not a valid name for a context"),
        ("a\n[", 1, ""),
        ("[contexts.a]\n[contexts.a]", 2, ""),
    ] {
        let mistake = mistake(text);
        assert_eq!(mistake.line, line, "{text}: {mistake:?}");
        let all = format!("{mistake} {}", mistake.hint.clone().unwrap_or_default());
        assert!(all.contains(expected), "{text}: {all}");
    }
}

proptest! {
    #[test]
    fn nothing_makes_it_panic(text: Vec<char>) {
        let _ = parse(&String::from_iter(text));
    }

    #[test]
    fn no_setting_of_a_context_leads_to_a_panic(value: Vec<char>) {
        let value = toml_edit::value(String::from_iter(value));
        for setting in crate::settings::table::settings() {
            let _ = parse(&format!("[contexts.a]\n{} = {value}\n", setting.name));
        }
    }

    #[test]
    fn a_password_is_in_no_message(value in prop::collection::vec(prop::char::range('a', 'z'), 12)) {
        let value = String::from_iter(value);
        for line in [format!("password = '{value}'"), format!("user = 'root:{value}'"), format!("password = '{value}")] {
            let mistake = parse(&format!("[contexts.a]\n{line}\n")).unwrap_err();
            let expected = format!("{mistake:?}");
            prop_assert!(!expected.contains(&value));
        }
    }
}

//! Applies random files one after the other, and compares what the server permits with each file.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use fastrand::Rng;
use serde_json::{Value, json};

use super::{Setup, log_in};
use crate::support::{block_on, repeats, versions};

/// In byte order. They are few, so that permissions often have the same start key.
const KEYS: [&[u8]; 5] = [b"a", b"a/", b"b", b"b\xff", b"\xff"];
/// Keys before, between and after those.
const OTHERS: [&[u8]; 6] = [b"\0", b"a\0", b"a/1", b"a0", b"c", b"\xff\xff"];
const USERS: [&str; 3] = ["alice", "007", "b c"];
const ROLES: [&str; 3] = ["r", "1", "true"];

/// Whether a key belongs to a permission.
type Contains = Box<dyn Fn(&[u8]) -> bool>;

struct Permission {
    role: &'static str,
    access: &'static str,
    contains: Contains,
}

fn random_keys(random: &mut Rng) -> (Value, Contains) {
    let place = random.usize(..KEYS.len());
    let (key, mut fields) = (KEYS[place], json!({}));
    let mut set = |name: &str, key: &[u8]| match str::from_utf8(key) {
        Ok(text) => fields[name] = json!(text),
        Err(_) => fields[format!("{name}_base64")] = json!(STANDARD.encode(key)),
    };
    let contains: Contains = match (random.u8(..16), random.choice(&KEYS[place + 1..])) {
        (0, _) => return (json!({"all": true}), Box::new(|_| true)),
        (1..=2, _) => {
            set("from", key);
            Box::new(move |it| it >= key)
        }
        (3..=6, Some(&end)) => {
            set("from", key);
            set("to", end);
            Box::new(move |it| key <= it && it < end)
        }
        (7..=11, _) => {
            set("prefix", key);
            Box::new(move |it| it.starts_with(key))
        }
        _ => {
            set("key", key);
            Box::new(move |it| it == key)
        }
    };
    (fields, contains)
}

fn random_file(random: &mut Rng) -> (Value, Vec<Permission>) {
    let (mut file, mut permissions) = (json!({"roles": {}, "users": {}}), Vec::new());
    let roles = Vec::from_iter(ROLES.into_iter().filter(|_| random.u8(..6) > 0));
    for &role in &roles {
        for access in ["read", "write", "readwrite"] {
            let mut list = Vec::new();
            for _ in 0..random.u8(..4) {
                let (fields, contains) = random_keys(random);
                list.push(fields);
                permissions.push(Permission { role, access, contains });
            }
            file["roles"][role][access] = json!(list);
        }
    }
    for user in USERS {
        let held = Vec::from_iter(roles.iter().filter(|_| random.bool()));
        if random.u8(..5) > 0 {
            file["users"][user] = json!({"roles": held, "password_env": "PASSWORD"});
        }
    }
    (file, permissions)
}

async fn assert_permits(endpoint: &str, user: &str, file: &Value, permissions: &[Permission]) {
    let (client, roles) = (log_in(endpoint, user, "pw").await, &file["users"][user]["roles"]);
    assert_eq!(client.is_some(), roles.is_array(), "{user} in {file}");
    let (Some(mut client), Some(roles)) = (client, roles.as_array()) else {
        return;
    };
    for key in KEYS.into_iter().chain(OTHERS) {
        let read = client.get(key, None).await.map(drop);
        let write = client.put(key, "", None).await.map(drop);
        for (access, result) in [("read", read), ("write", write)] {
            let is_expected = permissions.iter().any(|it| {
                roles.contains(&json!(it.role)) && it.access.contains(access) && (it.contains)(key)
            });
            let key = key.escape_ascii();
            assert_eq!(result.is_ok(), is_expected, "{user} {access} {key}: {file}");
        }
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn server_permits_exactly_what_random_files_say() {
    let number = |name| std::env::var(name).ok().map(|it| it.parse().unwrap());
    for version in versions() {
        let setup = Setup::new(&version, 1, &[]).with_auth();
        let mut random = Rng::with_seed(number("AUTH_SEED").unwrap_or(1) as u64);
        for _ in 0..number("AUTH_FILES").unwrap_or(repeats(4, 100)) {
            let (file, permissions) = random_file(&mut random);
            setup.apply(file.to_string(), "--prune").expect(0);
            let endpoint = &setup.cluster.endpoints[0];
            for user in USERS {
                block_on(assert_permits(endpoint, user, &file, &permissions));
            }
            for same in [file.to_string(), setup.stdout("auth export")] {
                let again = setup.apply(same, "--prune").expect(0);
                assert_eq!(again.stdout_text(), "", "{file}");
            }
        }
    }
}

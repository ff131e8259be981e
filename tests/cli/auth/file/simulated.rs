//! The simulation's in-memory users and roles behave like a real server's users and roles.

#[path = "../../../../crates/etcdtool-auth/src/simulation/store.rs"]
mod store;

use std::collections::BTreeSet;

use etcd_client::{Client, PermissionType, RoleRevokePermissionOptions, UserAddOptions};
use fastrand::Rng;

use self::store::{Permission, READ, Response, Store, WRITE};
use super::{Setup, log_in};
use crate::support::{block_on, repeats, versions};

const USERS: [&str; 3] = ["root", "alice", "bob"];
const ROLES: [&str; 5] = ["root", "a", "a", "a", "b"];
const RANGES: [(&[u8], &[u8]); 4] = [(b"k", b""), (b"k", b"l"), (b"k", b"\0"), (b"a", b"k1")];
const PROBES: [&[u8]; 5] = [b"0", b"a", b"k", b"k1", b"l"];
const TYPES: [(u32, PermissionType); 3] = [
    (READ, PermissionType::Read),
    (WRITE, PermissionType::Write),
    (READ | WRITE, PermissionType::Readwrite),
];
/// The sort of older Go versions is stable up to this length.
const MAX_PERMISSIONS: usize = 6;

type ServerResponse = Result<(), etcd_client::Error>;

/// Sends the same random request to both.
async fn change(
    rng: &mut Rng,
    store: &mut Store,
    client: &mut Client,
) -> (Response, ServerResponse) {
    let (user, role) = (rng.choice(USERS).unwrap(), rng.choice(ROLES).unwrap());
    let ((key, end), (access, kind)) = (rng.choice(RANGES).unwrap(), rng.choice(TYPES).unwrap());
    let password = rng.choice(["pw", "other"]).unwrap();
    let has_room = store.roles.get(role).map_or(0, Vec::len) < MAX_PERMISSIONS;
    match rng.u8(..24) {
        0..=2 => (store.add_role(role), client.role_add(role).await.map(drop)),
        3 => (store.delete_role(role), client.role_delete(role).await.map(drop)),
        4..=5 => (
            store.add_user(user, Some(password)),
            client.user_add(user, password, None).await.map(drop),
        ),
        6 => {
            let options = Some(UserAddOptions::new().with_no_pwd());
            (store.add_user(user, None), client.user_add(user, "", options).await.map(drop))
        }
        7 => (store.delete_user(user), client.user_delete(user).await.map(drop)),
        // A new password of root would end the session of the test.
        8 if user != "root" => (
            store.set_password(user, password),
            client.user_change_password(user, password).await.map(drop),
        ),
        8..=11 => {
            (store.grant_role(user, role), client.user_grant_role(user, role).await.map(drop))
        }
        12..=14 => {
            (store.revoke_role(user, role), client.user_revoke_role(user, role).await.map(drop))
        }
        15..=21 if has_room => {
            let permission = etcd_client::Permission::new(kind, key).with_range_end(end);
            let (key, end) = (key.to_vec(), end.to_vec());
            (
                store.grant(role, Permission { key, end, access }),
                client.role_grant_permission(role, permission).await.map(drop),
            )
        }
        _ => {
            let options = Some(RoleRevokePermissionOptions::new().with_range_end(end));
            (
                store.revoke(role, key, end),
                client.role_revoke_permission(role, key, options).await.map(drop),
            )
        }
    }
}

fn assert_same_response(expected: Response, found: ServerResponse, store: &Store) {
    let is_same = match (expected, &found) {
        (Ok(()), Ok(())) => true,
        (Err(expected), Err(found)) => found.to_string().contains(expected),
        _ => false,
    };
    assert!(is_same, "{found:?} instead of {expected:?}: {store:?}");
}

async fn assert_same_state(store: &Store, root: &mut Client) {
    let (users, roles) = (root.user_list().await.unwrap(), root.role_list().await.unwrap());
    assert!(store.users.keys().eq(users.users()), "{users:?}: {store:?}");
    assert!(store.roles.keys().eq(roles.roles()), "{roles:?}: {store:?}");
    for (name, user) in &store.users {
        let found = root.user_get(name).await.unwrap();
        assert!(user.roles.iter().eq(found.roles()), "{found:?}: {store:?}");
    }
    // The server does not list the stored permissions of root.
    for (name, permissions) in store.roles.iter().filter(|(name, _)| *name != "root") {
        let found = root.role_get(name).await.unwrap().permissions();
        let found = found.iter().map(|found| Permission {
            key: found.key().to_vec(),
            end: found.range_end().to_vec(),
            access: TYPES.iter().find(|(_, kind)| *kind as i32 == found.get_type()).unwrap().0,
        });
        assert_eq!(Vec::from_iter(found), *permissions, "{name}");
    }
}

async fn assert_same_access(store: &Store, name: &str, endpoint: &str) {
    let password = store.users.get(name).and_then(|user| user.password.as_deref());
    for tried in ["pw", "other"] {
        let client = log_in(endpoint, name, tried).await;
        assert_eq!(client.is_some(), password == Some(tried), "{name}: {store:?}");
        let Some(mut client) = client else {
            continue;
        };
        let mut access = 0;
        for (place, key) in PROBES.into_iter().enumerate() {
            let reads = client.get(key, None).await.map_or(0, |_| READ);
            let writes = client.put(key, "", None).await.map_or(0, |_| WRITE);
            access |= (reads | writes) << (2 * place);
        }
        assert_eq!(access, store.access(name, &PROBES), "{name}: {store:?}");
        let expected = store.authorize(name).and_then(|()| store.clone().delete_user("nobody"));
        assert_same_response(expected, client.user_delete("nobody").await.map(drop), store);
    }
}

async fn compare(endpoint: &str, rng: &mut Rng) {
    let mut store = Store::default();
    let mut client = Client::connect([endpoint], None).await.unwrap();
    let (mut refusals, mut has_duplicate) = (BTreeSet::new(), false);
    for step in 0..repeats(250, 2000) {
        if step == 80 {
            client = enable(&mut store, client, endpoint).await;
        }
        let (expected, found) = change(rng, &mut store, &mut client).await;
        assert_same_response(expected, found, &store);
        if let Err(refusal) = expected {
            refusals.insert(refusal);
            continue;
        }
        assert_same_state(&store, &mut client).await;
        has_duplicate |= store.roles.values().any(|permissions| {
            let ranges = permissions.iter().map(|permission| (&permission.key, &permission.end));
            BTreeSet::from_iter(ranges).len() < permissions.len()
        });
        if store.is_enabled && step % 4 == 0 {
            assert_same_access(&store, rng.choice(&USERS[1..]).unwrap(), endpoint).await;
        }
    }
    assert!(has_duplicate && refusals.len() == 7, "{has_duplicate}, {refusals:?}");
}

/// Turns authentication on, and returns a client of root.
async fn enable(store: &mut Store, mut client: Client, endpoint: &str) -> Client {
    // The user and the role may exist or not.
    _ = (store.delete_user("root"), client.user_delete("root").await);
    _ = (store.add_role("root"), client.role_add("root").await);
    store.add_user("root", Some("pw")).unwrap();
    client.user_add("root", "pw", None).await.unwrap();
    store.grant_role("root", "root").unwrap();
    client.user_grant_role("root", "root").await.unwrap();
    store.is_enabled = true;
    client.auth_enable().await.unwrap();
    log_in(endpoint, "root", "pw").await.unwrap()
}

#[test]
fn random_requests_have_the_same_responses_and_effects() {
    let seed = std::env::var("AUTH_SEED").map_or(1, |seed| seed.parse().unwrap());
    for version in versions() {
        let setup = Setup::new(&version, 1, &[]);
        block_on(compare(&setup.cluster.endpoints[0], &mut Rng::with_seed(seed)));
    }
}

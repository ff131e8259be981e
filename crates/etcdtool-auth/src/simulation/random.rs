//! Random clusters and files, and the state that a file describes.

use fastrand::Rng;

use super::store::{self, Permission, READ, Store, WRITE};
use crate::{Access, Definitions, Keys, PasswordSource, ROOT, User, keeping_role};

pub(super) const USERS: [&str; 4] = [ROOT, "alice", "bob", "eve"];
const ROLES: [&str; 3] = ["a", "b", "c"];
/// They overlap, and often have the same start key.
const RANGES: [(&[u8], &[u8]); 7] = [
    (b"k", b""),
    (b"k", b"l"),
    (b"k", b"n"),
    (b"l", b"\0"),
    (b"m", b""),
    (b"m", b"n"),
    (b"\0", b"\0"),
];
/// One key of each part into which the ranges divide the keys.
pub(super) const PROBES: [&[u8]; 7] = [b"a", b"k", b"k1", b"l", b"m", b"m1", b"n"];

pub(super) fn bits(access: Access) -> u32 {
    match access {
        Access::Read => READ,
        Access::Write => WRITE,
        Access::Readwrite => READ | WRITE,
    }
}

pub(super) fn permission(keys: &Keys, access: Access) -> Permission {
    Permission { key: keys.key.clone(), end: keys.end.clone(), access: bits(access) }
}

fn random_grant(rng: &mut Rng) -> (Keys, Access) {
    let (key, end) = rng.choice(RANGES).unwrap();
    let key = key.to_vec();
    let end = end.to_vec();
    let access = rng.choice([Access::Read, Access::Write, Access::Readwrite, Access::Readwrite]);
    (Keys { key, end }, access.unwrap())
}

/// A cluster that was set up by hand, so that it has duplicates of permissions.
pub(super) fn random_store(rng: &mut Rng) -> Store {
    let mut store = Store::default();
    for role in ROLES.into_iter().chain([ROOT]) {
        if rng.u8(..4) > 0 {
            store.add_role(role).unwrap();
            for _ in 0..rng.u8(..7) {
                let (keys, access) = random_grant(rng);
                store.grant(role, permission(&keys, access)).unwrap();
            }
        }
    }
    for user in USERS {
        if rng.u8(..4) > 0 {
            store.add_user(user, (rng.u8(..4) > 0).then_some("first")).unwrap();
            for role in random_roles(rng, user, |role| store.roles.contains_key(role)) {
                store.grant_role(user, &role).unwrap();
            }
        }
    }
    // Several interruptions in a row can leave a temporary role with other users than its role.
    for role in ROLES {
        if store.roles.contains_key(role) && rng.u8(..6) == 0 {
            let (temporary, (keys, access)) = (keeping_role(role), random_grant(rng));
            store.add_role(&temporary).unwrap();
            store.grant(&temporary, permission(&keys, access)).unwrap();
            for user in store.users.values_mut().filter(|_| rng.bool()) {
                user.roles.insert(temporary.clone());
            }
        }
    }
    store.is_enabled = store.is_admin(ROOT) && rng.u8(..4) > 0;
    store
}

fn random_roles(rng: &mut Rng, user: &str, exists: impl Fn(&str) -> bool) -> Vec<String> {
    let is_admin = rng.u8(..6) < if user == ROOT { 5 } else { 1 };
    let roles = ROLES.into_iter().filter(|role| exists(role) && rng.bool());
    roles.chain(is_admin.then_some(ROOT)).map(str::to_owned).collect()
}

/// A file that often keeps the keys of the cluster's permissions. The name of a variable stands for
/// its password.
pub(super) fn random_file(rng: &mut Rng, store: &Store) -> Definitions {
    let mut file = Definitions::default();
    if rng.u8(..4) == 0 {
        file.roles.entry(ROOT.to_owned()).or_default();
    }
    for role in ROLES {
        if rng.u8(..4) == 0 {
            continue;
        }
        let permissions = file.roles.entry(role.to_owned()).or_default();
        for old in store.roles.get(role).into_iter().flatten() {
            let key = old.key.clone();
            let end = old.end.clone();
            if rng.u8(..4) > 0 {
                permissions.insert(Keys { key, end }, random_grant(rng).1);
            }
        }
        permissions.extend((0..rng.u8(..3)).map(|_| random_grant(rng)));
    }
    for name in USERS {
        if rng.u8(..3) == 0 {
            continue;
        }
        let text = format!("password {}", rng.u16(..));
        let password = match rng.u8(..6) {
            0 => Some(PasswordSource::NoPassword),
            1 => Some(PasswordSource::Variable(text)),
            2 | 3 if store.users.contains_key(name) => None,
            _ => Some(PasswordSource::Hash(text.into())),
        };
        let roles = random_roles(rng, name, |role| file.roles.contains_key(role));
        let roles = roles.into_iter().collect();
        file.users.insert(name.to_owned(), User { roles, password, line: 0 });
    }
    file
}

/// The roles and their users after the file is applied, as the manual describes them. Passwords are
/// not changed.
pub(super) fn described_state(before: &Store, file: &Definitions, prunes: bool) -> Store {
    let mut after = before.clone();
    for role in before.roles.keys() {
        if prunes && role != ROOT {
            after.delete_role(role).unwrap();
        }
    }
    // An interrupted run may have pruned a role, but not yet its temporary role.
    for role in ROLES {
        if !before.roles.contains_key(role) {
            after.roles.remove(&keeping_role(role));
        }
    }
    if prunes {
        after.users = before.users.clone();
        after.users.retain(|name, _| name == ROOT);
    }
    for (role, permissions) in &file.roles {
        let permissions = permissions.iter().map(|(keys, access)| permission(keys, *access));
        after.roles.insert(role.clone(), permissions.collect());
        // The file replaces the permission that an interrupted run has left there.
        after.roles.remove(&keeping_role(role));
    }
    for (name, user) in &file.users {
        let stays_root = name == ROOT && before.is_admin(ROOT);
        let roles = user.roles.iter().cloned().chain(stays_root.then(|| ROOT.to_owned())).collect();
        let password = None;
        after.users.insert(name.clone(), store::User { roles, password });
    }
    for user in after.users.values_mut() {
        user.roles.retain(|role| role == ROOT || after.roles.contains_key(role));
    }
    after
}

//! Applies random files to random clusters in memory, with interruptions after any request.
//!
//! Always true: no user loses access that the file keeps, and a second run completes an interrupted
//! one. A scenario can also continue with another file instead.

mod random;
mod store;

use std::collections::{BTreeMap, BTreeSet};

use etcdtool_client::base::simulation::for_each_seed;
use fastrand::Rng;
use secrecy::ExposeSecret;

use self::random::{PROBES, USERS, bits, described_state, permission, random_file, random_store};
use self::store::Store;
use crate::change::{Password, Request};
use crate::passwords::{PasswordStep, password_step};
use crate::plan::{AuthPlan, Caller, Options, Warning, plan};
use crate::{
    Access, Definitions, PasswordSource, Permissions, ROOT, TEMPORARY, User, effective_permissions,
    keeping_role, pending_role,
};

const RANDOM_PASSWORD: &str = "random";

/// The number of times that each outcome has occurred.
type Outcomes = BTreeMap<&'static str, u32>;

#[test]
fn users_keep_their_access_and_a_second_run_completes() {
    let mut outcomes = Outcomes::new();
    for_each_seed(2000, |rng| {
        let mut cluster = Cluster { store: random_store(rng), unfinished: BTreeSet::new() };
        for _ in 0..3 {
            let mut job = Job::random(rng, &cluster);
            loop {
                let outcome = job.run(&mut cluster, rng, &mut outcomes);
                *outcomes.entry(outcome).or_default() += 1;
                if outcome != "interrupted" || rng.bool() {
                    break;
                }
            }
        }
    });
    for outcome in [
        "completed",
        "completed after an interruption",
        "refused",
        "mixed permissions",
        "resumed with a random password",
        "resumed with a permission in a temporary role",
    ] {
        assert!(outcomes.get(outcome) > Some(&20), "{outcome}: {outcomes:?}");
    }
}

struct Cluster {
    store: Store,
    /// The users that were added with a random password, until their pending role is deleted.
    unfinished: BTreeSet<String>,
}

impl Cluster {
    fn access(&self) -> [u32; USERS.len()] {
        access_in(&self.store)
    }

    fn permissions(&self, role: &str) -> Permissions {
        let stored = self.store.roles[role].iter().map(|stored| {
            let access = Access::ALL.into_iter().find(|access| bits(*access) == stored.access);
            let number = i32::from(access.unwrap().permission_type());
            (number, stored.key.clone(), stored.end.clone())
        });
        effective_permissions(role, stored)
    }

    fn definitions(&self) -> Definitions {
        let roles = self.store.roles.keys();
        let users = self.store.users.iter().map(|(name, user)| {
            let roles = user.roles.clone();
            (name.clone(), User { roles, ..User::default() })
        });
        Definitions {
            roles: roles.map(|role| (role.clone(), self.permissions(role))).collect(),
            users: users.collect(),
        }
    }

    fn send(&mut self, request: &Request) -> store::Response {
        let store = &mut self.store;
        match request {
            Request::AddRole(role) => store.add_role(role),
            Request::EnsureRole(role) => store.add_role(role).or(Ok(())),
            Request::DeleteRole(role) => {
                self.unfinished.retain(|user| pending_role(user) != *role);
                store.delete_role(role)
            }
            Request::Grant(role, keys, access) => store.grant(role, permission(keys, *access)),
            Request::Revoke(role, keys) => store.revoke(role, &keys.key, &keys.end),
            Request::AddUser(user, password) => {
                store.add_user(user, password.as_ref().map(ExposeSecret::expose_secret))
            }
            Request::AddUserWithRandomPassword(user) => {
                self.unfinished.insert(user.clone());
                store.add_user(user, Some(RANDOM_PASSWORD))
            }
            Request::DeleteUser(user) => {
                self.unfinished.remove(user);
                store.delete_user(user)
            }
            Request::SetPassword(user, Password::Plain(text) | Password::Hash(text)) => {
                store.set_password(user, text.expose_secret())
            }
            Request::GrantRole { user, role } => store.grant_role(user, role),
            Request::RevokeRole { user, role } => store.revoke_role(user, role),
        }
    }

    /// A later run replaces the password of exactly the users that have a pending role.
    fn check_pending_roles(&self) {
        for (name, user) in &self.store.users {
            let is_pending = self.store.roles.contains_key(&pending_role(name));
            let is_random = user.password.as_deref() == Some(RANDOM_PASSWORD);
            assert!(is_pending || !is_random, "{name} keeps a random password");
            assert!(
                !is_pending || self.unfinished.contains(name),
                "{name} is finished, but has a pending role"
            );
        }
    }
}

fn access_in(store: &Store) -> [u32; USERS.len()] {
    USERS.map(|user| store.access(user, &PROBES))
}

fn password_of(source: &PasswordSource) -> Option<Password> {
    match source {
        PasswordSource::Variable(text) => Some(Password::Plain(text.as_str().into())),
        PasswordSource::Hash(text) => Some(Password::Hash(text.clone())),
        _ => None,
    }
}

/// One command line, which runs again after an interruption.
struct Job {
    file: Definitions,
    prunes: bool,
    updates: bool,
    /// The user of the command, and how the command logs in as that user.
    user: &'static str,
    caller: Caller,
    before: [u32; USERS.len()],
    described: Store,
    after: [u32; USERS.len()],
    has_warned: bool,
    was_interrupted: bool,
}

impl Job {
    fn random(rng: &mut Rng, cluster: &Cluster) -> Self {
        let store = &cluster.store;
        let file = random_file(rng, store);
        let prunes = rng.bool();
        let updates = rng.u8(..4) == 0;
        let allowed = USERS.into_iter().filter(|user| store.authorize(user).is_ok());
        let user = rng.choice(Vec::from_iter(allowed)).unwrap();
        let caller = match rng.u8(..4) {
            0 => Caller::Token,
            1 | 2 if !store.is_enabled => Caller::Anonymous,
            _ => Caller::User(user.to_owned()),
        };
        let mut described = described_state(store, &file, prunes);
        for (name, user) in &mut described.users {
            let source = file.users.get(name).and_then(|user| user.password.as_ref());
            let wanted = source.and_then(password_of).map(
                |(Password::Plain(text) | Password::Hash(text))| text.expose_secret().to_owned(),
            );
            let is_replaced = updates || cluster.unfinished.contains(name);
            user.password = match store.users.get(name).map(|old| old.password.clone()) {
                None => wanted,
                Some(Some(old)) if is_replaced => wanted.or(Some(old)),
                Some(old) => old,
            };
        }
        Self {
            before: cluster.access(),
            after: access_in(&described),
            file,
            prunes,
            updates,
            user,
            caller,
            described,
            has_warned: false,
            was_interrupted: false,
        }
    }

    fn plan(&self, cluster: &Cluster, updates: bool) -> Option<AuthPlan> {
        let current = cluster.definitions();
        let passwords = self.file.users.iter().filter_map(|(name, user)| {
            match password_step(name, user, &current, updates) {
                PasswordStep::Set(source) | PasswordStep::Update(source) => {
                    Some((name.clone(), password_of(source)?))
                }
                PasswordStep::Keep | PasswordStep::StaysRandom => None,
                PasswordStep::Missing => panic!("{name} was deleted"),
            }
        });
        let options = Options {
            prunes: self.prunes,
            caller: self.caller.clone(),
            passwords: passwords.collect(),
        };
        plan(&current, &self.file, options).ok()
    }

    /// Runs the command once, and returns the outcome.
    fn run(
        &mut self,
        cluster: &mut Cluster,
        rng: &mut Rng,
        outcomes: &mut Outcomes,
    ) -> &'static str {
        let may_demote = USERS.into_iter().any(|user| {
            let may_be_caller =
                self.caller == Caller::Token || self.caller == Caller::User(user.to_owned());
            may_be_caller && cluster.store.is_admin(user) && !self.described.is_admin(user)
        });
        let plan = self.plan(cluster, self.updates);
        assert_eq!(plan.is_none(), may_demote, "the refusal is wrong");
        let Some(plan) = plan else {
            return "refused";
        };
        self.has_warned |= plan.warnings.contains(&Warning::MixedPermissions);
        let is_kept = cluster
            .store
            .roles
            .iter()
            .any(|(role, permissions)| role.starts_with(TEMPORARY) && !permissions.is_empty());
        for (outcome, has_occurred) in [
            ("mixed permissions", self.has_warned),
            ("resumed with a random password", !cluster.unfinished.is_empty()),
            ("resumed with a permission in a temporary role", is_kept),
        ] {
            *outcomes.entry(outcome).or_default() += u32::from(has_occurred);
        }
        if self.make(&plan, cluster, rng).is_none() {
            self.was_interrupted = true;
            return "interrupted";
        }
        self.check_result(cluster);
        if self.was_interrupted { "completed after an interruption" } else { "completed" }
    }

    /// Sends the requests as the command does. Returns none if it is interrupted.
    fn make(&self, plan: &AuthPlan, cluster: &mut Cluster, rng: &mut Rng) -> Option<()> {
        for change in &plan.changes {
            self.send_all(change.requests(), cluster, rng)?;
            if let Some(reduction) = change.reduction()
                && !reduction.is_complete(&cluster.permissions(reduction.role))
            {
                let holders = cluster
                    .store
                    .users
                    .iter()
                    .filter(|(_, user)| user.roles.contains(reduction.role))
                    .map(|(name, _)| name.clone())
                    .collect();
                self.send_all(reduction.regrant(holders, None), cluster, rng)?;
            }
        }
        Some(())
    }

    fn send_all(&self, requests: Vec<Request>, cluster: &mut Cluster, rng: &mut Rng) -> Option<()> {
        for request in requests {
            let response = cluster.store.authorize(self.user).and_then(|()| cluster.send(&request));
            assert_eq!(response, Ok(()), "etcd refuses {request:?}");
            if let Request::Grant(role, ..) = &request
                && rng.u8(..8) == 0
            {
                // Go's sort can exchange permissions with the same start key.
                let permissions = cluster.store.roles.get_mut(role).unwrap();
                rng.shuffle(permissions);
                permissions.sort_by(|a, b| a.key.cmp(&b.key));
            }
            self.check_access(cluster, &request);
            cluster.check_pending_roles();
            // The states with a temporary role are rare and the most dangerous.
            let has_temporary = cluster.store.roles.keys().any(|role| role.starts_with(TEMPORARY));
            if rng.u8(..if has_temporary { 5 } else { 30 }) == 0 {
                return None;
            }
        }
        Some(())
    }

    fn check_access(&self, cluster: &Cluster, request: &Request) {
        for (place, now) in cluster.access().into_iter().enumerate() {
            let user = USERS[place];
            let before = self.before[place];
            let after = self.after[place];
            assert_eq!(before & after & !now, 0, "{user} loses access by {request:?}");
            assert!(
                self.has_warned || now & !(before | after) == 0,
                "{user} gains access by {request:?}, without a warning"
            );
        }
    }

    fn check_result(&self, cluster: &Cluster) {
        let store = &cluster.store;
        let described = &self.described;
        assert_eq!(cluster.access(), self.after, "the access differs from the file");
        assert!(store.users.keys().eq(described.users.keys()), "the users differ");
        for (name, user) in &store.users {
            assert_eq!(user.roles, described.users[name].roles, "roles of {name}");
            assert_eq!(user.password, described.users[name].password, "password of {name}");
        }
        for (role, permissions) in &self.file.roles {
            assert_eq!(cluster.permissions(role), *permissions, "permissions of {role}");
            assert!(!store.roles.contains_key(&keeping_role(role)), "{role} is unfinished");
        }
        let is_listed = |role: &&String| *role != ROOT && !role.starts_with(&pending_role(""));
        let roles =
            |store: &Store| store.roles.keys().filter(is_listed).cloned().collect::<Vec<_>>();
        assert_eq!(roles(store), roles(described), "the roles differ");
        let mut pending =
            store.roles.keys().filter_map(|role| role.strip_prefix(&pending_role("")));
        assert!(pending.all(|user| cluster.unfinished.contains(user)), "a pending role is left");
        let further = self.plan(cluster, false).unwrap().changes;
        assert!(further.is_empty(), "a further run makes {further:?}");
    }
}

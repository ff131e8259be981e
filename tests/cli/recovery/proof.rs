//! After random requests, a replay has the hash that the server had at that revision. `REPLAY_SEED`
//! selects other requests.

use std::time::Duration;

use etcd_client::{
    AlarmAction, AlarmType, Client, CompactionOptions, Compare, CompareOp, ConnectOptions,
    DeleteOptions, MemberAddOptions, Permission, PutOptions, Txn, TxnOp,
};
use fastrand::Rng;

use super::Logged;
use crate::conventions::schema::check;
use crate::support::{Version, block_on, every_version, free_url, in_parallel, newest, repeats};

const ROOT: &str = "--user root:secret";

#[derive(Clone, Copy, Debug)]
struct Checkpoint {
    revision: i64,
    hash: u32,
}

struct Workload {
    random: Rng,
    /// The first one may do everything.
    clients: Vec<Client>,
    leases: Vec<i64>,
    refused: usize,
    failed: usize,
}

impl Workload {
    fn root(&self) -> Client {
        self.clients[0].clone()
    }

    fn key(&mut self) -> Vec<u8> {
        let prefix = self.random.choice(["a/", "b/"]).unwrap();
        [prefix.as_bytes(), &[self.random.u8(0xfa..)]].concat()
    }

    async fn run(&mut self, steps: usize) {
        for _ in 0..steps {
            self.refused += usize::from(self.step().await.is_err());
        }
    }

    async fn step(&mut self) -> Result<(), etcd_client::Error> {
        let mut client = self.random.choice(&self.clients).unwrap().clone();
        let (key, other, value) = (self.key(), self.key(), self.random.u64(..).to_string());
        // It may have ended.
        let lease = *self.random.choice(&self.leases).unwrap();
        match self.random.u8(0..20) {
            0..5 => drop(client.put(key, value, None).await?),
            5..7 => drop(client.put(key, value, Some(PutOptions::new().with_lease(lease))).await?),
            7 => drop(client.put(key, "", Some(PutOptions::new().with_ignore_value())).await?),
            8..10 => drop(client.delete(key, None).await?),
            10 => drop(client.delete(&key[..2], Some(DeleteOptions::new().with_prefix())).await?),
            11 => self.leases.push(client.lease_grant(self.random.i64(1..4), None).await?.id()),
            12 => client.lease_revoke(lease).await.map(|_| ())?,
            _ => {
                // A replay with other revisions would take the other branch.
                let current = self.root().get(&*key, None).await?;
                let revision = current.kvs().first().map_or(0, |kv| kv.mod_revision());
                let expected = revision + self.random.i64(0..2);
                let otherwise = self.random.bool().then(|| TxnOp::delete(other, None));
                let txn = Txn::new()
                    .when([Compare::mod_revision(&*key, CompareOp::Equal, expected)])
                    .and_then([TxnOp::put(key, value, None)])
                    .or_else(Vec::from_iter(otherwise));
                self.failed += usize::from(!client.txn(txn).await?.succeeded());
            }
        }
        Ok(())
    }

    async fn run_with_alarm(&mut self, steps: usize) {
        let mut root = self.root();
        root.alarm(AlarmAction::Activate, AlarmType::Nospace, None).await.unwrap();
        self.run(steps).await;
        root.alarm(AlarmAction::Deactivate, AlarmType::Nospace, None).await.unwrap();
    }

    async fn put(&self, key: &str, lease: i64) -> i64 {
        let options = PutOptions::new().with_lease(lease);
        let put = self.root().put(key, "", Some(options)).await.unwrap();
        put.header().unwrap().revision()
    }

    async fn checkpoint(&self) -> Checkpoint {
        let revision = self.put("checkpoint", 0).await;
        let hash = self.root().hash_kv(revision).await.unwrap().hash();
        Checkpoint { revision, hash }
    }

    async fn change_members(&self) {
        let (mut root, learner) = (self.root(), MemberAddOptions::new().with_is_learner());
        let added = root.member_add([free_url()], Some(learner)).await.unwrap();
        root.member_remove(added.member().unwrap().id()).await.unwrap();
    }

    /// Adds a user who may write `a/`. The anonymous client stays.
    async fn enable_auth(&mut self, endpoint: &str) {
        let mut root = self.root();
        for name in ["root", "alice"] {
            root.user_add(name, "secret", None).await.unwrap();
            root.role_add(name).await.unwrap();
            root.user_grant_role(name, name).await.unwrap();
        }
        let permission = Permission::read_write("a/").with_prefix();
        root.role_grant_permission("alice", permission).await.unwrap();
        root.auth_enable().await.unwrap();
        for name in ["alice", "root"] {
            let options = ConnectOptions::new().with_user(name, "secret");
            self.clients.insert(0, Client::connect([endpoint], Some(options)).await.unwrap());
        }
    }

    async fn wait_for_expiry(&self) {
        let lease = self.root().lease_grant(1, None).await.unwrap().id();
        self.put("expiring", lease).await;
        while self.root().get("expiring", None).await.unwrap().count() > 0 {
            tokio::time::sleep(Duration::from_millis(20)).await;
        }
    }
}

/// Returns a checkpoint before the last compaction, and one at the end.
async fn write(logged: &Logged, seed: u64) -> [Checkpoint; 2] {
    let (endpoint, steps) = (&logged.server.endpoints[0], repeats(50, 500));
    let mut work = Workload {
        random: Rng::with_seed(seed),
        clients: vec![Client::connect([endpoint], None).await.unwrap()],
        leases: vec![1],
        refused: 0,
        failed: 0,
    };
    work.run(steps).await;
    work.put("backup", 0).await;
    logged.run("snapshot save first.db");
    work.run(steps).await;
    work.change_members().await;
    work.run_with_alarm(steps / 2).await;
    work.enable_auth(endpoint).await;
    work.run(steps).await;
    let early = work.checkpoint().await;
    logged.run(&format!("snapshot save second.db {ROOT}"));
    work.run(steps).await;
    let physical = CompactionOptions::new().with_physical();
    let revision = work.put("compacted", 0).await;
    work.root().compact(revision, Some(physical)).await.unwrap();
    work.run_with_alarm(steps / 2).await;
    work.run(steps).await;
    work.wait_for_expiry().await;
    for lease in &work.leases {
        // Otherwise it would expire after the checkpoint.
        let _ = work.root().lease_revoke(*lease).await;
    }
    let lease = work.root().lease_grant(3600, None).await.unwrap().id();
    work.put("leased", lease).await;
    let last = work.checkpoint().await;
    assert!(work.refused > 10 && work.failed > 5);
    logged.run(&format!("snapshot save last.db {ROOT}"));
    [early, last]
}

fn prove(version: &Version) {
    let seed = std::env::var("REPLAY_SEED").map_or(1, |seed| seed.parse().unwrap());
    let logged = Logged::start(version);
    let [early, last] = block_on(write(&logged, seed));
    let replay = |line: &str, expected: Checkpoint| {
        let replayed = logged.replay(&format!("{line} --wal m1 -o json")).expect(0).json();
        check("snapshot-replay", &replayed);
        let file = replayed["file"].as_str().unwrap();
        let hash = logged.run(&format!("hashkv {file} -o json")).json();
        assert_eq!(replayed["revision"], expected.revision, "{version}: {line}");
        assert_eq!(hash["hash"], expected.hash, "{version}: {line}");
        replayed
    };
    let status = |file: &str| {
        let status = logged.run(&format!("snapshot status {file} -o json")).json();
        let fields = ["checksum", "keys", "leases", "users", "auth_enabled", "alarms", "members"];
        fields.map(|field| status.get(field).unwrap_or_else(|| panic!("{field}: {status}")).clone())
    };

    // The search for a revision starts etcd several times, and is the same for all versions.
    let until = if *version == newest() {
        format!("--until-rev {}", early.revision)
    } else {
        format!("--until-index {}", logged.changes("checkpoint")[0]["index"])
    };
    let replayed = replay(&format!("first.db early.db {until}"), early);
    assert_eq!(replayed["verified"], true, "{version}: {replayed}");
    // A result can be continued, and so can a backup with authentication.
    for line in ["early.db new.db", "second.db new.db"] {
        assert_eq!(replay(line, last)["verified"], true);
        assert_eq!(status("new.db"), status("last.db"), "{version}: {line}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn replay_has_the_hash_of_the_original() {
    in_parallel(&every_version(), prove);
}

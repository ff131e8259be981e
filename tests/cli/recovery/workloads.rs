//! After random requests, the keys that a log decides equal the keys that a watch reports.
//! `LOG_STEPS` and `LOG_SEED` select other requests.

use std::collections::{BTreeMap, BTreeSet};

use etcd_client::{
    Client, Compare, CompareOp, DeleteOptions, EventType, KeyValue, PutOptions, Txn, TxnOp,
    WatchOptions,
};
use fastrand::Rng;

use super::Logged;
use crate::support::{Version, block_on, in_parallel, versions};

/// Each workload has the keys with its name as their prefix.
const WORKLOADS: [&str; 7] = ["swap", "upsert", "value", "version", "fence", "lease", "mixed"];
/// The average number of requests for each key.
const REQUESTS_PER_KEY: usize = 8;

type Keys = BTreeMap<String, String>;

struct Clients {
    client: Client,
    random: Rng,
    keys: usize,
    /// All states of each key that a client has read. Earlier ones lead to conflicts.
    reads: BTreeMap<String, Vec<Option<KeyValue>>>,
    leases: Vec<i64>,
    /// Whether a leader renews its key all the time, as in Kubernetes.
    has_leader: bool,
}

impl Clients {
    /// The current state of a key, or sometimes an earlier one.
    async fn read(&mut self, key: &str, is_outdated: bool) -> Option<KeyValue> {
        let current = self.client.get(key, None).await.unwrap().take_kvs().pop();
        let reads = self.reads.entry(key.to_owned()).or_default();
        reads.push(current);
        let first = if is_outdated { 0 } else { reads.len() - 1 };
        reads[self.random.usize(first..reads.len())].clone()
    }

    fn mixed(&mut self, value: &str, depth: usize) -> Txn {
        let key = |random: &mut Rng| format!("mixed/{}", random.usize(..self.keys));
        let random = &mut self.random;
        let relations =
            [CompareOp::Equal, CompareOp::NotEqual, CompareOp::Less, CompareOp::Greater];
        let (relation, compared) = (random.choice(relations).unwrap(), key(random));
        let lease = *random.choice(&self.leases).unwrap();
        let condition = match random.u8(..6) {
            0 => Compare::version(compared, relation, random.i64(0..3)),
            1 => Compare::create_revision(compared, relation, random.i64(0..200)),
            2 => Compare::mod_revision(compared, CompareOp::Less, random.i64(0..400)),
            3 => Compare::value(compared, relation, value),
            4 => Compare::lease(compared, relation, lease),
            _ => Compare::version(compared, relation, random.i64(0..3)).with_prefix(),
        };
        let written = [key(random), key(random)];
        let [then, otherwise] = written.map(|key| {
            let put = |value, options| TxnOp::put(&*key, value, Some(options));
            match self.random.u8(..12) {
                0 => TxnOp::delete(&*key, None),
                1 => TxnOp::delete(&*key, Some(DeleteOptions::new().with_prefix())),
                2 => put("", PutOptions::new().with_ignore_value()),
                3 => put(value, PutOptions::new().with_ignore_lease()),
                4 => put(value, PutOptions::new().with_lease(lease)),
                5 | 6 if depth < 2 => TxnOp::txn(self.mixed(value, depth + 1)),
                _ => put(value, PutOptions::new()),
            }
        });
        Txn::new().when([condition]).and_then([then]).or_else([otherwise])
    }

    /// Replaces the holder of the lock, and ends an earlier lease.
    async fn change_leases(&mut self) {
        let lease = self.client.lease_grant(3600, None).await.unwrap().id();
        let options = PutOptions::new().with_lease(lease);
        self.client.put("lock", lease.to_string(), Some(options)).await.unwrap();
        self.leases.push(lease);
        if self.leases.len() > 4 {
            self.leases.remove(0);
            let _ = self.client.lease_revoke(self.leases[0]).await;
        }
    }

    async fn request(&mut self, workload: &str, key: &str) {
        let value = self.random.u64(..).to_string();
        let is_outdated = workload != "leader" && self.random.u8(..4) == 0;
        let read = self.read(key, is_outdated).await;
        let number = |of: fn(&KeyValue) -> i64| read.as_ref().map_or(0, of);
        let mut write = TxnOp::put(key, &*value, None);
        let condition = match (workload, &read) {
            ("swap" | "leader", _) => {
                if workload == "swap" && read.is_some() && self.random.u8(..6) == 0 {
                    write = TxnOp::delete(key, None);
                }
                Compare::mod_revision(key, CompareOp::Equal, number(KeyValue::mod_revision))
            }
            ("value", Some(read)) => Compare::value(key, CompareOp::Equal, read.value()),
            ("version", _) => Compare::version(key, CompareOp::Equal, number(KeyValue::version)),
            ("fence", _) => match self.read("lock", is_outdated).await {
                Some(lock) => Compare::value("lock", CompareOp::Equal, lock.value()),
                None => return,
            },
            _ => Compare::create_revision(key, CompareOp::Equal, 0),
        };
        let txn = match workload {
            "lease" => {
                let options =
                    PutOptions::new().with_lease(*self.random.choice(&self.leases).unwrap());
                Txn::new().and_then([TxnOp::put(key, value, Some(options))])
            }
            "mixed" => self.mixed(&value, 0),
            "upsert" => {
                let update = TxnOp::put(key, format!("{value} updated"), None);
                Txn::new().when([condition]).and_then([write]).or_else([update])
            }
            _ => Txn::new().when([condition]).and_then([write]),
        };
        // etcd refuses some of them.
        let _ = self.client.txn(txn).await;
    }

    /// Sends requests, and then writes the key `mark`. Returns its revision.
    async fn run(&mut self, steps: usize, mark: &str) -> i64 {
        for step in 0..steps {
            if step % (self.keys * 8) == 0 {
                self.change_leases().await;
            }
            if self.has_leader && step % 4 == 0 {
                self.request("leader", "leader").await;
            }
            let workload = self.random.choice(WORKLOADS).unwrap();
            let key = format!("{workload}/{}", self.random.usize(..self.keys));
            self.request(workload, &key).await;
        }
        let put = self.client.put("mark", mark, None).await.unwrap();
        put.header().unwrap().revision()
    }
}

/// A change of a key: its revision, the key, and the value unless it is a deletion.
type Event = (i64, String, Option<String>);

/// Returns the revisions of the marks `gap`, `cut`, `backup`, `early` and `last`, and all events.
async fn write(logged: &Logged, has_leader: bool) -> ([i64; 5], Vec<Event>) {
    let number = |name, default| std::env::var(name).map_or(default, |it| it.parse().unwrap());
    let steps: usize = number("LOG_STEPS", 400);
    let mut clients = Clients {
        client: Client::connect(&logged.server.endpoints, None).await.unwrap(),
        random: Rng::with_seed(number("LOG_SEED", 1) as u64),
        keys: steps.div_ceil(WORKLOADS.len() * REQUESTS_PER_KEY),
        reads: BTreeMap::new(),
        leases: Vec::new(),
        has_leader,
    };
    let mut marks = [0; 5];
    let parts = [("gap", 2), ("cut", 1), ("backup", 1), ("early", 3), ("last", 3)];
    for (revision, (mark, tenths)) in marks.iter_mut().zip(parts) {
        *revision = clients.run(steps * tenths / 10, mark).await;
        logged.run(&format!("snapshot save {mark}.db"));
    }
    let options = WatchOptions::new().with_all_keys().with_start_revision(1);
    let mut watch = clients.client.watch("", Some(options)).await.unwrap();
    let mut events: Vec<Event> = Vec::new();
    while events.last().is_none_or(|event| event.0 < marks[4]) {
        for event in watch.message().await.unwrap().unwrap().events() {
            let kv = event.kv().unwrap();
            let value =
                (event.event_type() == EventType::Put).then(|| kv.value_str().unwrap().to_owned());
            events.push((kv.mod_revision(), kv.key_str().unwrap().to_owned(), value));
        }
    }
    (marks, events)
}

/// The keys that `undelete` restores to an empty cluster, and the values of the candidates of the
/// undecided ones.
fn restored(logged: &Logged, flags: &str) -> (Keys, BTreeMap<String, Vec<serde_json::Value>>) {
    logged.run("del '' --prefix --all --yes");
    let line = format!("undelete '' --prefix {flags} --force --ended-leases permanent -o json");
    let output = logged.run(&line).json();
    crate::conventions::schema::check("undelete", &output);
    let text = |value: &serde_json::Value| value.as_str().unwrap().to_owned();
    let keys = logged.run("get '' --prefix -o json").json();
    let keys = keys["kvs"].as_array().unwrap().iter();
    let undecided = output["undecided"].as_array().unwrap().iter();
    let undecided =
        undecided.map(|it| (text(&it["key"]), it["candidates"].as_array().unwrap().clone()));
    (keys.map(|kv| (text(&kv["key"]), text(&kv["value"]))).collect(), undecided.collect())
}

/// Each decided outcome of `history` agrees with the watch, from the revision `exact` on.
fn check_history(logged: &Logged, flags: &str, events: &[Event], exact: i64) {
    let history = logged.run(&format!("history '' --prefix {flags} -o json")).json();
    let written =
        BTreeSet::from_iter(events.iter().filter_map(|it| Some((&*it.1, it.2.as_deref()?))));
    let mut revisions = BTreeSet::new();
    for change in history["changes"].as_array().unwrap() {
        let (key, value) = (change["key"].as_str().unwrap(), change["value"].as_str());
        if let Some(value) = value.filter(|_| change["outcome"] == "applied") {
            assert!(written.contains(&(key, value)), "{flags}: {change}");
        }
        if let Some(revision) = change["revision"].as_i64() {
            let is_same = |it: &Event| it.0 == revision && it.1.starts_with(key);
            assert!(events.iter().any(is_same), "{flags}: {change}");
            revisions.insert(revision);
        }
    }
    let missing = events.iter().find(|it| it.0 > exact && !revisions.contains(&it.0));
    assert_eq!(missing, None, "{flags}");
}

fn compare((version, has_leader): &(Version, bool)) {
    let logged = Logged::start(version);
    let ([_, cut, backup, early, last], events) = block_on(write(&logged, *has_leader));
    let indexes =
        Vec::from_iter(logged.changes("mark").iter().map(|it| it["index"].as_u64().unwrap()));
    logged.copy_log("whole", 0);
    logged.copy_log("cut", indexes[1]);
    // The flags, and the revision from which each key is decided.
    let sources = [
        ("--from whole --wal", Some(0)),
        ("--from cut --wal --base backup.db", Some(backup)),
        ("--from cut --wal --base gap.db", None),
        ("--from cut --wal", None),
        ("--from cut/member/wal --wal", None),
    ];
    for (flags, exact) in sources {
        check_history(&logged, flags, &events, exact.unwrap_or(last));
        let (revision, index) = if *has_leader { (early, indexes[3]) } else { (last, indexes[4]) };
        let (keys, undecided) = restored(&logged, &format!("{flags} --until-index {index}"));
        let mut expected = BTreeMap::new();
        for (revision, key, value) in events.iter().filter(|it| it.0 <= revision) {
            expected.insert(key, (*revision, value.as_ref()));
        }
        let context = format!("{version}, leader {has_leader}, {flags}");
        assert!(exact.is_none() || undecided.is_empty(), "{context}: {undecided:?}");
        assert!(
            keys.keys().all(|key| expected.contains_key(key) || undecided.contains_key(key)),
            "{context}"
        );
        // For each workload: the keys that the log has written, the decided ones, and the right
        // ones.
        let mut counts: BTreeMap<&str, [usize; 3]> = BTreeMap::new();
        for (key, (revision, value)) in expected {
            let found = keys.get(key);
            match undecided.get(key) {
                Some(candidates) => {
                    let fits = |it: &serde_json::Value| {
                        it["exists"] == value.is_some()
                            && it.get("value").is_none_or(|it| it == value.unwrap().as_str())
                    };
                    assert!(
                        candidates.iter().any(fits),
                        "{context}: {key} is {value:?}: {candidates:?}"
                    );
                }
                None if found.is_none() && exact.is_none() && revision <= cut => {}
                None => assert_eq!(found, value, "{context}: {key}"),
            }
            if let Some((workload, _)) =
                key.split_once('/').filter(|_| revision > cut && value.is_some())
            {
                let [all, decided, right] = counts.entry(workload).or_default();
                *all += 1;
                *decided += usize::from(!undecided.contains_key(key));
                *right += usize::from(found == value);
            }
        }
        println!("{context}: [keys, certain, right] {counts:?}");
        assert!(counts.values().map(|[_, decided, _]| decided).sum::<usize>() > 0, "{context}");
    }
}

#[test]
#[ignore = "slow, plain: takes several seconds"]
fn decided_keys_equal_those_of_a_watch() {
    // A leader's key shows most about the revisions, so that the log decides the most keys.
    let leaders = match std::env::var_os("LOG_STEPS") {
        Some(_) => &[true, false][..],
        None => &[true],
    };
    let cases = versions().into_iter();
    let cases = cases.flat_map(|version| leaders.iter().map(move |it| (version.clone(), *it)));
    in_parallel(&Vec::from_iter(cases), compare);
}

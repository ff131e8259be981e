//! A second client, which writes and holds leases during and between the commands.

use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use etcd_client::PutOptions;

use super::data::Entry;
use super::{Model, writes};
use crate::support::{Finished, block_on, connection};

/// The maximum number of writes during one command.
const MAX_WRITES: usize = 100;

/// Writes or deletes the key, and again while `goes_on` is set.
fn write(model: &Model, key: &[u8], entry: Option<&Entry>, goes_on: &AtomicBool) {
    block_on(async {
        let connection = connection(&model.server, Duration::from_mins(1));
        let mut kv = connection.kv().await.unwrap();
        for _ in 0..MAX_WRITES {
            if let Some((value, lease)) = entry {
                let options = PutOptions::new().with_lease(*lease);
                kv.put(key, value.clone(), Some(options)).await.unwrap();
            } else {
                kv.delete(key, None).await.unwrap();
            }
            if !goes_on.load(Ordering::Relaxed) {
                break;
            }
        }
    });
}

fn set(model: &mut Model, key: Vec<u8>, entry: Option<Entry>) {
    write(model, &key, entry.as_ref(), &AtomicBool::new(false));
    match entry {
        Some(entry) => model.now.insert(key, entry),
        None => model.now.remove(&key),
    };
}

/// Takes a lock below the prefix, and returns its key. No filter selects it.
pub(super) fn lock(model: &mut Model, prefix: &[u8]) -> Vec<u8> {
    let (key, lease) = ([prefix, b"alpha"].concat(), writes::lease(model));
    set(model, key.clone(), Some((b"held".to_vec(), lease)));
    key
}

/// Runs the command while the lock is written again and again, so that the revisions of both
/// clients alternate.
pub(super) fn during(model: &Model, lock: &[u8], command: impl FnOnce() -> Finished) -> Finished {
    let goes_on = AtomicBool::new(true);
    std::thread::scope(|scope| {
        scope.spawn(|| write(model, lock, Some(&model.now[lock]), &goes_on));
        let finished = command();
        goes_on.store(false, Ordering::Relaxed);
        finished
    })
}

/// Changes some of these keys and a new one, each at most once: to a value that no key has had, or
/// by a deletion.
pub(super) fn change(model: &mut Model, prefix: &[u8], mut keys: Vec<Vec<u8>>) {
    let (lease, unique) = (writes::lease(model), model.random.u64(..).to_string());
    model.random.shuffle(&mut keys);
    keys.truncate(model.random.usize(..5));
    keys.push([prefix, unique.as_bytes()].concat());
    for key in keys {
        let lease = model.choose(&[None, Some(0), Some(lease)]);
        set(model, key, lease.map(|lease| (unique.clone().into(), lease)));
    }
}

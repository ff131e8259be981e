//! The keys of a load, all below a prefix that was empty before and is empty again afterwards.

use std::cell::Cell;
use std::collections::BTreeSet;

use clap::ValueEnum;
use etcd_client::{DeleteOptions, GetOptions};
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::{Suggestion, message};
use etcdtool_client::{Connector, Error, Result};

use super::clean_up::step;

/// Delete keys in pages of about this many bytes, because a deletion blocks the members.
const PAGE: usize = 4 << 20;
const MAX_PAGE_KEYS: usize = 10_000;
/// Size of a key's metadata in a response, in bytes.
const METADATA: usize = 100;

/// Distribution of the requests over the keys
#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub enum Distribution {
    /// Each key in turn
    Sequential,
    /// Each key equally often
    Uniform,
    /// A few keys get most requests: key N gets about 1/N as many as key 1
    Zipf,
}

/// Numbered keys below a prefix.
#[derive(Debug)]
pub struct Keys {
    pub prefix: String,
    /// Size of a key after the prefix, in bytes.
    pub key_size: usize,
    pub value_size: usize,
    pub count: u64,
    pub distribution: Distribution,
    /// The next key of the sequential distribution.
    pub next: Cell<u64>,
}

impl Keys {
    /// Keys that are all different.
    pub fn new(prefix: &str, key_size: usize, value_size: usize) -> Self {
        Self {
            prefix: prefix.to_owned(),
            key_size,
            value_size,
            count: u64::MAX,
            distribution: Distribution::Sequential,
            next: Cell::new(0),
        }
    }

    pub fn key(&self, number: u64) -> Vec<u8> {
        let prefix = &self.prefix;
        let size = self.key_size;
        format!("{prefix}{number:0size$}").into_bytes()
    }

    pub fn value(&self) -> Vec<u8> {
        vec![0; self.value_size]
    }

    /// Chooses the key of the next request.
    pub fn next_number(&self) -> u64 {
        match self.distribution {
            Distribution::Sequential => {
                let number = self.next.get();
                self.next.set((number + 1) % self.count);
                number
            }
            Distribution::Uniform => fastrand::u64(..self.count),
            // The inverse of the integral of 1/x from 0.5 to count + 0.5, rounded.
            Distribution::Zipf => {
                let rank = 0.5 * (2.0 * self.count as f64 + 1.0).powf(fastrand::f64());
                (rank.round() as u64).clamp(1, self.count) - 1
            }
        }
    }

    pub fn next_key(&self) -> Vec<u8> {
        self.key(self.next_number())
    }

    /// Chooses `wanted` different keys; a key that was chosen already is replaced by the one after
    /// it.
    pub fn next_distinct(&self, wanted: u32) -> Vec<Vec<u8>> {
        let mut numbers = BTreeSet::new();
        for _ in 0..self.count.min(u64::from(wanted)) {
            let mut number = self.next_number();
            while !numbers.insert(number) {
                number = (number + 1) % self.count;
            }
        }
        numbers.into_iter().map(|number| self.key(number)).collect()
    }

    /// Chooses a first key, and returns it and the end of the range of `length` keys.
    pub fn next_range(&self, length: u64) -> (Vec<u8>, Vec<u8>) {
        let first = self.next_number();
        let end = match first.saturating_add(length) {
            end if end < self.count => self.key(end),
            _ => self.end(),
        };
        (self.key(first), end)
    }

    /// The end of the range of all keys.
    pub fn end(&self) -> Vec<u8> {
        // ':' follows '9' in ASCII, so it sorts after every numbered key.
        format!("{}:", self.prefix).into_bytes()
    }

    /// Refuses a prefix that has keys: they would be deleted at the end.
    pub async fn check_unused(&self, connector: &Connector) -> Result<()> {
        if self.prefix.is_empty() {
            return Err(Error::usage(
                "--prefix is empty, so it would match every key in the store",
            ));
        }
        if self.are_unused(connector).await? {
            return Ok(());
        }
        let prefix = &self.prefix;
        let message = format!(
            "there are already keys under '{prefix}', and they would be deleted at the end"
        );
        Err(Error::new(Kind::ConditionNotMet, message).hint(message!(
            "use another --prefix, or delete them first: `{}`",
            self.delete_command()
        )))
    }

    pub async fn are_unused(&self, connector: &Connector) -> Result<bool> {
        let mut kv = connector.connection().kv().await?;
        let count = GetOptions::new().with_count_only().with_prefix();
        Ok(kv.get(&*self.prefix, Some(count)).await?.count() == 0)
    }

    /// Deletes all keys, and returns the revision at which they were gone.
    pub async fn delete(&self, connector: &Connector) -> Result<i64> {
        let mut kv = connector.endless_connection().kv().await?;
        let size = self.prefix.len() + self.key_size + METADATA;
        let page_keys = (PAGE / size).clamp(1, MAX_PAGE_KEYS) as i64;
        let page = GetOptions::new().with_prefix().with_keys_only().with_limit(page_keys);
        loop {
            let (is_last, revision) = step(connector, async {
                let found = kv.get(&*self.prefix, Some(page.clone())).await?;
                let last = if found.more() { found.kvs().last() } else { None };
                let range = match last {
                    Some(last) => DeleteOptions::new().with_range([last.key(), &[0]].concat()),
                    None => DeleteOptions::new().with_prefix(),
                };
                let deleted = kv.delete(&*self.prefix, Some(range)).await?;
                let revision = deleted.header().map_or(0, |header| header.revision());
                Ok((last.is_none(), revision))
            })
            .await?;
            if is_last {
                return Ok(revision);
            }
        }
    }

    /// The error for keys that could not be deleted.
    pub fn left(&self, error: &Error) -> Error {
        let message = format!("the keys under '{}' could not be removed", self.prefix);
        let left = match error.causes() {
            [] => Error::failed(message).cause(Stage::Transport, None, error.reason()),
            _ => Error::failed(message).because(error),
        };
        left.hint(message!("delete them: `{}`", self.delete_command()))
            .etcdctl_message(error.etcdctl_text())
    }

    fn delete_command(&self) -> Suggestion {
        Suggestion::on_cluster("del").operand(&self.prefix).words("--prefix")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn keys(count: u64, distribution: Distribution) -> Keys {
        fastrand::seed(7);
        Keys { count, distribution, ..Keys::new("/p/", 4, 1) }
    }

    #[test]
    fn sequential_keys_start_again_and_ranges_end_with_the_last_key() {
        let keys = keys(3, Distribution::Sequential);
        let seen: Vec<_> = (0..4).map(|_| keys.next_key()).collect();
        assert_eq!(seen, [b"/p/0000", b"/p/0001", b"/p/0002", b"/p/0000"]);
        assert_eq!(keys.next_range(1), (b"/p/0001".into(), b"/p/0002".into()));
        assert_eq!(keys.next_range(2), (b"/p/0002".into(), b"/p/:".into()));
    }

    #[test]
    fn random_keys_follow_their_distribution() {
        let counts = |distribution| {
            let keys = keys(100, distribution);
            let mut counts = [0_u32; 100];
            (0..100_000).for_each(|_| counts[keys.next_number() as usize] += 1);
            counts
        };
        let uniform = counts(Distribution::Uniform);
        assert!(uniform.iter().all(|count| count.abs_diff(1000) < 200));
        let zipf = counts(Distribution::Zipf);
        for (rank, share) in [(1, 0.5), (3, 0.25), (9, 0.1)] {
            let seen = f64::from(zipf[rank]) / f64::from(zipf[0]);
            assert!((seen - share).abs() < share * 0.2, "{rank}: {seen}");
        }
        let mut distinct = keys(20, Distribution::Zipf).next_distinct(30);
        distinct.dedup();
        assert_eq!(distinct.len(), 20);
    }
}

//! Compares directory sizes between two points in time, in constant memory.

use std::cmp::Ordering;
use std::collections::VecDeque;
use std::time::Duration;

use etcd_client::proto::PbResponseHeader;
use etcdtool_client::Result;
use etcdtool_client::kv::GetRequest;

use super::{Levels, Usage, Used, UsedBy};
use crate::read::scan::{KeySource, Scan, ScanOptions};

/// The directory totals at one point in time, each one after its subdirectories.
pub struct Directories {
    scan: Scan,
    /// None after the last key.
    usage: Option<Usage>,
    ready: VecDeque<Used>,
}

impl Directories {
    pub async fn start(
        source: KeySource,
        request: GetRequest,
        timeout: Duration,
        (levels, depth): (Levels, usize),
    ) -> Result<Self> {
        Ok(Self {
            scan: Scan::start(source, request, ScanOptions::new(timeout)).await?,
            usage: Some(Usage::new(levels, depth, 0)),
            ready: VecDeque::new(),
        })
    }

    /// The header of the first response.
    pub fn header(&self) -> &PbResponseHeader {
        self.scan.header()
    }

    /// Reads until at least one directory is complete. Reports the number of keys read to
    /// `advance`.
    async fn fill(&mut self, advance: &impl Fn(u64)) -> Result<()> {
        while self.ready.is_empty()
            && let Some(usage) = &mut self.usage
        {
            let Some(chunk) = self.scan.next().await? else {
                self.ready.extend(self.usage.take().into_iter().flat_map(Usage::finish));
                return Ok(());
            };
            advance(chunk.len() as u64);
            for pair in chunk.pairs() {
                self.ready.extend(usage.add(&pair?));
            }
        }
        Ok(())
    }
}

/// The change of a directory, or of all keys.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Growth {
    pub is_total: bool,
    pub name: Vec<u8>,
    pub keys: i64,
    pub bytes: i64,
    pub revisions: i64,
}

impl Growth {
    fn between(old: Option<&Used>, new: Option<&Used>) -> Option<Self> {
        let either = new.or(old)?;
        let change = |count: fn(&Used) -> u64| {
            let count =
                |used: Option<&Used>| i64::try_from(used.map_or(0, count)).unwrap_or(i64::MAX);
            count(new) - count(old)
        };
        Some(Self {
            is_total: either.by == UsedBy::Total,
            name: either.name.clone(),
            keys: change(|used| used.keys),
            bytes: change(|used| used.bytes),
            revisions: change(|used| used.revisions),
        })
    }

    fn is_change(&self) -> bool {
        self.is_total || (self.keys, self.bytes, self.revisions) != (0, 0, 0)
    }
}

/// Shows the directories that have changed, and the total.
pub async fn compare(
    old: &mut Directories,
    new: &mut Directories,
    advance: impl Fn(u64),
    mut show: impl FnMut(Growth) -> Result<()>,
) -> Result<()> {
    loop {
        old.fill(&advance).await?;
        new.fill(&advance).await?;
        let order = match (old.ready.front(), new.ready.front()) {
            (Some(old), Some(new)) => by_end(old, new),
            (Some(_), None) => Ordering::Less,
            (None, Some(_)) => Ordering::Greater,
            (None, None) => return Ok(()),
        };
        let before = if order.is_le() { old.ready.pop_front() } else { None };
        let after = if order.is_ge() { new.ready.pop_front() } else { None };
        let growth = Growth::between(before.as_ref(), after.as_ref());
        if let Some(growth) = growth.filter(Growth::is_change) {
            show(growth)?;
        }
    }
}

/// The order in which directories are completed: each one after its subdirectories, and the total
/// last.
fn by_end(one: &Used, other: &Used) -> Ordering {
    let is_total = |used: &Used| used.by == UsedBy::Total;
    is_total(one).cmp(&is_total(other)).then_with(|| {
        let one = &one.name;
        let other = &other.name;
        match (one.starts_with(other), other.starts_with(one)) {
            (true, true) => Ordering::Equal,
            (true, false) => Ordering::Less,
            (false, true) => Ordering::Greater,
            (false, false) => one.cmp(other),
        }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn directories_end_after_their_parts() {
        let used = |name: &str| Used {
            by: if name == "total" { UsedBy::Total } else { UsedBy::Directory },
            name: name.into(),
            keys: 0,
            bytes: 0,
            revisions: 0,
        };
        let order = ["a/b/", "a/c/", "a/", "a0/", "b/", "total"].map(used);
        for [one, next] in order.array_windows() {
            assert_eq!(by_end(one, next), Ordering::Less, "{one:?}");
            assert_eq!(by_end(next, one), Ordering::Greater, "{one:?}");
        }
    }
}

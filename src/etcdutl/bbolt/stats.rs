//! Bucket statistics.

use etcd_files::{Bucket, Damage, Database};
use serde::Serialize;
use serde_json::ser::{PrettyFormatter, Serializer};

/// Pages of one type.
#[derive(Default)]
struct Pages {
    number: u64,
    overflow: u64,
    bytes: u64,
}

#[derive(Default)]
struct Stats {
    buckets: u64,
    branches: Pages,
    leaves: Pages,
    /// Small buckets that are stored inline, in the page that lists the buckets.
    inline: Pages,
    keys: u64,
    depth: usize,
}

/// Sums up the buckets with a prefix.
pub(super) fn read(database: &Database<'_>, prefix: &[u8]) -> Result<String, Damage> {
    let mut stats = Stats::default();
    for bucket in database.buckets()? {
        if bucket.name().starts_with(prefix) {
            stats.add(&bucket)?;
        }
    }
    Ok(stats.text(database.page_size()))
}

impl Stats {
    fn add(&mut self, bucket: &Bucket<'_>) -> Result<(), Damage> {
        self.buckets += 1;
        self.depth = self.depth.max(bucket.depth()?);
        for page in bucket.pages() {
            let page = page?;
            let pages = match (page.is_branch(), page.is_inline()) {
                (true, _) => &mut self.branches,
                (false, true) => &mut self.inline,
                (false, false) => &mut self.leaves,
            };
            pages.number += 1;
            pages.overflow += page.overflow();
            pages.bytes += page.size_in_use() as u64;
            if !page.is_branch() {
                self.keys += u64::from(page.entry_count());
            }
        }
        Ok(())
    }

    fn text(&self, page_size: u64) -> String {
        let Self { buckets, branches, leaves, inline, keys, depth } = self;
        let allocated = |pages: &Pages| (pages.number + pages.overflow) * page_size;
        let of_branches = allocated(branches);
        let of_leaves = allocated(leaves);
        format!(
            "\
Aggregate statistics for {buckets} buckets

Page count statistics
\tNumber of logical branch pages: {}
\tNumber of physical branch overflow pages: {}
\tNumber of logical leaf pages: {}
\tNumber of physical leaf overflow pages: {}
Tree statistics
\tNumber of keys/value pairs: {keys}
\tNumber of levels in B+tree: {depth}
Page size utilization
\tBytes allocated for physical branch pages: {of_branches}
\tBytes actually used for branch data: {}
\tBytes allocated for physical leaf pages: {of_leaves}
\tBytes actually used for leaf data: {}
Bucket statistics
\tTotal number of buckets: {buckets}
\tTotal number on inlined buckets: {}
\tBytes used for inlined buckets: {}",
            branches.number,
            branches.overflow,
            leaves.number,
            leaves.overflow,
            share(branches.bytes, of_branches),
            share(leaves.bytes, of_leaves),
            share(inline.number, *buckets),
            share(inline.bytes, leaves.bytes),
        )
    }
}

/// Formats a number with its percentage, using `f32` to match bbolt's rounding.
fn share(part: u64, all: u64) -> String {
    let percentage = match all {
        0 => 0,
        _ => (part as f32 * 100.0 / all as f32) as u64,
    };
    format!("{part} ({percentage}%)")
}

/// The buckets as `inspect` shows them.
#[derive(Serialize)]
struct Structure {
    name: String,
    #[serde(rename = "keyN")]
    keys: u64,
    #[serde(skip_serializing_if = "Vec::is_empty")]
    buckets: Vec<Structure>,
}

pub(super) fn inspect(database: &Database<'_>) -> Result<String, Damage> {
    let buckets = database.buckets()?.into_iter().map(|bucket| {
        let mut stats = Stats::default();
        stats.add(&bucket)?;
        Ok(Structure {
            name: String::from_utf8_lossy(bucket.name()).into_owned(),
            keys: stats.keys,
            buckets: Vec::new(),
        })
    });
    let root =
        Structure { name: "root".to_owned(), keys: 0, buckets: buckets.collect::<Result<_, _>>()? };
    let mut json = Vec::new();
    let format = PrettyFormatter::with_indent(b"    ");
    // Serializing cannot fail, because it writes to memory and all names are strings.
    let _ = root.serialize(&mut Serializer::with_formatter(&mut json, format));
    Ok(String::from_utf8_lossy_owned(json))
}

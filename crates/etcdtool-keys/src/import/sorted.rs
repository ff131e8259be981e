//! Reads the keys that importing a file would write, in sorted order.

use std::collections::BTreeMap;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::kv::Pair;
use etcdtool_client::{Error, Result};
use tokio::sync::mpsc;
use tokio_util::sync::CancellationToken;

use super::feed::{Feed, Input, file_notice};
use crate::PrefixUse;
use crate::records::RecordFormat::Tree;
use crate::records::{FileWarning, ReadOptions};
use crate::{CountedKeys, FileKeys, Notice};

/// Reads the keys with `prefix`. An export is streamed in constant memory; other formats are loaded
/// at once. Also returns warnings if the prefix selects only part of a tree, or if the file may not
/// give the expected keys. `name` is used in messages.
pub async fn read_sorted(
    input: Input,
    options: ReadOptions,
    name: String,
    prefix: Vec<u8>,
) -> Result<(FileKeys, Vec<Notice>)> {
    // Nothing is written, so no clean stop is needed and a signal can simply end the process.
    let stop = CancellationToken::new();
    let feed = Feed::open(input, options, &name, &stop).await?;
    let mut feed = feed.ok_or_else(|| Error::failed(format!("reading {name} failed")))?;
    let revision = feed.header().map_or(0, |header| header.revision);
    let (sender, parts) = mpsc::channel(1);
    let mut keys = FileKeys { revision, parts, prefix_use: PrefixUse::WHOLE_KEYS };
    let mut prefix_use = PrefixUse::default();
    let mut left_out = CountedKeys::default();
    let format = feed.format();
    // Only an export has no warnings, which are known at the end of a file. Other formats are sent
    // as a single part, so this cannot block although nothing receives yet.
    if feed.header().is_none() {
        let all =
            send_parts(&mut feed, stop, &name, &prefix, &sender, &mut left_out, &mut prefix_use)
                .await?;
        keys.prefix_use = prefix_use;
        let mut warnings = Vec::new();
        for warning in feed.warnings() {
            // Leave out the warning about base64, because it describes an import.
            if !matches!(warning, FileWarning::Base64(_)) {
                warnings.push(file_notice(warning, &name, false));
            }
        }
        if format == Tree && !all.is_empty() && left_out.count > 0 {
            warnings.push(Notice::Warning(left_out.left_out_warning(&name)));
        }
        let _ = sender.send(Ok(all)).await;
        return Ok((keys, warnings));
    }

    tokio::spawn(async move {
        let last =
            send_parts(&mut feed, stop, &name, &prefix, &sender, &mut left_out, &mut prefix_use)
                .await;
        // Fails only if the keys are no longer needed.
        let _ = sender.send(last).await;
    });
    Ok((keys, Vec::new()))
}

/// Sends the sorted keys in parts, except for the last part, which it returns.
async fn send_parts(
    feed: &mut Feed,
    stop: CancellationToken,
    name: &str,
    prefix: &[u8],
    parts: &mpsc::Sender<Result<Vec<PbKeyValue>>>,
    left_out: &mut CountedKeys,
    prefix_use: &mut PrefixUse,
) -> Result<Vec<PbKeyValue>> {
    // An export is sorted, unless it was modified, which its checksum shows.
    let is_sorted = feed.header().is_some();
    let mut keys = BTreeMap::new();
    while let Some(chunk) = feed.next(&stop).await {
        for record in chunk {
            let record = record.map_err(|error| error.explained(name))?;
            prefix_use.add(&record.key, prefix);
            if record.key.starts_with(prefix) {
                let kv: PbKeyValue = Pair::from(&record).into();
                // As in an import, the last value of a duplicate key wins.
                keys.insert(record.key, kv);
            } else {
                left_out.add(&record.key);
            }
        }

        if is_sorted {
            let part = std::mem::take(&mut keys).into_values().collect();
            if parts.send(Ok(part)).await.is_err() {
                break;
            }
        }
    }
    Ok(keys.into_values().collect())
}

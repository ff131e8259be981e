//! `kube restore --wal`: the objects in the write-ahead log of a member.

use std::sync::Arc;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{counted, printable};
use etcdtool_client::kv::KeyRange;
use etcdtool_client::{Error, Result};
use etcdtool_keys::Purpose;
use etcdtool_keys::past::When;
use etcdtool_keys::past::wal::{Chosen, KeyRules, LoggedHistory, Undecided};
use etcdtool_kubernetes::conflicts::arguments;
use etcdtool_kubernetes::deletion::is_losing_objects;
use etcdtool_kubernetes::wal::{self, LoggedObjects, before_deletion};
use etcdtool_kubernetes::{ObjectRange, ObjectReader, Selected, Selection};

use super::{Earlier, KubeRestoreArgs};
use crate::commands::kube::empty;
use crate::settings::context::Context;

/// Reads the earlier objects from a WAL. `end` is the entry that the user chose, or else the last
/// entry to search for deletions.
pub(super) async fn earlier(
    args: &KubeRestoreArgs,
    log: &Arc<LoggedHistory>,
    end: u64,
    selection: &Selection,
    cx: &Context,
) -> Result<Earlier> {
    let reporter = cx.reporter();
    let access = cx.access();
    let all = KeyRange::prefix("/");
    let is_chosen = args.wal.has_end(&args.when);
    let standard_prefix = wal::prefix(log)?;
    let options = args.reader.or_prefix(standard_prefix, cx);

    let last = When::entry(log, end).open(&all, Purpose::Restore, &access).await?;
    let last = options.open(last.keys, false, cx).await?;
    if standard_prefix != Some(last.prefix()) && empty::is_prefix_unused(&last).await {
        empty::warn_of_prefix(&last, cx);
    }
    let selected = options.resolve_in_log(selection, &last, cx).await?;
    let options = options.or_prefix(Some(last.prefix()), cx);

    let mut parts = Vec::new();
    for part in &selected {
        let index = if is_chosen {
            chosen_entry(log, &last, part, end).await?
        } else {
            before_deletion(log, &last, part, end)?
        };
        if index != end {
            let named = part.named.as_deref().unwrap_or_default();
            reporter.status(&format!("reading entry {index}, before the deletion of the {named}"));
        }
        parts.push((part, index));
    }

    let objects = LoggedObjects::new(last, &parts, is_chosen, args.wal.certain);
    let objects = Arc::new(objects.with_contents(args.with_resources));
    let when = When::Wal {
        log: Arc::clone(log),
        index: parts.iter().map(|(_, index)| *index).min().unwrap_or(end),
        rules: Some(Arc::clone(&objects) as Arc<dyn KeyRules>),
    };
    let state = when.open(&all, Purpose::Restore, &access).await?;
    let reader = options.open(state.keys, false, cx).await?;

    let doubts = state.doubts.unwrap_or_default();
    let mut lacking = 0;
    let mut later = Vec::new();
    let mut derived = 0_usize;
    for (key, undecided) in &doubts.undecided {
        let Some(name) = objects.name(key, undecided) else {
            continue;
        };
        let has_value =
            undecided.later.is_some() || undecided.candidates.iter().any(|it| it.value.is_some());
        if undecided.chosen == Chosen::Lacking && !has_value && wal::is_usually_derived(&name) {
            derived += 1;
            continue;
        }

        // The default service account is not counted as missing, because each namespace recreates
        // it and few users change it.
        let is_account = name.kind == "serviceaccount" && name.name == "default";
        lacking += usize::from(undecided.chosen == Chosen::Lacking && !is_account);
        let message = format!("{} {}", arguments(&name), describe(undecided));
        reporter.warn_always(&printable(message.as_bytes()));
        if undecided.chosen == Chosen::Later {
            later.push(name);
        }
    }

    if derived > 0 {
        let objects = counted(derived, "object", "objects");
        reporter.warn_always(&format!(
            "skipping {objects} with no value in the write-ahead log: the cluster usually recreates endpoints, endpoint slices, replica sets and controller revisions itself"
        ));
    }

    let mut contents = Vec::new();
    for (part, index) in parts.iter().filter(|(part, _)| part.range.is_single) {
        let key = &part.range.key;
        let (Some(named), None) = (&part.named, reader.get(key).await?) else {
            continue;
        };
        let undecided = doubts.undecided.get(reader.full_key(key).as_bytes());
        let is_lacking = undecided.is_some_and(|it| it.chosen == Chosen::Lacking);
        if is_lacking && let Some(namespace) = key.strip_prefix("/namespaces/") {
            contents.push((key.clone(), ObjectRange::namespace(namespace)));
            continue;
        }

        let hint = match wal::removal(log, &reader, part, *index)? {
            Some(entry) => format!("--until-index {entry} selects the version before its deletion"),
            None => remedy(args).to_owned(),
        };
        let message = format!("the write-ahead log has no value for the {named} at entry {index}");
        return Err(Error::new(Kind::NotFound, message).hint(hint));
    }

    let is_index_chosen = is_chosen && args.when.time.at.is_none();
    let follows_deletion = is_index_chosen || parts.iter().any(|(_, index)| *index != end);
    if follows_deletion && !objects.are_all_named() {
        for warning in objects.deletion_warnings(log)? {
            reporter.warn_always(&printable(warning.as_bytes()));
        }
    }
    if doubts.may_lack && !objects.are_all_named() {
        reporter.warn_always(&format!(
            "{}; objects last written before that may be missing",
            log.log().describe()
        ));
    }

    // If the WAL lacks the namespace object itself, still restore the objects in that namespace.
    let mut selected = selected;
    for (key, range) in contents {
        selected.retain(|it| it.range.key != key);
        selected.push(Selected { range, named: None });
    }

    // A suggested command gets the entry instead of the time.
    let mut source = args.when.clone();
    source.time.at = None;
    Ok(Earlier { reader, source, log_rules: Some(objects), selected, lacking, later })
}

/// The entry to read an object from. As with `--rev`, that is the entry before the deletion if
/// `end` removed the object, or if it is a namespace or CRD that is being deleted. `reader` has the
/// state at `end`.
async fn chosen_entry(
    log: &LoggedHistory,
    reader: &ObjectReader,
    part: &Selected,
    end: u64,
) -> Result<u64> {
    if !part.range.is_single {
        return Ok(end);
    }
    let is_late = match reader.get(&part.range.key).await? {
        Some(object) => is_losing_objects(&object),
        None => wal::removal(log, reader, part, end)? == Some(end),
    };
    if !is_late {
        return Ok(end);
    }
    // Fall back to `end`, because the deletion can be older than the WAL.
    Ok(before_deletion(log, reader, part, end).unwrap_or(end))
}

/// Fails if objects are left out that are known to have existed.
pub(super) fn check_complete(args: &KubeRestoreArgs, lacking: usize) -> Result<()> {
    if lacking == 0 {
        return Ok(());
    }
    let objects = counted(lacking, "object", "objects");
    let message = format!("the manifest is missing {objects} with no value in the write-ahead log");
    Err(Error::failed(message).hint(remedy(args)))
}

/// The hint for objects without a value.
fn remedy(args: &KubeRestoreArgs) -> &'static str {
    if !args.wal.log.has_base() {
        "use --base FILE to add older objects from a snapshot"
    } else if args.wal.certain {
        "omit --certain to use the most likely versions"
    } else {
        "a snapshot from another time, or another member's write-ahead log, may have more objects"
    }
}

fn describe(undecided: &Undecided) -> String {
    let likely = undecided.candidates.first();
    let index = likely.filter(|it| it.value.is_some()).map(|it| it.index);
    match (undecided.chosen, index, &undecided.later) {
        (Chosen::Likely, Some(0), _) => {
            "may be outdated: its version comes from the snapshot".to_owned()
        }
        (Chosen::Likely, Some(index), _) => format!(
            "is a guess: etcd may have refused the version in entry {index}, or applied a different one"
        ),
        (Chosen::Outdated, ..) => {
            "is outdated: it was changed between the snapshot and the write-ahead log".to_owned()
        }
        (Chosen::Later, _, Some((index, _))) => {
            format!(
                "uses the later version from entry {index}: the earlier one is older than the write-ahead log"
            )
        }
        (Chosen::Absent, ..) => "is left out, but may have existed".to_owned(),
        (_, Some(_), _) => {
            "is left out: its version cannot be determined from the write-ahead log".to_owned()
        }
        _ => "is left out: its version is older than the write-ahead log".to_owned(),
    }
}

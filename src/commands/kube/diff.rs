//! `kube diff`: shows the objects that differ between two sources.

use std::sync::Arc;

use clap::Args;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, counted};
use etcdtool_client::{Error, Result};
use etcdtool_keys::diff::{DiffOptions, DiffSource, KeyDiff, KeyDifference};
use etcdtool_kubernetes::{Decryptor, ObjectRange, ObjectReader, StoredObject};
use kube_objects::{LeftOut, changes, unknown_changes};

use super::changes::{KubeDiffOutput, ObjectChange};
use super::empty;
use super::options::ReaderOptions;
use super::screen::Screen;
use crate::commands::kv::diff::{Compared, connect, of_context, source};
use crate::commands::kv::shared::reading;
use crate::output::Printer;
use crate::settings::Rank;
use crate::settings::context::Context;
use crate::settings::table;

const EXAMPLES: &str = "\
Examples:
  etcdtool kube diff monday.db             # changes since the snapshot
  etcdtool kube diff monday.db tuesday.db -n shop
  etcdtool kube diff @staging @prod --all

OLD and NEW use the same notation as in `etcdtool diff`. Exit code 0 if there are no differences,
5 if there are any.";

/// Show Kubernetes objects that differ between clusters, snapshots or revisions
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct KubeDiffArgs {
    /// Old objects: FILE, @CONTEXT, HOST:PORT or rev=REVISION
    #[arg(value_parser = source(), value_hint = clap::ValueHint::AnyPath)]
    old: Compared,
    /// New objects, in the same notation [default: the current cluster]
    #[arg(value_parser = source(), value_hint = clap::ValueHint::AnyPath)]
    new: Option<Compared>,
    /// Compare only objects in this namespace
    #[arg(short, long, value_name = "NAMESPACE")]
    namespace: Option<String>,
    /// Include status fields and objects that the cluster creates itself
    #[arg(long)]
    all: bool,
    #[command(flatten)]
    reader: ReaderOptions,
}

impl KubeDiffArgs {
    fn new_source(&self) -> Compared {
        self.new.clone().unwrap_or(Compared::Revision(0))
    }

    /// Whether the current cluster and its settings are not used.
    pub fn is_local(&self) -> bool {
        !self.old.needs_cluster() && !self.new_source().needs_cluster()
    }

    pub fn reads_only_files(&self) -> bool {
        self.old.is_file() && self.new_source().is_file()
    }

    /// Opens one side. Without `--context`, a file is read with the Kubernetes settings of the
    /// `other` side's context, if that has any.
    async fn open(
        &self,
        source: &Compared,
        other: &Compared,
        cx: &Context,
    ) -> Result<(DiffSource, ObjectReader)> {
        let (mut keys, reader) = if let Compared::Context(name) = source {
            let own = of_context(name, cx)?;
            let keys = connect(own.connection.clone(), cx).await?;
            let reader = self.reader.open_context(keys.clone(), &own, cx).await?;
            (DiffSource { keys, prefix: Vec::new(), revision: 0 }, reader)
        } else {
            let keys = source.open(Vec::new(), cx).await?;
            let context = cx.settings().explanation(table::CONTEXT);
            let has_context = context.is_some_and(|it| it.origin.rank() == Rank::Flag);
            let settings = match other {
                Compared::Context(name) if source.is_file() && !has_context => {
                    Some(of_context(name, cx)?)
                }
                _ => None,
            };
            let reader = match settings
                .filter(|it| it.etcd_prefix.is_some() || it.encryption_config.is_some())
            {
                Some(settings) => {
                    self.reader.open_context(keys.keys.clone(), &settings, cx).await?
                }
                None => self.reader.open(keys.keys.clone(), false, cx).await?,
            };
            (keys, reader)
        };

        keys.prefix = format!("{}/", reader.prefix()).into_bytes();
        Ok((keys, reader))
    }

    /// Compares two versions of an object. Returns `None` if they differ only in ways that are not
    /// shown.
    fn difference(
        &self,
        old: Option<StoredObject>,
        new: Option<StoredObject>,
    ) -> Option<KubeDiffOutput> {
        let object = new.as_ref().or(old.as_ref())?;
        let is_derived = |it: &StoredObject| it.content.as_ref().is_ok_and(LeftOut::is_derived);
        if !self.all && old.iter().chain(&new).all(is_derived) {
            return None;
        }
        let name = object.name.clone();
        let (change, fields) = match (&old, &new) {
            (None, _) => (ObjectChange::Added, Vec::new()),
            (_, None) => (ObjectChange::Removed, Vec::new()),
            (Some(old), Some(new)) => {
                let mut fields = match (&old.content, &new.content) {
                    (Ok(old), Ok(new)) => changes(old, new, self.all),
                    _ => return Some(KubeDiffOutput::new(ObjectChange::Changed, name, Vec::new())),
                };
                fields.extend(unknown_changes(&old.unknown_fields, &new.unknown_fields, self.all));
                if fields.is_empty() {
                    return None;
                }
                (ObjectChange::Changed, fields)
            }
        };
        Some(KubeDiffOutput::new(change, name, fields))
    }
}

pub(super) async fn run(
    args: &KubeDiffArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let screen = Screen::of(printer);
    let mut show = printer.stream::<KubeDiffOutput>()?;
    let (old, old_reader) = Box::pin(args.open(&args.old, &args.new_source(), cx)).await?;
    let (new, new_reader) = Box::pin(args.open(&args.new_source(), &args.old, cx)).await?;
    let mut excluded = Vec::new();
    if !args.all {
        for name in ["events", "leases", "masterleases"] {
            excluded.push(format!("{}/{name}/", new_reader.prefix()).into_bytes());
        }
    }
    let options = DiffOptions {
        are_members: false,
        excluded: Arc::from(excluded),
        timeout: cx.command_timeout(),
    };
    let range = args.namespace.as_deref().map(ObjectRange::namespace);
    let ranges = [&old, &new].map(|source| (&source.keys, source.request(false)));
    let progress = reading::progress("comparing", ranges, cx).await?;
    let mut diff = KeyDiff::start(&old, &new, &options).await?.with_progress(progress);
    let mut differ = 0_u64;
    let mut undecoded = 0_u64;
    let mut of_plugin = 0_u64;
    let is_selected = |key: &[u8]| range.as_ref().is_none_or(|range| range.may_contain(key));
    let mut has_selected = false;
    while let Some(difference) = diff.next_with(|key| has_selected |= is_selected(key)).await? {
        if !is_selected(difference.key()) {
            continue;
        }
        has_selected = true;
        let KeyDifference { old, new } = difference;
        let old = old.map(|kv| old_reader.object(&(&kv).into()));
        let new = new.map(|kv| new_reader.object(&(&kv).into()));
        if let (Some(old), Some(new)) = (&old, &new)
            && (old.content.is_err() || new.content.is_err())
        {
            undecoded += 1;
            of_plugin += u64::from(needs_plugin(old) || needs_plugin(new));
        }
        if let Some(output) = args.difference(old, new) {
            differ += 1;
            show.add(&output.fitted(screen.as_ref()))?;
        }
    }
    let stats = diff.stats();
    // Removes the progress bar.
    drop(diff);
    if undecoded > 0 {
        let objects = counted(undecoded, "object is", "objects are");
        let hint = if of_plugin == undecoded {
            Decryptor::Plugin.hint()
        } else {
            "check that each side has its encryption keys, either in its context's encryption-config or in --encryption-config"
        };
        cx.reporter().warn(&format!(
            "{objects} shown as changed without being decoded, because the stored bytes differ: {hint}"
        ));
    }
    if stats.equal + stats.different() == 0 {
        let message = format!("neither source has objects under {}", new_reader.prefix());
        return Err(
            Error::new(Kind::NotFound, message).hint("use --etcd-prefix to select another prefix")
        );
    }
    if !has_selected {
        cx.reporter()
            .warn_always("neither source has objects to compare in the namespace given with -n");
    }
    for reader in [&old_reader, &new_reader] {
        if stats.equal == 0 && empty::is_prefix_unused(reader).await {
            empty::warn_of_prefix(reader, cx);
        }
    }

    show.end()?;
    if let Some(screen) = &screen {
        screen.note_cuts("-o json", printer)?;
    }
    let failure = (differ > 0).then_some(Kind::ConditionNotMet);
    Outcome::unless(failure)
}

fn needs_plugin(object: &StoredObject) -> bool {
    object.content.as_ref().err().and_then(Decryptor::needed_for) == Some(Decryptor::Plugin)
}

//! `snapshot status`: a summary of a backup, read without a server.

pub mod output;

use clap::Args;
use etcd_files::Backend;
use etcdtool_backups::snapshot::error::damaged;
use etcdtool_backups::snapshot::{Snapshot, Verify};
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::error::Kind;
use etcdtool_keys::space::contents::Contents;

use self::output::SnapshotStatusOutput;
use super::file::FileArg;
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;

/// Show what a snapshot contains, without a server
///
/// FILE is a snapshot, the `db` file of a member, or a member's data directory. It can be
/// compressed with gzip, zstd, xz or zip; - is standard input.
#[derive(Args, Clone, Debug)]
#[command(after_help = "\
Examples:
  etcdtool snapshot status backup.db
  etcdtool snapshot status /var/lib/etcd
  etcdtool snapshot status s3://backups/etcd.db.age --identity key.txt
  etcdtool snapshot status backup.db -o json | jq .revision

Exit code 6 if the file is damaged.")]
pub struct StatusArgs {
    #[command(flatten)]
    file: FileArg,
}

impl StatusArgs {
    pub(super) fn run(&self, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
        status(&Snapshot::new(&self.file.file, &cx.storage()), printer)
    }
}

pub fn status(snapshot: &Snapshot, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<SnapshotStatusOutput>()?;
    let read_contents = match printer.format() {
        Format::Ours(_) => Contents::read,
        // etcdutl's formats show no prefixes, so don't compute them.
        Format::Etcdctl(_) => Contents::without_prefixes,
    };
    let read = |backend: &Backend<'_>| read_contents(backend, snapshot.reporter());
    let inspected = snapshot.inspect(Verify::Checksum, read)?;
    let is_sound = inspected.is_sound();
    let file = inspected.path;
    let contents = inspected.content.map_err(|damage| damaged(&file, &damage.to_string()))?;
    printer.print(&SnapshotStatusOutput {
        file,
        checksum: inspected.checksum,
        is_in_use: inspected.file.is_in_use(),
        contents,
    })?;
    Outcome::unless((!is_sound).then_some(Kind::Unhealthy))
}

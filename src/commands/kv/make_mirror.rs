//! `make-mirror`: copies changes of keys to another cluster, as etcdctl does.

use std::ffi::OsString;

use clap::Args;
use etcdtool_client::base::Outcome;
use etcdtool_client::base::golang::integer;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_client::{Error, Result};
use etcdtool_keys::PrefixRewrite;
use etcdtool_keys::mirror::{
    ConfirmedWrites, MakeMirror, MakeMirrorOptions, RESTART_TIMEOUT, SharedStats,
};

use super::mirror::destination::{connect, is_same_cluster, loop_error};
use super::mirror::output::{MirrorOutput, Mirroring};
use super::mirror::progress::show_until_end;
use crate::output::Printer;
use crate::settings::context::Context;
use crate::settings::options::{Candidates, DestinationOptions, bytes_of};

const EXAMPLES: &str = "\
Examples:
  etcdtool make-mirror http://backup:2379   # every key
  etcdtool make-mirror --prefix app/ --dest-prefix copy/ b1:2379,b2:2379
  ETCDTOOL_DEST_PASSWORD=… etcdtool make-mirror --dest-user m https://b:2379

It copies all keys as of one revision, then every later change, with a transaction for each
revision. It runs until interrupted, and prints the number of written and deleted keys every 30
seconds. Leases are not mirrored. Other keys at the destination are kept. If the source or the
destination restarts, it waits for up to 5 minutes.";

/// Copy key changes to another cluster, as etcdctl does
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct MakeMirrorArgs {
    /// Endpoints of the destination cluster, separated by commas
    pub(crate) destination: String,
    /// Mirror only keys with PREFIX [default: all keys]
    #[arg(
        long,
        value_name = "PREFIX",
        default_value = "",
        hide_default_value = true,
        add = Candidates::Keys
    )]
    prefix: OsString,
    /// Skip the initial copy, and mirror changes starting at REVISION
    #[arg(long, value_name = "REVISION", value_parser = integer::parse, default_value_t = 0, hide_default_value = true)]
    pub(crate) rev: i64,
    /// Maximum number of operations per transaction at the destination
    #[arg(long, value_name = "N", value_parser = integer::parse_unsigned, default_value_t = 128)]
    max_txn_ops: u64,
    /// Prefix at the destination, instead of --prefix
    #[arg(long, value_name = "PREFIX", default_value = "", hide_default_value = true)]
    dest_prefix: OsString,
    /// Strip --prefix at the destination
    #[arg(long)]
    pub(crate) no_dest_prefix: bool,
    #[command(flatten)]
    pub(crate) destination_options: DestinationOptions,
}

impl MakeMirrorArgs {
    pub(crate) fn options(
        &self,
        ignores_prefix: bool,
        retry_policy: RetryPolicy,
    ) -> Result<MakeMirrorOptions> {
        if self.no_dest_prefix && !self.dest_prefix.is_empty() {
            return Err(Error::usage(
                "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one",
            ));
        }
        let from_revision = (self.rev > 1).then_some(self.rev);
        let prefix = bytes_of(&self.prefix);
        let to = if !self.dest_prefix.is_empty() {
            bytes_of(&self.dest_prefix)
        } else if self.no_dest_prefix || ignores_prefix {
            Vec::new()
        } else {
            prefix.clone()
        };
        Ok(MakeMirrorOptions {
            rewrite: PrefixRewrite::new(prefix, to),
            from_revision,
            max_operations: usize::try_from(self.max_txn_ops).unwrap_or(usize::MAX),
            retry_policy,
        })
    }
}

pub async fn run(args: &MakeMirrorArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    let show = printer.stream::<MirrorOutput>()?;
    let flags = &args.destination_options;
    let environment = cx.environment();
    flags.warn_of_visible_password(cx.reporter());
    let settings = cx.settings().destination(&args.destination, flags, environment)?;
    let destination = connect(settings, cx).await?;
    let retry_policy = RetryPolicy::Native { give_up_after: Some(RESTART_TIMEOUT) };
    let options = args.options(false, retry_policy)?;
    destination.confirm("mirroring").await?;
    let source = cx.endless_connection();
    let rewrite = &options.rewrite;
    if rewrite.overlaps() && is_same_cluster(&source, &destination, rewrite).await? {
        return Err(loop_error());
    }
    cx.reporter().status(&format!("mirroring to {}", args.destination));
    let stats = SharedStats::default();
    let mirror = MakeMirror {
        source: &source,
        destination: &destination,
        was_reached: destination.with_command_timeout().connect().await.is_ok(),
        options: &options,
        stats: &stats,
        reporter: cx.reporter(),
        confirmed: ConfirmedWrites::default(),
    };
    show_until_end(mirror.run(), &stats, show, Mirroring::Simple, cx).await
}

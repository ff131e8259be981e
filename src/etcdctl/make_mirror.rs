//! `make-mirror`: with `--rev` it ignores the prefix, and a signal ends it at once.

use std::pin::pin;
use std::time::Duration;

use etcdtool_client::base::shell_bytes;
use etcdtool_client::watch::RetryPolicy;
use etcdtool_keys::mirror::{ConfirmedWrites, MakeMirror, SharedStats};
use tokio::time::{Instant, interval_at};

use super::Result;
use crate::commands::kv::make_mirror::MakeMirrorArgs;
use crate::commands::kv::mirror::destination::connect;
use crate::commands::kv::mirror::output::{MirrorOutput, Mirroring};
use crate::output::Printer;
use crate::settings::context::Context;

/// The interval between progress reports.
const PERIOD: Duration = Duration::from_secs(30);

pub async fn run(args: &MakeMirrorArgs, cx: &Context, printer: &mut Printer) -> Result {
    let mut show = printer.stream::<MirrorOutput>()?;
    let flags = &args.destination_options;
    let environment = cx.environment();
    let settings = cx.settings().destination(&args.destination, flags, environment)?;
    let destination = connect(settings, cx).await?;
    let ignores_prefix = args.rev > 1;
    let options = args.options(ignores_prefix, RetryPolicy::Etcdctl)?;
    let rewrite = &options.rewrite;
    if !rewrite.from().is_empty() && rewrite.to().is_empty() && !args.no_dest_prefix {
        let prefix = shell_bytes(rewrite.from());
        cx.reporter().warn_always(&format!(
            "with --rev, etcdctl strips the prefix, so this overwrites and deletes keys outside {prefix} at the destination; add --dest-prefix {prefix} to keep it"
        ));
    }

    destination.confirm("mirroring").await?;
    let source = cx.endless_connection();
    let stats = SharedStats::default();
    let mirror = MakeMirror {
        source: &source,
        destination: &destination,
        was_reached: false,
        options: &options,
        stats: &stats,
        reporter: cx.reporter(),
        confirmed: ConfirmedWrites::default(),
    };
    let mut work = pin!(mirror.run());
    let mut ticks = interval_at(Instant::now() + PERIOD, PERIOD);
    loop {
        tokio::select! {
            ended = &mut work => {
                let Err(error) = ended;
                return Err(error.into());
            }
            _ = ticks.tick() => show.next(&MirrorOutput::written(&stats, Mirroring::Simple))?,
        }
    }
}

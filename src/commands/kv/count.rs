//! `count`: counts keys.

use std::ffi::OsString;
use std::io::{self, Write};

use clap::Args;
use etcd_client::proto::PbResponseHeader;
use etcdtool_client::Result;
use etcdtool_client::base::Outcome;
use etcdtool_client::kv::{GetRequest, KeyRange};
use etcdtool_keys::{Purpose, ReadMode, Scan, ScanOptions};
use schemars::JsonSchema;
use serde::Serialize;

use super::shared::missing;
use crate::output::{Header, Output, Printer, Table, Text, View, table};
use crate::settings::context::Context;
use crate::settings::options::{Candidates, FilterOptions, KeyRangeOptions, SourceOptions};

const EXAMPLES: &str = "\
Examples:
  etcdtool count                       # every key
  etcdtool count jobs/ --prefix
  etcdtool count a f                   # a up to, not including, f
  etcdtool count jobs/ --prefix --rev 1200
  etcdtool count --from backup.db
  etcdtool count jobs/ --prefix --grep '^failed'

The server counts the keys and sends only their number, except with --match and --grep.";

/// Count keys
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES, mut_arg("rev", |rev| rev.help("Count the keys as of REVISION")))]
pub struct CountArgs {
    /// Key, or first key of the range [default: all keys]
    #[arg(add = Candidates::Keys)]
    key: Option<OsString>,
    /// End of the range, not included
    #[arg(conflicts_with_all = ["prefix", "from_key"], add = Candidates::Keys)]
    range_end: Option<OsString>,
    /// Count all keys with the prefix KEY
    #[arg(long, conflicts_with = "from_key", requires = "key")]
    prefix: bool,
    /// Count all keys from KEY onwards, in byte order
    #[arg(long, requires = "key")]
    from_key: bool,
    #[command(flatten)]
    filter: FilterOptions,
    #[command(flatten)]
    source: SourceOptions,
}

impl CountArgs {
    pub fn source(&self) -> &SourceOptions {
        &self.source
    }

    fn range(&self) -> KeyRange {
        let Some(key) = self.key.clone() else {
            return KeyRange::prefix("");
        };
        let range = KeyRangeOptions {
            key,
            range_end: self.range_end.clone(),
            prefix: self.prefix,
            from_key: self.from_key,
        };
        range.range()
    }
}

pub async fn run(args: &CountArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    printer.check::<CountOutput>()?;
    let when = args.source.when.get();
    let range = args.range();
    let state = when.open(&range, Purpose::Show, &cx.access()).await?;
    let request = GetRequest {
        revision: state.revision,
        serializable: args.source.is_serializable(),
        count_only: args.filter.is_empty(),
        keys_only: !args.filter.needs_values(),
        ..GetRequest::of(range)
    };
    let mut options = ScanOptions::new(cx.command_timeout());
    let mut source = state.keys.clone();
    if request.count_only {
        options = options.with_mode(ReadMode::SingleCall);
        source = source.with_connection(cx.connection());
    }
    let scan = Scan::start(source, request.clone(), options).await?;
    let mut scan = scan.filtered(&args.filter.patterns(), 0).with_progress(cx.reporter());
    while scan.next().await?.is_some() {}
    printer.print(&CountOutput { header: *scan.header(), count: scan.count() })?;
    if scan.count() == 0 {
        missing::mention_double_star(&args.filter, cx);
        missing::mention_prefix(state.keys, &request, cx).await;
    }
    Ok(Outcome::DONE)
}

#[derive(Debug)]
pub struct CountOutput {
    pub header: PbResponseHeader,
    pub count: i64,
}

/// The output of `count`.
#[derive(Serialize, JsonSchema)]
pub struct CountDocument {
    /// Response header.
    header: Header,
    /// Number of keys.
    count: i64,
}

impl View for CountOutput {
    fn view(&self) -> CountDocument {
        CountDocument { header: (&Some(self.header)).into(), count: self.count }
    }
}

impl Output for CountOutput {
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        writeln!(out, "{}", self.count)
    }

    fn table(&self) -> Table {
        table!("COUNT" => self.count)
    }
}

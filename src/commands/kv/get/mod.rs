//! `get`: reads keys.

mod leases;
pub mod output;
mod terminal;

use clap::Args;
use etcdtool_client::base::error::{Kind, Reason, ServerError};
use etcdtool_client::base::golang::{boolean, integer};
use etcdtool_client::base::{Outcome, Suggestion, counted, message};
use etcdtool_client::kv::{GetRequest, KeyRange, Pair};
use etcdtool_client::{Error, Result};
use etcdtool_keys::{KeySource, Purpose, ReadMode, Scan, ScanOptions};

use self::leases::LeaseLookup;
use self::output::{GetOutput, GetStyle};
use super::shared::missing;
use super::shared::readable::readable;
use crate::output::{Printer, ShowList};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::{
    FilterOptions, OrderOptions, OutputChoice, ReadRangeOptions, SourceOptions, WhenOptions,
    WriteOut, with_summary,
};

const EXAMPLES: &str = "\
Examples:
  etcdtool get greeting
  etcdtool get config --raw > app.toml          # the value, byte for byte
  etcdtool get --each db/host db/port mode      # these keys, as of one revision
  etcdtool get jobs/ --prefix -o jsonl | jq .value
  etcdtool get jobs/ --prefix --match 'jobs/**/state' --grep '^fail'
  etcdtool get greeting --from backup.db        # needs no server
  etcdtool get greeting --at '2 hours ago' --backups /var/backups/etcd";

/// Follows the scan's own hint for a compaction during the read.
const COMPACTED_HINT: &str = "or continue at later revisions with --consistent=false";

/// Read a key or a range of keys
#[derive(Args, Clone, Debug)]
// --rev accepts negative numbers, because etcdctl does.
#[command(after_help = EXAMPLES, mut_arg("rev", |rev| rev.value_parser(integer::parse)))]
#[command(mut_arg("at", |at| with_summary(at, "Read the last state before TIME (UTC) from --backups")))]
pub struct GetArgs {
    #[command(flatten)]
    keys: ReadRangeOptions,
    #[command(flatten)]
    filter: FilterOptions,
    #[command(flatten)]
    source: SourceOptions,
    /// Read at most N keys
    #[arg(long, value_name = "N", value_parser = integer::parse, default_value_t = 0, hide_default_value = true)]
    limit: i64,
    #[command(flatten)]
    order: OrderOptions,
    /// Print only the keys
    #[arg(long, conflicts_with = "count_only")]
    keys_only: bool,
    /// Print only the number of keys
    #[arg(long)]
    count_only: bool,
    /// Print only the values; for exact bytes, use --raw
    #[arg(long)]
    print_value_only: bool,
    /// Read only keys created at revision N or later
    #[arg(long, value_name = "N", value_parser = integer::parse)]
    pub(crate) min_create_rev: Option<i64>,
    /// Read only keys created at revision N or earlier
    #[arg(long, value_name = "N", value_parser = integer::parse)]
    pub(crate) max_create_rev: Option<i64>,
    /// Read only keys last changed at revision N or later
    #[arg(long, value_name = "N", value_parser = integer::parse)]
    pub(crate) min_mod_rev: Option<i64>,
    /// Read only keys last changed at revision N or earlier
    #[arg(long, value_name = "N", value_parser = integer::parse)]
    pub(crate) max_mod_rev: Option<i64>,
    /// Require etcd 3.7's streaming call
    #[arg(long, conflicts_with = "from")]
    pub(crate) stream: bool,
    /// Set to false to continue after a compaction
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_value = "true",
        default_missing_value = "true", hide_default_value = true, action = clap::ArgAction::Set,
        value_parser = boolean::switch)]
    consistent: bool,
    /// Print the values byte for byte, without separators
    #[arg(long, conflicts_with_all = ["keys_only", "count_only", "null"])]
    raw: bool,
    /// Print Kubernetes objects as YAML, as on a terminal
    #[arg(long, conflicts_with_all = ["raw", "null", "keys_only", "count_only"])]
    decode: bool,
    /// End keys and values with a NUL byte, not a newline
    #[arg(short = '0', long, conflicts_with = "count_only")]
    null: bool,
    /// Exit with code 4 if no key was found
    #[arg(long)]
    exit_code: bool,
}

impl GetArgs {
    /// Whether the command fails if any key of `--each` is missing. That includes printing only
    /// values, because a script could mistake another key's value for the missing one.
    pub fn requires_each(&self) -> bool {
        !self.keys.each().is_empty() && (self.exit_code || self.print_value_only || self.raw)
    }

    pub fn source(&self) -> &SourceOptions {
        &self.source
    }

    /// The request as etcdctl sends it.
    pub fn request(&self) -> Result<GetRequest> {
        let bounds = |name: &str, min: Option<i64>, max: Option<i64>| {
            let min = min.unwrap_or(0);
            let max = max.unwrap_or(0);
            if max > 0 && min > max {
                let message =
                    format!("--min-{name}-rev {min} is greater than --max-{name}-rev {max}");
                return Err(Error::usage(message));
            }
            Ok((min.max(0), max.max(0)))
        };
        Ok(GetRequest {
            limit: self.limit,
            revision: self.source.when.rev.unwrap_or(0).max(0),
            sort: self.order.sort(),
            serializable: self.source.is_serializable(),
            keys_only: self.keys_only,
            count_only: self.count_only,
            create_revision: bounds("create", self.min_create_rev, self.max_create_rev)?,
            mod_revision: bounds("mod", self.min_mod_rev, self.max_mod_rev)?,
            ..GetRequest::of(self.keys.range())
        })
    }

    /// The request, adjusted to fetch what the output needs. `shows_fields` is whether the output
    /// includes each key's lease.
    fn native_request(&self, shows_fields: bool) -> Result<GetRequest> {
        let request = self.request()?;
        let is_filtered = !self.filter.is_empty();
        // Count on the client if there is a filter or a revision bound, because the server's count
        // ignores them.
        let counts_here = self.count_only && (is_filtered || request.has_bounds());
        // Fetch the values if leases are shown, because etcd 3.7 returns leases only together with
        // them.
        let needs_values = self.filter.needs_values() || (self.keys_only && shows_fields);
        Ok(GetRequest {
            limit: if is_filtered || self.count_only { 0 } else { request.limit },
            sort: request.sort.explicit(),
            keys_only: (self.keys_only || counts_here) && !needs_values,
            count_only: self.count_only && !counts_here,
            ..request
        })
    }

    fn read_mode(&self, request: &GetRequest) -> Result<ReadMode> {
        if self.stream && !request.is_streamable() {
            return Err(Error::usage(
                "--stream supports only the default key order, without revision bounds",
            ));
        }
        let is_short =
            request.range.is_single() || !self.keys.each().is_empty() || request.count_only;
        Ok(if self.stream {
            ReadMode::Stream
        } else if is_short || !request.is_streamable() {
            ReadMode::SingleCall
        } else {
            ReadMode::Pages
        })
    }

    /// Whether the command shows keys together with their values, and can find several keys.
    fn lists_values(&self) -> bool {
        let has_other_form =
            self.keys_only || self.count_only || self.print_value_only || self.raw || self.null;
        !has_other_form && !self.keys.range().is_single()
    }

    fn style(&self) -> GetStyle {
        GetStyle {
            keys_only: self.keys_only,
            value_only: self.print_value_only,
            count_only: self.count_only,
        }
    }

    /// The first given flag that has no effect inside a transaction. The patterns have no `..`, so
    /// that a new flag does not compile until it is either listed here or used by `request`.
    pub fn flag_without_effect_in_txn(&self) -> Option<&'static str> {
        let Self {
            keys,
            filter,
            source,
            limit: _,
            order: _,
            keys_only: _,
            count_only: _,
            print_value_only: _,
            min_create_rev: _,
            max_create_rev: _,
            min_mod_rev: _,
            max_mod_rev: _,
            stream: _,
            consistent: _,
            raw,
            decode,
            null,
            exit_code,
        } = self;
        let WhenOptions { rev: _, time, from } = &source.when;

        let flags = [
            (*raw, "--raw"),
            (*null, "--null"),
            (*decode, "--decode"),
            (*exit_code, "--exit-code"),
            (!filter.is_empty(), "--match and --grep"),
            (from.is_some(), "--from"),
            (keys.readable, "--readable"),
            (!keys.each().is_empty(), "--each"),
            (time.at.is_some(), "--at"),
        ];
        flags.into_iter().find_map(|(given, flag)| given.then_some(flag))
    }

    pub(crate) fn check_format(&self, format: Format) -> Result<()> {
        let plain = format.is_plain();
        if let Format::Etcdctl(format) = format
            && self.count_only
            && format != WriteOut::Fields
        {
            return Err(Error::usage("--count-only is only for `--write-out=fields`"));
        }
        if self.print_value_only && !plain {
            return Err(Error::usage("print-value-only is only for `--write-out=simple`"));
        }
        if self.decode && !plain {
            return Err(Error::usage("--decode is for plain output").hint(message!(
                "`{}` can print objects as JSON",
                Suggestion::on_cluster("kube get")
            )));
        }
        if (self.raw || self.null) && !plain {
            return Err(Error::usage("--raw and --null are for plain output: remove -o and -w"));
        }
        Ok(())
    }
}

pub async fn run(args: &GetArgs, cx: &Context, printer: &mut Printer) -> Result<Outcome> {
    check_output(args, printer)?;
    let request = args.native_request(printer.shows_fields())?;
    args.filter.check_range(&request.range)?;
    let read_mode = args.read_mode(&request)?;
    let options = ScanOptions {
        is_consistent: args.consistent,
        ..ScanOptions::new(cx.command_timeout()).with_mode(read_mode)
    };

    printer.check::<GetOutput>()?;
    if args.decode {
        printer.decode_objects();
    }

    let when = args.source.when.get();
    let state = when.open(&request.range, Purpose::Show, &cx.access()).await?;
    let source = state.keys;
    let request = GetRequest { revision: state.revision, ..request };
    let mut scan = start_scan(args, &request, &source, options, cx).await?;
    // Show no progress bar with --raw or --null on a terminal, because it would erase a last line
    // that has no line break.
    if !(printer.is_terminal() && (args.raw || args.null)) {
        scan = scan.with_progress(cx.reporter());
    }

    let printed = show(args, &request, &source, &mut scan, printer).await;
    printed.map_err(|error| {
        if error.is(ServerError::Compacted) { error.add_hint(COMPACTED_HINT) } else { error }
    })?;

    report_missing(args, &request, source, &scan, cx, printer).await
}

/// Refuses flags that do not fit the output format, or each other.
fn check_output(args: &GetArgs, printer: &mut Printer) -> Result<()> {
    let is_plain = args.print_value_only || args.decode || args.raw || args.null;
    let format = if is_plain { printer.requested_format() } else { printer.format() };
    args.check_format(format)?;
    if (args.print_value_only || args.raw) && args.keys.has_duplicates() {
        let message = "a key is given twice with --each, but its value would be printed only once";
        return Err(Error::usage(message));
    }
    Ok(())
}

/// Starts to read the range, each key of `--each`, or each range that `--readable` finds.
async fn start_scan(
    args: &GetArgs,
    request: &GetRequest,
    source: &KeySource,
    options: ScanOptions,
    cx: &Context,
) -> Result<Scan> {
    let each = args.keys.each();
    let mut parts = if args.keys.readable {
        readable(request, cx).await?
    } else if each.is_empty() {
        vec![request.clone()]
    } else {
        let single = |key: &Vec<u8>| GetRequest {
            range: KeyRange::single(key.as_slice()),
            ..request.clone()
        };
        each.iter().map(single).collect()
    };

    let rest = parts.split_off(1);
    let first = parts.into_iter().next().unwrap_or_default();
    let scan = Scan::start(source.clone(), first, options).await?;
    let scan = scan.followed_by(source.clone(), rest, options);
    // The server's count ignores the limit, so a count of filtered keys does, too.
    let limit = if args.count_only { 0 } else { args.limit };
    Ok(scan.filtered(&args.filter.patterns(), limit))
}

/// Prints the keys as entries or as a table for a person, and otherwise in the requested format.
async fn show(
    args: &GetArgs,
    request: &GetRequest,
    source: &KeySource,
    scan: &mut Scan,
    printer: &mut Printer,
) -> Result<()> {
    if args.print_value_only {
        printer.keep_piped_bytes();
    }

    let mut leases = LeaseLookup::new(source, request.revision);
    if args.lists_values()
        && printer.audience().is_person_with(&[OutputChoice::Auto])
        && !printer.is_hex()
    {
        Box::pin(terminal::show_entries(scan, &mut leases, printer)).await
    } else if !args.count_only && printer.audience().is_person_with(&[OutputChoice::Table]) {
        Box::pin(terminal::show_table(args.style(), scan, &mut leases, printer)).await
    } else {
        print(args, request, scan, printer).await
    }
}

/// Reports the keys that were not found or were left out, and decides the exit code.
async fn report_missing(
    args: &GetArgs,
    request: &GetRequest,
    source: KeySource,
    scan: &Scan,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let each = args.keys.each();
    let count = usize::try_from(found(request, scan)).unwrap_or(usize::MAX);
    if count < each.len() {
        let message = missing::some_of_each(count, &each, scan.ranges_with_keys());
        if args.requires_each() {
            return Err(not_found(message, each.len(), scan));
        }
        cx.reporter().status(&message);
        return Ok(Outcome::DONE);
    }

    let none = count == 0;
    if none && args.exit_code {
        return Err(not_found(missing::nothing_found(&request.range, scan), 1, scan));
    }
    if none && printer.audience().is_person() {
        cx.reporter().status(&missing::nothing_found(&request.range, scan));
        missing::mention_double_star(&args.filter, cx);
        missing::mention_prefix(source.clone(), request, cx).await;
    }

    // A script with a terminal sees stderr among its data, so the forms for scripts get no notes.
    let has_notes = printer.audience().is_person_with(&[OutputChoice::Table])
        || (printer.audience().is_person_with(&[OutputChoice::Auto]) && args.lists_values());
    if has_notes && args.keys.has_end() {
        Box::pin(missing::mention_each(source, request, cx)).await;
    }
    if has_notes && scan.more() && !args.count_only {
        printer.note(&limit_note(args, request, scan))?;
    }
    Ok(Outcome::DONE)
}

/// The error for a result with fewer keys than `wanted`. It has no reason if enough keys exist, and
/// only their values or revisions have ruled them out.
fn not_found(message: String, wanted: usize, scan: &Scan) -> Error {
    let is_missing = usize::try_from(scan.candidates()).is_ok_and(|existing| existing < wanted);
    Error::new(Kind::NotFound, message).with_reason(is_missing.then_some(Reason::KeyNotFound))
}

/// The note for a result from which `--limit` has left out keys.
fn limit_note(args: &GetArgs, request: &GetRequest, scan: &Scan) -> String {
    // The server's count ignores filters and revision bounds, so it is the total only without them.
    if args.filter.is_empty() && !request.has_bounds() {
        format!("{} of {} keys (--limit)", scan.keys(), scan.count())
    } else {
        format!("stopped after {} (--limit)", counted(scan.keys(), "key", "keys"))
    }
}

/// The number of keys that a complete scan for this request has found.
fn found(request: &GetRequest, scan: &Scan) -> i64 {
    if request.count_only { scan.count() } else { i64::try_from(scan.keys()).unwrap_or(i64::MAX) }
}

pub(crate) async fn print(
    args: &GetArgs,
    request: &GetRequest,
    scan: &mut Scan,
    printer: &mut Printer,
) -> Result<()> {
    if args.raw || args.null {
        return show_bytes(args, scan, printer).await;
    }
    if args.count_only {
        while scan.next().await?.is_some() {}
        let counted = scan.gather().await?;
        return printer.print(&GetOutput {
            count: found(request, scan),
            style: args.style(),
            ..counted.into()
        });
    }
    show_list(args.style(), scan, printer.list()?).await
}

/// Shows keys as they arrive.
pub(super) async fn show_list(
    style: GetStyle,
    scan: &mut Scan,
    mut show: ShowList<'_, GetOutput>,
) -> Result<()> {
    let mut listed =
        GetOutput { header: Some(*scan.header()).into(), style, ..GetOutput::default() };
    // Read the first chunk before the output begins, so that nothing is printed if that read fails.
    let mut next = scan.next().await?;
    show.begin(&listed)?;
    while let Some(chunk) = next {
        for pair in chunk.pairs() {
            show.item(&listed, pair?)?;
        }
        next = scan.next().await?;
    }
    listed.count = scan.count();
    listed.more = scan.more();
    show.end(&listed)
}

/// Prints the unformatted bytes, for `--raw` and `--null`.
async fn show_bytes(args: &GetArgs, scan: &mut Scan, printer: &mut Printer) -> Result<()> {
    printer.allow_controls();
    while let Some(chunk) = scan.next().await? {
        let mut bytes = Vec::with_capacity(chunk.wire().len());
        for pair in chunk.pairs() {
            add_bytes(args, pair?, &mut bytes);
        }
        printer.chunk(&bytes)?;
    }
    Ok(())
}

fn add_bytes(args: &GetArgs, pair: Pair<'_>, bytes: &mut Vec<u8>) {
    if args.raw {
        bytes.extend_from_slice(pair.value);
        return;
    }
    if !args.print_value_only {
        bytes.extend_from_slice(pair.key);
        bytes.push(0);
    }
    if !args.keys_only {
        bytes.extend_from_slice(pair.value);
        bytes.push(0);
    }
}

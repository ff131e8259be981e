//! `snapshot save`: fetches the database of a member.

mod encoding;
pub mod output;
mod source;

use std::cell::Cell;
use std::time::Instant;

use clap::Args;
use etcd_client::proto::PbStatusResponse;

pub use self::encoding::EncodingOptions;
use self::output::SnapshotSaveOutput;
pub(in crate::commands) use self::source::Source;
use etcdtool_backups::Address;
use etcdtool_backups::save::{self, Check, Destination, Encoded, Fetched, Spool};
use etcdtool_backups::store::Bucket;
use etcdtool_client::base::error::{Kind, Stage};
use etcdtool_client::base::files::{Encoding, Form, OutputTarget, is_stdout};
use etcdtool_client::base::process::Signals;
use etcdtool_client::base::{Outcome, Refusal, Suggestion, go_duration, message, readable_size};
use etcdtool_client::{Connection, Deadline, Endpoint, Error, Result};
use etcdtool_keys::kubernetes::is_of_kubernetes;

use crate::commands::shared::overwrite::{Content, OverwriteOptions};
use crate::output::Printer;
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::OutputChoice;

const EXAMPLES: &str = "\
Examples:
  etcdtool snapshot save backup.db
  etcdtool snapshot save backup.db --endpoints a:2379,b:2379   # a healthy one
  etcdtool snapshot save - | zstd > backup.db.zst
  etcdtool snapshot save s3://backups/etcd.db.zst.age --compress \\
    --encrypt-to \"$(age-keygen -y key.txt)\"

The checksum that etcd sends is verified. FILE appears only once it is complete, and only its
owner may read it. On a terminal, you are asked before an existing file is replaced. With -, the
data has already been written when the checksum arrives; exit code 1 if it turns out to be damaged.
There is no time limit except --command-timeout.

Exit code 6 if the snapshot was saved, but may be old or wrong: no member has confirmed that it is
up to date, or a CORRUPT alarm is raised and no majority has confirmed its data.";

/// Save a snapshot of the database to a file
///
/// With several endpoints, it uses a healthy member that has caught up, preferably a follower. If
/// none of the endpoints qualifies, it tries the other members in the member list.
#[derive(Args, Clone, Debug)]
#[command(after_help = EXAMPLES)]
pub struct SaveArgs {
    /// File to write, s3://BUCKET/PATH or az://CONTAINER/PATH; - for standard output
    #[arg(value_name = "FILE", value_hint = clap::ValueHint::AnyPath)]
    pub(crate) file: Address,
    #[command(flatten)]
    overwrite: OverwriteOptions,
    #[command(flatten)]
    encoding: EncodingOptions,
    /// Save without encryption even if FILE ends with .age
    #[arg(long)]
    force: bool,
}

pub(crate) async fn run_save(
    args: &SaveArgs,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    let encoding = args.encoding.encoding(cx.environment())?;
    let object = cx.storage().bucket(&args.file)?;
    let name = args.file.to_string();
    if name.ends_with(".age") && !encoding.form().is_encrypted {
        let danger = "the name ends with .age, but the snapshot is not encrypted";
        Refusal::new(danger, "add --encrypt-to, or use another name")
            .unless_forced(args.force, cx.reporter())?;
    }
    if let Some(object) = &object {
        check_object_name(&name)?;
        args.overwrite.confirm_object(object, cx)?;
    } else {
        args.overwrite.confirm(args.file.file(), Content::Snapshot, None, cx)?;
    }
    // On a signal, `save` is dropped and removes the unfinished file.
    let saved = save(args, object.as_ref(), &encoding, cx, printer);
    let source = Signals::for_command()?.until_signal(saved).await?;
    Outcome::unless(source.failure())
}

fn check_object_name(url: &str) -> Result<()> {
    if url.ends_with('/') {
        return Err(Error::usage(format!("{url} is not an object name")).hint(message!(
            "add an object name, or use `{}`, which generates one",
            Suggestion::on_cluster("backup create")
        )));
    }
    Ok(())
}

/// Saves the snapshot, and returns the member that has sent it.
async fn save(
    args: &SaveArgs,
    object: Option<&Bucket>,
    encoding: &Encoding,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Source> {
    let file = args.file.as_written();
    if args.file == Address::Stdin || is_stdout(file) {
        return write_to_stdout(encoding, cx, printer).await;
    }

    printer.check::<SnapshotSaveOutput>()?;
    let mut destination = match object {
        Some(object) => Destination::Object(Box::new(args.overwrite.upload(object).await?)),
        None => Destination::Local(args.overwrite.open(file).await?),
    };

    let start = Instant::now();
    let source = Source::current(cx).await?;
    let endpoint = source.endpoint.clone();
    let status = source.status.clone();
    let fetched = match (&mut destination, encoding.form()) {
        (Destination::Local(OutputTarget::File(draft)), Form::PLAIN) => {
            let save =
                async |connection: Connection| save::save(&connection, cx.reporter(), draft).await;
            within_timeout(&endpoint, cx, save).await?
        }
        (Destination::Local(OutputTarget::Stream(stream)), Form::PLAIN) => {
            copy(&endpoint, cx, async |bytes| stream.write(bytes)).await?
        }
        (destination, _) => {
            let write = async |bytes: &[u8]| destination.write(bytes).await;
            encode(&endpoint, (encoding, Check::Checksum), cx, write).await?.fetched
        }
    };
    destination.finish().await?;

    source.warn_of_doubts(cx);
    report(&endpoint, &status, &fetched, cx);
    if cx.reporter().is_human_readable() && status.leader != 0 {
        mention_kubernetes(&endpoint, cx).await;
    }
    let sender = Some((endpoint, status));
    printer.print(&SnapshotSaveOutput::new(file, sender, fetched, start.elapsed()))?;
    Ok(source)
}

async fn write_to_stdout(
    encoding: &Encoding,
    cx: &Context,
    printer: &mut Printer,
) -> Result<Source> {
    let plain = [OutputChoice::Auto, OutputChoice::Plain].map(Format::Ours);
    if !plain.contains(&printer.requested_format()) {
        return Err(Error::usage(
            "with -, standard output contains only the snapshot: remove -o or -w",
        ));
    }
    if printer.is_terminal() {
        return Err(Error::usage("a snapshot can't be written to a terminal")
            .hint("specify a file, or redirect standard output"));
    }
    let source = Source::current(cx).await?;
    let endpoint = source.endpoint.clone();
    let status = source.status.clone();
    let write = async |bytes: &[u8]| printer.chunk(bytes);
    let fetched = match encoding.form() {
        Form::PLAIN => copy(&endpoint, cx, write).await?,
        _ => encode(&endpoint, (encoding, Check::Checksum), cx, write).await?.fetched,
    };
    source.warn_of_doubts(cx);
    report(&endpoint, &status, &fetched, cx);
    Ok(source)
}

/// Passes each chunk of a snapshot to `write`, with the checksum at the end.
async fn copy(
    endpoint: &Endpoint,
    cx: &Context,
    write: impl AsyncFnMut(&[u8]) -> Result<()>,
) -> Result<Fetched> {
    let copy = async |connection: Connection| save::copy(&connection, cx.reporter(), write).await;
    within_timeout(endpoint, cx, copy).await
}

/// Passes a snapshot to `write` in large chunks, compressed and encrypted as requested. A slow
/// `write` does not hold up the member, as long as the snapshot can be buffered in a temporary
/// file.
pub(in crate::commands) async fn encode(
    endpoint: &Endpoint,
    how: (&Encoding, Check<'_>),
    cx: &Context,
    write: impl AsyncFnMut(&[u8]) -> Result<()>,
) -> Result<Encoded> {
    let is_waiting_for_receiver = Cell::new(false);
    let connection = cx.connector().endless_connection_to(endpoint.clone());
    let fetch = async |spool: &mut Spool| {
        let add = async |bytes: &[u8]| {
            is_waiting_for_receiver.set(true);
            let added = spool.add(bytes).await;
            is_waiting_for_receiver.set(false);
            added
        };
        let encoded = save::encode(&connection, cx.reporter(), how, add).await;
        is_waiting_for_receiver.set(true);
        encoded
    };

    let deadline = snapshot_deadline(cx);
    match deadline.limit(save::spooled(cx.reporter(), fetch, write)).await {
        Some(encoded) => encoded,
        None if is_waiting_for_receiver.get() => Err(slow_receiver(deadline)),
        None => Err(slow_member(endpoint, deadline)),
    }
}

/// Runs `work` on a connection to the endpoint, with a timeout only if --command-timeout was given.
pub(in crate::commands) async fn within_timeout<T>(
    endpoint: &Endpoint,
    cx: &Context,
    work: impl AsyncFnOnce(Connection) -> Result<T>,
) -> Result<T> {
    let deadline = snapshot_deadline(cx);
    let connection = cx.connector().endless_connection_to(endpoint.clone());
    let fetched = deadline.limit(work(connection)).await;
    fetched.unwrap_or_else(|| Err(slow_member(endpoint, deadline)))
}

fn snapshot_deadline(cx: &Context) -> Deadline {
    cx.settings().connection.explicit_timeout().map_or(Deadline::never(), Deadline::in_real_time)
}

fn slow_member(endpoint: &Endpoint, deadline: Deadline) -> Error {
    let message = format!("it did not finish within {}", go_duration(deadline.allowed()));
    let error = Error::new(Kind::Unreachable, "taking the snapshot failed");
    error.cause(Stage::Timeout, Some(endpoint.as_str().to_owned()), message)
}

fn slow_receiver(deadline: Deadline) -> Error {
    let message = format!(
        "the receiver did not read the whole snapshot within {}",
        go_duration(deadline.allowed())
    );
    Error::new(Kind::Unreachable, "storing the snapshot failed")
        .cause(Stage::Timeout, None, message)
        .hint("check the command or storage that receives the snapshot, or raise --command-timeout")
}

/// For a Kubernetes cluster, reminds the user of the other files that a restore needs.
pub(in crate::commands) async fn mention_kubernetes(endpoint: &Endpoint, cx: &Context) {
    let connection = cx.connector().endless_connection_to(endpoint.clone());
    let prefix = cx.settings().etcd_prefix.as_deref();
    if cx.reporter().shows_status() && Box::pin(is_of_kubernetes(&connection, prefix)).await {
        cx.reporter().status(&message!(
            "a Kubernetes restore also needs the cluster's CA, its service account key and its EncryptionConfiguration, which are not in the snapshot: save them separately; see `{}`",
            Suggestion::local("help kubernetes")
        ));
    }
}

fn report(endpoint: &Endpoint, status: &PbStatusResponse, fetched: &Fetched, cx: &Context) {
    let revision = status.header.as_ref().map_or(0, |header| header.revision);
    let size = readable_size(fetched.size);
    cx.reporter()
        .status(&format!("from {endpoint} at revision {revision}: {size}, checksum verified"));
}

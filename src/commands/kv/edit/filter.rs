//! `edit KEY -- FILTER`: passes the value through a command, and writes the result unless the key
//! has changed.

use std::collections::{HashMap, HashSet};
use std::ffi::OsString;
use std::io;
use std::process::Stdio;
use std::time::{Duration, Instant};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::error::Kind;
use etcdtool_client::base::{Outcome, Refusal, printable, process};
use etcdtool_client::{Error, Result};
use etcdtool_keys::records::syntax::Syntax;
use tokio::io::{AsyncReadExt, AsyncWriteExt};

use super::step::{
    SAME, binary_warning, difference, exists, missing, mistake, put_if_unchanged, read,
    refuse_object,
};
use super::{EditArgs, confirm};
use crate::commands::kv::put::output::PutOutput;
use crate::output::Printer;
use crate::output::json_text::{OneLine, Token, tokens};
use crate::settings::Format;
use crate::settings::context::Context;
use crate::settings::options::bytes_of;

/// `edit -- FILTER` gives up after this number of conflicts with other writers.
const MAX_ATTEMPTS: u32 = 200;
/// Maximum delay after a conflict.
const MAX_DELAY: Duration = Duration::from_secs(1);
/// The limit for a filter's output, which stops a filter that prints forever. It is far more than
/// etcd accepts by default.
const MAX_OUTPUT: usize = 64 << 20;

pub(super) async fn run(
    args: &EditArgs,
    key: &[u8],
    filter: &[OsString],
    cx: &Context,
    printer: &mut Printer,
) -> Result<Outcome> {
    process::check_command(filter)?;

    let mut connection = cx.endless_connection();
    for attempt in 1..=MAX_ATTEMPTS {
        let start = Instant::now();
        let (current, header) = read(key, &connection.with_command_timeout()).await?;
        let current = current.or_else(|| default(args, key)).ok_or_else(|| {
            missing(key).hint("use --default VALUE to pass VALUE to the filter and create the key")
        })?;
        refuse_object(&current)?;

        let value = in_form_of(&current.value, apply(filter, &current.value).await?);
        if value == current.value && exists(&current) {
            cx.reporter().status(SAME);
            let has_output = matches!(printer.format(), Format::Ours(_)) && !args.guard.dry_run;
            let unchanged = has_output.then(|| PutOutput::refused(header, None));
            return finish(args, &value, unchanged, printer);
        }

        let mut mistake = new_mistake(&current, &value);
        let damage = json_damage(&current.value, &value)
            .or_else(|| mistake.take_if(|_| !may_be_plain_text(&current.value)));
        if let Some(damage) = damage {
            Refusal::new(damage, "fix the filter; use --dry-run --force to see what it changes")
                .unless_forced(args.force, cx.reporter())?;
        }
        let mistake = mistake.or_else(|| binary_warning(&current));
        if !confirm(args, &difference(&current, &value), mistake, cx, printer).await? {
            return finish(args, &value, None, printer);
        }
        if args.asks(cx) {
            connection = cx.connection_after_prompt();
        }

        // Retry only after a failed condition, which proves that nothing was written. Retrying
        // after a lost response could apply the filter twice.
        let put = put_if_unchanged(&current, &value, &connection.with_command_timeout()).await?;
        if put.written {
            return finish(args, &value, Some(put), printer);
        }

        let conflict = "another client has changed the key: running the filter again";
        if args.asks(cx) {
            cx.reporter().status(conflict);
        } else {
            cx.reporter().detail(conflict);
        }
        // Attempts conflict while they overlap, so the delay is a multiple of their duration.
        let longest = MAX_DELAY.min(start.elapsed().saturating_mul(4 * attempt));
        tokio::time::sleep(longest.mul_f64(fastrand::f64())).await;
    }

    let key = printable(key);
    let message = format!(
        "not written: other clients have changed '{key}' during each of {MAX_ATTEMPTS} attempts"
    );
    Err(Error::new(Kind::ConditionNotMet, message))
}

/// Prints the new value if it is requested, and otherwise the result of the write, if there is one.
fn finish(
    args: &EditArgs,
    value: &[u8],
    put: Option<PutOutput>,
    printer: &mut Printer,
) -> Result<Outcome> {
    if args.new_value.is_requested() {
        args.new_value.print(value, printer)?;
    } else if let Some(put) = put {
        printer.print(&put)?;
    }
    Ok(Outcome::DONE)
}

/// The stand-in for a missing key, with the value of `--default`.
fn default(args: &EditArgs, key: &[u8]) -> Option<PbKeyValue> {
    Some(PbKeyValue {
        key: key.to_vec(),
        value: bytes_of(args.default.as_ref()?),
        ..PbKeyValue::default()
    })
}

/// Runs the filter, and returns its output.
async fn apply(filter: &[OsString], value: &[u8]) -> Result<Vec<u8>> {
    let [program, arguments @ ..] = filter else {
        return Err(Error::usage("no filter"));
    };
    let name = program.to_string_lossy();
    let failed = |error: io::Error| {
        Error::failed(format!("cannot run {name}")).local_cause(error.to_string())
    };
    let unwritten = |reason: &str| Error::failed(format!("nothing was written: {name} {reason}"));

    let mut command = process::command(program, arguments);
    command.stdin(Stdio::piped()).stdout(Stdio::piped());
    let mut child = command.spawn().map_err(failed)?;
    let stdin = child.stdin.take();
    let stdout = child.stdout.take();

    let write = async {
        if let Some(mut stdin) = stdin {
            // Ignore write errors, because a filter may exit without reading its input.
            let _ = stdin.write_all(value).await;
        }
        Ok(())
    };
    let read = async {
        let mut output = Vec::new();
        if let Some(stdout) = stdout {
            let mut limited = stdout.take(MAX_OUTPUT as u64 + 1);
            limited.read_to_end(&mut output).await.map_err(failed)?;
        }
        if output.len() > MAX_OUTPUT {
            return Err(unwritten(&format!("printed more than {} MiB", MAX_OUTPUT >> 20)));
        }
        Ok(output)
    };
    let ((), output) = tokio::try_join!(write, read)?;

    match process::exit_code(child.wait().await.map_err(failed)?) {
        0 if output.trim_ascii().is_empty() => Err(unwritten("printed nothing")),
        0 => Ok(output),
        code => Err(unwritten(&format!("exited with code {code}"))),
    }
}

/// Removes the line breaks that filters add: inside JSON that was on one line, and at the end of a
/// text that had none.
fn in_form_of(before: &[u8], output: Vec<u8>) -> Vec<u8> {
    let (Ok(before), Ok(text)) = (str::from_utf8(before), str::from_utf8(&output)) else {
        return output;
    };
    if let Some(json) = OneLine::of(before).and_then(|form| form.compact(text)) {
        return json.into_bytes();
    }
    // Leave binary data alone, because a newline byte in it may be part of a number.
    if before.contains(|it: char| it.is_control() && !it.is_whitespace()) {
        return output;
    }
    if before.ends_with('\n') {
        return output;
    }
    match text.strip_suffix('\n') {
        Some(line) if before.ends_with('\r') => line.into(),
        Some(line) => line.trim_suffix('\r').into(),
        None => output,
    }
}

/// The first syntax error in `value`, if the current value is a valid document.
fn new_mistake(current: &PbKeyValue, value: &[u8]) -> Option<String> {
    let syntax = Syntax::of(str::from_utf8(&current.value).ok()?)?;
    mistake(syntax, &String::from_utf8_lossy(value))
}

/// Whether the value may be a document only by chance, as `PORT=80` of a .env file is TOML, and the
/// line `Maintenance: Sunday` is YAML.
fn may_be_plain_text(value: &[u8]) -> bool {
    let text = String::from_utf8_lossy(value);
    match Syntax::of(&text) {
        Some(Syntax::Toml) => !text.contains(" = "),
        Some(Syntax::Yaml) => text.lines().count() == 1,
        Some(Syntax::Json) | None => false,
    }
}

/// Describes how the filter has probably damaged a JSON object, array or integer: `jq .port` prints
/// only one field, and many programs round large numbers.
fn json_damage(before: &[u8], after: &[u8]) -> Option<String> {
    let before = str::from_utf8(before).ok()?;
    let after = str::from_utf8(after).unwrap_or_default();
    let is_document = |text| Syntax::of(text) == Some(Syntax::Json);
    if !is_document(before) {
        before.trim().parse::<i128>().ok()?;
    } else if !is_document(after) {
        return Some("the value is no longer a JSON object or array".to_owned());
    }
    let old = literals(before);
    let new = literals(after);
    // Only integers from 2^53 on can be rounded, because smaller ones are exact in floating point.
    let large = |literal: &str| {
        let number = literal.parse::<f64>().ok()?;
        (number.abs() >= 2_f64.powi(53)).then(|| number.to_bits())
    };
    let added: HashMap<_, _> =
        new.difference(&old).filter_map(|it| Some((large(it)?, it))).collect();
    let mut integers = old.difference(&new).filter(|it| !it.contains(['.', 'e', 'E']));
    integers.find_map(|integer| {
        let rounded = added.get(&large(integer)?)?;
        Some(format!("the filter has probably rounded {integer} to {rounded}"))
    })
}

fn literals(json: &str) -> HashSet<&str> {
    tokens(json).filter(|(token, _)| *token == Token::Literal).map(|(_, text)| text).collect()
}

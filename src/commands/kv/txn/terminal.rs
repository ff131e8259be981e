//! The result of `txn` for a person: which branch ran, and what each of its requests did.

use std::io::{self, Write};

use etcd_client::proto::{PbKeyValue, PbRangeResponse, PbTxnOpResponse, PbTxnResponse};
use etcdtool_auth::scope::Scope;
use etcdtool_client::base::counted;
use etcdtool_client::kv::{GetRequest, KeyRange, Operation, Pair, TxnRequest};
use unicode_width::UnicodeWidthStr;

use crate::output::entry::LargeBinary;
use crate::output::{Cell, Table, Text, Tone, entry, literal, table};

/// A request, or one of the keys that it has returned.
struct Line<'a> {
    request: &'static str,
    keys: String,
    result: LineResult<'a>,
}

enum LineResult<'a> {
    Sentence(String),
    Value(&'a PbKeyValue),
}

/// Writes the headline, and then the table if it fits whole, or else each value below its request.
pub(super) fn write(
    request: &TxnRequest,
    response: &PbTxnResponse,
    out: &mut Text<'_>,
) -> io::Result<()> {
    write_headline(request, response, out)?;
    let lines = lines(request, response);
    let table = table(request, response);
    if lines.iter().all(Line::is_one_line) && out.fits_whole(&table) {
        return out.table(table);
    }
    let large = if request.has_writes() { LargeBinary::Whole } else { LargeBinary::Beginning };
    lines.iter().try_for_each(|line| line.write(out, large))
}

pub(super) fn write_headline(
    request: &TxnRequest,
    response: &PbTxnResponse,
    out: &mut Text<'_>,
) -> io::Result<()> {
    let (verdict, tone) = if !response.succeeded {
        ("a condition did not hold", Tone::Bad)
    } else if request.compares.is_empty() {
        ("no conditions", Tone::Plain)
    } else {
        ("the conditions held", Tone::Good)
    };
    out.in_tone(tone, |out| write!(out, "{verdict}"))?;
    let revision = response.header.unwrap_or_default().revision;
    writeln!(out, "; revision {revision}")
}

pub(super) fn table(request: &TxnRequest, response: &PbTxnResponse) -> Table {
    // Running a transaction again with `-o wide` would repeat its writes, so its values are cut
    // only if it has none.
    let may_cut = !request.has_writes();
    let table = table!(lines(request, response), |line| {
        "REQUEST" => line.request,
        "KEY" => Cell::unwrapped(&line.keys),
        "RESULT" => match &line.result {
            LineResult::Sentence(sentence) => Cell::unwrapped(sentence),
            LineResult::Value(kv) if may_cut => Cell::value(&kv.value),
            LineResult::Value(kv) => Cell::whole_value(&kv.value),
        },
    });
    table.if_empty("no request ran")
}

fn lines<'a>(request: &TxnRequest, response: &'a PbTxnResponse) -> Vec<Line<'a>> {
    let operations = if response.succeeded { &request.success } else { &request.failure };
    let mut lines = Vec::new();
    for (operation, response) in operations.iter().zip(&response.responses) {
        match (operation, &response.response) {
            (Operation::Put(put), Some(PbTxnOpResponse::ResponsePut(response))) => {
                lines.push(Line::sentence("put", literal::key(&put.key), "written"));
                lines.extend(response.prev_kv.iter().map(Line::previous));
            }
            (Operation::Delete(delete), Some(PbTxnOpResponse::ResponseDeleteRange(response))) => {
                let deleted = format!("deleted {}", counted(response.deleted, "key", "keys"));
                lines.push(Line::sentence("del", describe(&delete.range), deleted));
                lines.extend(response.prev_kvs.iter().map(Line::previous));
            }
            (Operation::Get(get), Some(PbTxnOpResponse::ResponseRange(response))) => {
                add_read(get, response, &mut lines);
            }
            _ => lines.push(Line::sentence("?", "", "(unexpected response)")),
        }
    }
    lines
}

/// Adds the lines of a get. Results that are not values are in parentheses, and a value that looks
/// like them is quoted.
fn add_read<'a>(get: &GetRequest, response: &'a PbRangeResponse, lines: &mut Vec<Line<'a>>) {
    let mut note = |text: String| lines.push(Line::sentence("get", describe(&get.range), text));
    if get.count_only {
        return note(format!("({})", counted(response.count, "key", "keys")));
    }
    if response.kvs.is_empty() {
        let keys = if get.range.is_single() { "key" } else { "keys" };
        return note(format!("(no such {keys})"));
    }
    for kv in &response.kvs {
        lines.push(Line {
            request: "get",
            keys: literal::key(&kv.key).into_owned(),
            result: if get.keys_only {
                LineResult::Sentence("(exists)".to_owned())
            } else {
                LineResult::Value(kv)
            },
        });
    }
    if response.more {
        lines.push(Line::sentence(
            "get",
            describe(&get.range),
            format!("(stopped after {}: --limit)", counted(response.kvs.len(), "key", "keys")),
        ));
    }
}

fn describe(range: &KeyRange) -> String {
    match range.end() {
        Some(end) => Scope::of(range.key(), end).describe(range.key(), end),
        None => literal::key(range.key()).into_owned(),
    }
}

impl<'a> Line<'a> {
    fn sentence(request: &'static str, keys: impl Into<String>, text: impl Into<String>) -> Self {
        Self { request, keys: keys.into(), result: LineResult::Sentence(text.into()) }
    }

    /// The line for a value that a request has overwritten or deleted.
    fn previous(kv: &'a PbKeyValue) -> Self {
        Self {
            request: "was",
            keys: literal::key(&kv.key).into_owned(),
            result: LineResult::Value(kv),
        }
    }

    fn is_one_line(&self) -> bool {
        match self.result {
            LineResult::Sentence(_) => true,
            LineResult::Value(kv) => entry::is_one_line(&kv.value),
        }
    }

    /// Writes a headline, with a long value below it.
    fn write(&self, out: &mut Text<'_>, large: LargeBinary) -> io::Result<()> {
        let headline = format!("{}  {}", self.request, self.keys);
        out.in_tone(Tone::Heading, |out| write!(out, "{headline}"))?;
        match &self.result {
            // Without columns, only the parentheses show that this is not a value.
            LineResult::Sentence(sentence) => {
                writeln!(out, "  ({})", sentence.trim_matches(['(', ')']))
            }
            LineResult::Value(kv) => {
                entry::write_value(out, headline.width(), Pair::from(*kv), large)
            }
        }
    }
}

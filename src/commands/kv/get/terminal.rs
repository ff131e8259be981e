//! `get` for a person: keys with their values, and with the time at which they expire.

use std::io::{self, Write};
use std::pin::pin;
use std::time::Duration;

use etcd_client::proto::PbKeyValue;
use etcdtool_client::kv::Pair;
use etcdtool_client::{Deadline, Result};
use etcdtool_keys::Scan;

use super::leases::LeaseLookup;
use super::output::{GetOutput, GetStyle};
use crate::output::key_value::LeaseTimes;
use crate::output::{Cell, Printer, Text, Tone, entry, literal, table};

/// The default output is a table only for a result with at most this many keys and bytes, because a
/// table needs all rows first.
const MAX_KEYS: usize = 1000;
const MAX_BYTES: usize = 1 << 20;
/// How long the first keys wait for further keys before they are shown.
const MAX_DELAY: Duration = Duration::from_millis(300);

/// `-o table`: one row for each key.
pub(super) async fn show_table(
    style: GetStyle,
    scan: &mut Scan,
    leases: &mut LeaseLookup,
    printer: &mut Printer,
) -> Result<()> {
    let mut show = printer.list::<GetOutput>()?;
    let mut listed = GetOutput {
        style,
        lease_times: leases.is_active().then(LeaseTimes::default),
        ..GetOutput::default()
    };
    show.begin(&listed)?;

    let mut delay = Deadline::never();
    loop {
        let mut next = pin!(scan.next());
        let chunk = match delay.limit(&mut next).await {
            Some(chunk) => chunk,
            None => {
                show.flush()?;
                delay = Deadline::never();
                next.await
            }
        };
        let Some(chunk) = chunk? else {
            return show.end(&listed);
        };

        leases.add(&chunk).await?;
        if let Some(times) = &mut listed.lease_times {
            times.clone_from(&leases.times);
        }
        for pair in chunk.pairs() {
            show.item(&listed, pair?)?;
            delay = delay.or(MAX_DELAY);
        }
    }
}

/// The default output: a table if all values fit whole, and otherwise each key as a heading above
/// its value.
pub(super) async fn show_entries(
    scan: &mut Scan,
    leases: &mut LeaseLookup,
    printer: &mut Printer,
) -> Result<()> {
    // The keys that are not shown yet. Once the first key is shown, it is too late for a table.
    let mut waiting: Vec<PbKeyValue> = Vec::new();
    let mut waiting_bytes = 0;
    let mut can_be_table = true;
    let mut delay = Deadline::never();

    loop {
        let mut next = pin!(scan.next());
        let chunk = match delay.limit(&mut next).await {
            Some(chunk) => chunk,
            None => {
                can_be_table = false;
                delay = Deadline::never();
                show_waiting(&mut waiting, &leases.times, printer)?;
                next.await
            }
        };
        let chunk = match chunk {
            Ok(Some(chunk)) => chunk,
            Ok(None) => break,
            Err(error) => {
                show_waiting(&mut waiting, &leases.times, printer)?;
                return Err(error);
            }
        };

        leases.add(&chunk).await?;
        waiting_bytes += chunk.wire().len();
        can_be_table &= waiting.len() + chunk.len() <= MAX_KEYS && waiting_bytes <= MAX_BYTES;
        for pair in chunk.pairs() {
            waiting.push(pair?.into());
        }

        if !can_be_table {
            show_waiting(&mut waiting, &leases.times, printer)?;
        } else if !waiting.is_empty() {
            delay = delay.or(MAX_DELAY);
        }
    }

    printer.text(|out| write_complete(&waiting, &leases.times, out))
}

fn show_waiting(
    waiting: &mut Vec<PbKeyValue>,
    times: &LeaseTimes,
    printer: &mut Printer,
) -> Result<()> {
    let kvs = std::mem::take(waiting);
    printer.text_part(|out| write_entries(&kvs, times, out))
}

/// Writes a result of which nothing was shown before.
fn write_complete(kvs: &[PbKeyValue], times: &LeaseTimes, out: &mut Text<'_>) -> io::Result<()> {
    let table = table!(kvs, |kv| {
        "KEY" => Cell::key(&kv.key),
        "TTL" => times.cell(kv.lease),
        "VALUE" => Cell::value(&kv.value),
    });
    let table = table.optional("TTL").if_empty("");
    if kvs.iter().all(|kv| entry::is_one_line(&kv.value)) && out.fits_whole(&table) {
        out.table(table)
    } else {
        write_entries(kvs, times, out)
    }
}

fn write_entries(kvs: &[PbKeyValue], times: &LeaseTimes, out: &mut Text<'_>) -> io::Result<()> {
    for kv in kvs {
        out.in_tone(Tone::Heading, |out| write!(out, "{}", literal::key(&kv.key)))?;
        if let Some(remark) = times.remark(kv.lease) {
            out.in_tone(Tone::Dim, |out| write!(out, "   {remark}"))?;
        }
        writeln!(out)?;
        entry::write_below(out, Pair::from(kv))?;
    }
    Ok(())
}

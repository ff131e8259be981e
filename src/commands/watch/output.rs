//! The output of `watch`.

use std::borrow::Cow;
use std::io::{self, Write};

use etcdtool_client::kv::Pair;
use etcdtool_client::watch::{DELETE, Event, PUT, WatchResponse};
use etcdtool_keys::watch::Gap;
use jiff::Timestamp;
use schemars::JsonSchema;
use serde::{Serialize, Serializer};
use unicode_width::UnicodeWidthStr;

use crate::output::entry::{LargeBinary, write_key_value};
use crate::output::etcdctl::{self, fields};
use crate::output::key_value::KeyValue;
use crate::output::{Cell, Header, Lines, Output, Table, Text, Tone, View, entry, literal};
use crate::settings::options::WriteOut;

/// Events, a progress notification (a response without events), or a gap.
#[derive(Debug)]
pub struct WatchOutput {
    /// From the server, or synthetic.
    pub response: WatchResponse,
    /// Whether the events were derived from a list of the keys, instead of being the actual
    /// changes.
    pub synthetic: bool,
    /// Revisions missing before the next response.
    pub gap: Option<Gap>,
    /// When the response was received, with `--timestamps`.
    pub time: Option<Timestamp>,
}

impl WatchOutput {
    pub fn seen(response: WatchResponse) -> Self {
        Self { response, synthetic: false, gap: None, time: None }
    }

    /// The time with a fixed width, so that lines sort by it.
    fn time_text(&self) -> Option<String> {
        self.time.map(|time| format!("{time:.3}"))
    }

    /// The time and a space before the first line of an event; empty without `--timestamps`.
    fn time_prefix(&self) -> String {
        self.time_text().map(|time| time + " ").unwrap_or_default()
    }
}

/// A response to `watch`. With jsonl each event is a line.
#[derive(Serialize, JsonSchema)]
pub struct WatchDocument<'a> {
    /// Response header.
    header: Header,
    /// The events, in their order; none for a progress notification or a gap. Synthetic events are
    /// ordered by key.
    #[schemars(with = "Vec<EventView<'a>>")]
    events: Events<'a>,
    /// The missing revisions, for a gap.
    gap: Option<Gap>,
    /// When the response was received, in RFC 3339; null without `--timestamps`.
    time: Option<String>,
}

/// Serializes the events one at a time, to save memory.
struct Events<'a>(&'a WatchOutput);

impl WatchOutput {
    fn event_views(&self) -> impl Iterator<Item = EventView<'_>> {
        self.response.events.iter().map(|event| EventView {
            time: self.time_text(),
            r#type: match event.r#type {
                PUT => "put".into(),
                DELETE => "delete".into(),
                other => other.to_string().into(),
            },
            synthetic: self.synthetic,
            kv: event.kv.as_ref().map(|kv| KeyValue::new(kv, true)),
            prev_kv: event.prev_kv.as_ref().map(|kv| KeyValue::new(kv, true)),
        })
    }
}

impl Serialize for Events<'_> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.event_views())
    }
}

/// An event.
#[derive(Serialize, JsonSchema)]
struct EventView<'a> {
    /// `put` or `delete`.
    r#type: Cow<'static, str>,
    /// Whether the event is the result of a list after a gap, rather than an actual change. A put
    /// then has the current value, and a delete the revision of the list.
    synthetic: bool,
    /// The key and its new value.
    kv: Option<KeyValue<'a>>,
    /// The previous key and value, with `--prev-kv` and if they are not compacted.
    prev_kv: Option<KeyValue<'a>>,
    /// When the event was received, in RFC 3339; null without `--timestamps`.
    time: Option<String>,
}

/// A line of jsonl that is not an event.
#[derive(Serialize)]
struct Line {
    #[serde(flatten)]
    notice: Notice,
    time: Option<String>,
}

#[derive(Serialize)]
#[serde(tag = "type", rename_all = "snake_case")]
enum Notice {
    Gap(Gap),
    Progress { revision: i64 },
}

impl WatchOutput {
    /// Each event as a line of JSON.
    pub fn event_lines(&self) -> impl Iterator<Item = Vec<u8>> {
        self.event_views().map(|view| {
            let mut line = serde_json::to_vec(&view).unwrap_or_default();
            line.push(b'\n');
            line
        })
    }

    /// `put` or `delete`, and whether the event is synthetic.
    fn change(&self, event: &Event) -> String {
        let mark = if self.synthetic { " (synthetic)" } else { "" };
        event_type(event).to_lowercase() + mark
    }

    fn revision(&self) -> i64 {
        self.response.header.map_or(0, |header| header.revision)
    }
}

impl View for WatchOutput {
    fn view(&self) -> WatchDocument<'_> {
        WatchDocument {
            time: self.time_text(),
            header: (&self.response.header).into(),
            events: Events(self),
            gap: self.gap,
        }
    }
}

impl Output for WatchOutput {
    const WRITE_OUT: &'static [WriteOut] = etcdctl::NO_TABLE;
    const HAS_STREAMED_TABLE: bool = true;

    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let time = self.time_prefix();
        if let Some(gap) = self.gap {
            return writeln!(out, "{time}gap: {}", describe_gap(gap));
        }
        if self.response.events.is_empty() {
            return writeln!(out, "{time}progress notify: {}", self.revision());
        }
        let mark = if self.synthetic { " (synthetic)" } else { "" };
        write_events(out, &self.response.events, &time, mark)
    }

    /// Writes a headline for each event.
    fn on_terminal(&self, out: &mut Text<'_>) -> io::Result<()> {
        if self.gap.is_some() {
            return self.plain(out);
        }

        let time = self.time_prefix();
        if self.response.events.is_empty() {
            return writeln!(out, "{time}rev {}  progress", self.revision());
        }
        for event in &self.response.events {
            let kv = event.kv.as_ref().map(Pair::from).unwrap_or_default();
            let revision = format!("{time}rev {}  ", kv.mod_revision);
            let change = format!("{:6}", self.change(event));
            let key = format!("  {}", literal::key(kv.key));
            out.in_tone(Tone::Dim, |out| write!(out, "{revision}"))?;
            out.in_tone(tone(event), |out| write!(out, "{change}"))?;
            out.in_tone(Tone::Heading, |out| write!(out, "{key}"))?;
            if event.r#type == DELETE {
                writeln!(out)?;
            } else {
                let used = revision.len() + change.len() + key.width();
                entry::write_value(out, used, kv, LargeBinary::BeginningOfEvent)?;
            }
            if let Some(previous) = &event.prev_kv {
                entry::write_previous(out, previous.into(), LargeBinary::BeginningOfEvent)?;
            }
        }
        Ok(())
    }

    /// A row for each event, and another one for its previous value.
    fn table(&self) -> Table {
        let time = self.time_text();
        let mut header = vec!["REV", "CHANGE", "KEY", "VALUE"];
        if time.is_some() {
            header.insert(0, "TIME");
        }
        let mut table = Table::new(&header);
        let mut add_row = |cells: [Cell; 4]| {
            table.row(time.iter().map(Cell::unwrapped).chain(cells));
        };

        if let Some(gap) = self.gap {
            add_row(["".into(), "gap".into(), Cell::unwrapped(""), describe_gap(gap).into()]);
        } else if self.response.events.is_empty() {
            add_row([self.revision().into(), "progress".into(), Cell::unwrapped(""), "".into()]);
        }

        for event in &self.response.events {
            let kv = event.kv.as_ref().map(Pair::from).unwrap_or_default();
            let value = match event.r#type {
                DELETE => "".into(),
                _ => Cell::value(kv.value),
            };
            let change = Cell::new(self.change(event), tone(event));
            add_row([kv.mod_revision.into(), change, Cell::key(kv.key), value]);
            if let Some(previous) = &event.prev_kv {
                add_row([Cell::blank(), "was".into(), Cell::blank(), Cell::value(&previous.value)]);
            }
        }
        table
    }

    fn lines(&self, out: &mut Lines<'_>) -> io::Result<()> {
        if let Some(gap) = self.gap {
            return out.line(&Line { time: self.time_text(), notice: Notice::Gap(gap) });
        }
        if self.response.events.is_empty() {
            let notice = Notice::Progress { revision: self.revision() };
            return out.line(&Line { time: self.time_text(), notice });
        }
        self.event_views().try_for_each(|event| out.list_item(&event))
    }

    fn write_out(&self, format: WriteOut, out: &mut Text<'_>) -> io::Result<()> {
        let response = &self.response;
        if response.events.is_empty() && !response.canceled {
            // This line is printed in every etcdctl format.
            writeln!(out, "progress notify: {}", self.revision())?;
        }
        match format {
            WriteOut::Simple => write_events(out, &response.events, "", ""),
            WriteOut::Fields => write_fields(out, response),
            WriteOut::Protobuf => {
                // etcdctl copies only these fields.
                let copied = WatchResponse {
                    header: response.header,
                    events: response.events.clone(),
                    compact_revision: response.compact_revision,
                    canceled: response.canceled,
                    created: response.created,
                    ..WatchResponse::default()
                };
                etcdctl::response(format, out, &copied)
            }
            _ => etcdctl::response(format, out, response),
        }
    }
}

fn describe_gap(gap: Gap) -> String {
    let missing = format!("revisions {} to {} are missing", gap.from_revision, gap.to_revision);
    if gap.deletes_known {
        missing
    } else {
        missing + ", and keys deleted in that gap cannot be reported"
    }
}

fn tone(event: &Event) -> Tone {
    if event.r#type == DELETE { Tone::Bad } else { Tone::Good }
}

/// The type of an event as etcdctl writes it; the number of an unknown type.
pub(crate) fn event_type(event: &Event) -> Cow<'static, str> {
    match event.r#type {
        PUT => "PUT".into(),
        DELETE => "DELETE".into(),
        other => other.to_string().into(),
    }
}

/// Writes events as text, with `time` before their types and `mark` after them.
fn write_events(out: &mut Text<'_>, events: &[Event], time: &str, mark: &str) -> io::Result<()> {
    for event in events {
        writeln!(out, "{time}{}{mark}", event_type(event))?;
        for kv in event.prev_kv.iter().chain(&event.kv) {
            write_key_value(out, kv, false)?;
        }
    }
    Ok(())
}

fn write_fields(out: &mut Text<'_>, response: &WatchResponse) -> io::Result<()> {
    fields::header(out, response.header)?;
    for event in &response.events {
        fields::bare(out, "Type", event_type(event))?;
        if let Some(previous) = &event.prev_kv {
            fields::key_value(out, "Prev", previous)?;
        }
        if let Some(kv) = &event.kv {
            fields::key_value(out, "", kv)?;
        }
    }
    Ok(())
}

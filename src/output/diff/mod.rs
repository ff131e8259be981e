//! A key that differs, as `diff` and the previews of other commands show it.

mod values;

use std::io::{self, Write};

use etcd_client::proto::PbKeyValue;
use etcdtool_client::base::printable;
use etcdtool_client::lease::hex_id;
use etcdtool_keys::KeyChange;
use etcdtool_keys::diff::KeyDifference;
use schemars::JsonSchema;
use serde::Serialize;

use self::values::INDENT;
use super::key_value::{Key, lease_id, text_or_base64};
use super::{Output, Table, Text, Tone, View, table};

pub(crate) use self::values::{write_value, write_values};

#[derive(Debug)]
pub struct DiffOutput {
    pub difference: KeyDifference,
    pub with_values: bool,
    /// Whether the new state gets a lease that has not been granted yet, and so has no ID.
    pub is_lease_new: bool,
}

impl DiffOutput {
    pub fn with_values(difference: KeyDifference) -> Self {
        Self { difference, with_values: true, is_lease_new: false }
    }
}

/// Stands for the ID of a lease that has not been granted yet.
const NEW_LEASE: &str = "new";

/// A key that differs. `diff` writes a list of these, in the order of the keys.
#[derive(Serialize, JsonSchema)]
pub struct DiffDocument<'a> {
    /// Kind of the difference.
    change: DiffKind,
    #[serde(flatten)]
    key: Key<'a>,
    /// State in the old source; null if it does not have the key.
    old: Option<StateView<'a>>,
    /// State in the new source; null if it does not have the key.
    new: Option<StateView<'a>>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, JsonSchema)]
#[serde(rename_all = "snake_case")]
#[schemars(rename = "Change")]
enum DiffKind {
    /// Only the new source has the key.
    Added,
    /// Only the old source has the key.
    Removed,
    /// The values differ.
    Changed,
}

/// The state of a key in one source. With `--values` it has the value: as text if it is UTF-8, else
/// as base64.
#[derive(Serialize, JsonSchema)]
struct StateView<'a> {
    /// Revision that created the key.
    create_revision: i64,
    /// Revision of the last write.
    mod_revision: i64,
    /// Number of writes since the key was created.
    version: i64,
    /// ID of the attached lease, in hex; in a dry run, `new` for a lease that the run would grant.
    lease: Option<String>,
    /// Size of the value, in bytes.
    size: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<&'a str>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value_base64: Option<String>,
}

/// A key's state; `None` if the key does not exist.
type State = Option<PbKeyValue>;

impl DiffKind {
    fn of(old: &State, new: &State) -> Self {
        match (old, new) {
            (None, _) => Self::Added,
            (_, None) => Self::Removed,
            _ => Self::Changed,
        }
    }
}

impl<'a> StateView<'a> {
    fn new(kv: &'a PbKeyValue, with_value: bool) -> Self {
        let (value, value_base64) =
            if with_value { text_or_base64(&kv.value) } else { (None, None) };
        Self {
            create_revision: kv.create_revision,
            mod_revision: kv.mod_revision,
            version: kv.version,
            lease: lease_id(kv.lease),
            size: kv.value.len(),
            value,
            value_base64,
        }
    }
}

impl<'a> DiffDocument<'a> {
    pub(crate) fn new(difference: &'a KeyDifference, with_values: bool) -> Self {
        Self::between(difference.key(), &difference.old, &difference.new, with_values)
    }

    pub(crate) fn of_change(change: &'a KeyChange, with_values: bool) -> Self {
        Self::between(change.key(), &change.current, &change.wanted, with_values)
    }

    fn between(key: &'a [u8], old: &'a State, new: &'a State, with_values: bool) -> Self {
        let state = |kv: &'a PbKeyValue| StateView::new(kv, with_values);
        Self {
            change: DiffKind::of(old, new),
            key: key.into(),
            old: old.as_ref().map(state),
            new: new.as_ref().map(state),
        }
    }
}

impl<'a> From<&'a DiffOutput> for DiffDocument<'a> {
    fn from(output: &'a DiffOutput) -> Self {
        let mut document = Self::new(&output.difference, output.with_values);
        if output.is_lease_new
            && let Some(new) = &mut document.new
        {
            new.lease = Some(NEW_LEASE.to_owned());
        }
        document
    }
}

impl View for DiffOutput {
    fn view(&self) -> DiffDocument<'_> {
        self.into()
    }
}

/// Writes the sign of the change and the key, without a line break.
pub(crate) fn write_key(difference: &KeyDifference, out: &mut Text<'_>) -> io::Result<()> {
    let (sign, tone) = match DiffKind::of(&difference.old, &difference.new) {
        DiffKind::Added => ("+ ", Tone::Good),
        DiffKind::Removed => ("- ", Tone::Bad),
        DiffKind::Changed => ("~ ", Tone::Plain),
    };
    out.in_tone(tone, |out| {
        out.write_all(sign.as_bytes())?;
        out.key(difference.key())
    })
}

impl Output for DiffOutput {
    /// Writes the sign and the key, and below them the values.
    fn plain(&self, out: &mut Text<'_>) -> io::Result<()> {
        let difference = &self.difference;
        write_key(difference, out)?;
        out.write_all(b"\n")?;

        if !self.with_values {
            return Ok(());
        }
        if self.is_lease_new
            && let (Some(old), Some(new)) = (&difference.old, &difference.new)
            && old.value == new.value
        {
            return writeln!(out, "{INDENT}lease: {} -> {NEW_LEASE}", hex_id(old.lease));
        }
        write_values(difference, out)
    }

    fn table(&self) -> Table {
        table!("CHANGE" => format!("{:?}", DiffKind::of(&self.difference.old, &self.difference.new)), "KEY" => printable(self.difference.key()))
    }
}

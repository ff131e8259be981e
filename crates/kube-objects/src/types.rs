//! The table of Kubernetes' types. `types/README.md` describes its format.

use std::sync::LazyLock;

use foldhash::HashMap;

const COMPRESSED: &[u8] = include_bytes!("../types/types.zst");
const JSON_ONLY: &str = include_str!("../types/json-only.txt");
/// The decompression buffer size, which must exceed the size of the table.
const CAPACITY: usize = 1 << 20;

/// The fields that Kubernetes removed between 1.15 and the oldest release in the table, by message
/// and number. They stay in etcd until an object's next write, and the API server ignores them.
pub(crate) const REMOVED_FIELDS: &[(&str, u64)] = &[
    ("core/v1.EphemeralVolumeSource", 2),       // readOnly
    ("core/v1.EventSeries", 3),                 // state
    ("core/v1.PersistentVolumeClaimStatus", 6), // resizeStatus
    ("core/v1.ServiceSpec", 15),                // ipFamily
    ("core/v1.ServiceSpec", 16),                // topologyKeys
    ("events/v1beta1.EventSeries", 3),          // state
    ("extensions/v1beta1.NetworkPolicy", 3),    // status
    ("meta/v1.ManagedFieldsEntry", 5),          // fields
    ("meta/v1.ObjectMeta", 15),                 // clusterName
    ("meta/v1.ObjectMeta", 16),                 // initializers
    ("networking/v1.NetworkPolicy", 3),         // status
    ("networking/v1alpha1.ParentReference", 5), // uid
];

pub(crate) static TYPES: LazyLock<Types> = LazyLock::new(|| {
    let text = zstd::bulk::decompress(COMPRESSED, CAPACITY).unwrap_or_default();
    Types::parse((String::from_utf8(text).unwrap_or_default() + JSON_ONLY).leak())
});

#[derive(Debug, Default)]
pub(crate) struct Types {
    /// The message of each kind, such as `apps/v1/Deployment`.
    kinds: HashMap<&'static str, &'static str>,
    messages: HashMap<&'static str, Vec<Field>>,
}

#[derive(Debug)]
pub(crate) struct Field {
    pub(crate) number: u64,
    pub(crate) name: &'static str,
    pub(crate) omit_empty: bool,
    pub(crate) omit_null_time: bool,
    pub(crate) is_inline: bool,
    pub(crate) is_pointer: bool,
    pub(crate) value: ValueType,
}

#[derive(Debug)]
pub(crate) enum ValueType {
    Text,
    Boolean,
    Integer,
    Float,
    Bytes,
    Time,
    MicroTime,
    Duration,
    Quantity,
    IntOrString,
    Json,
    List(Box<ValueType>),
    Map(Box<ValueType>),
    /// A message whose first field is the list.
    WrappedList(Box<ValueType>),
    Message(&'static str),
}

impl Types {
    fn parse(text: &'static str) -> Self {
        let mut lines = text.lines();
        let kinds = lines.by_ref().map_while(|line| line.split_once(' ')).collect();
        let messages = lines.filter_map(|line| {
            let mut words = line.split(' ');
            Some((words.next()?, words.filter_map(Field::parse).collect()))
        });
        Self { kinds, messages: messages.collect() }
    }

    pub(crate) fn message_of(&self, kind: &str) -> Option<&'static str> {
        self.kinds.get(kind).copied()
    }

    pub(crate) fn kinds(&self) -> impl Iterator<Item = &'static str> {
        self.kinds.keys().copied()
    }

    pub(crate) fn fields(&self, message: &str) -> &[Field] {
        self.messages.get(message).map_or(&[], Vec::as_slice)
    }
}

impl Field {
    fn parse(word: &'static str) -> Option<Self> {
        let (number, rest) = word.split_once(':')?;
        let (name, value) = rest.split_once(':')?;
        let digits = number.trim_end_matches(['?', 'z', '<', '*']);
        let flags = number.get(digits.len()..)?;
        Some(Self {
            number: digits.parse().ok()?,
            name,
            omit_empty: flags.contains('?'),
            omit_null_time: flags.contains('z'),
            is_inline: flags.contains('<'),
            is_pointer: flags.contains('*'),
            value: ValueType::parse(value),
        })
    }
}

impl ValueType {
    fn parse(text: &'static str) -> Self {
        let item = |rest| Box::new(Self::parse(rest));
        if let Some(rest) = text.strip_prefix('[') {
            return Self::List(item(rest));
        }
        if let Some(rest) = text.strip_prefix('{') {
            return Self::Map(item(rest));
        }
        if let Some(rest) = text.strip_prefix('(') {
            return Self::WrappedList(item(rest));
        }
        match text {
            "s" => Self::Text,
            "b" => Self::Boolean,
            "i" => Self::Integer,
            "d" => Self::Float,
            "x" => Self::Bytes,
            "T" => Self::Time,
            "U" => Self::MicroTime,
            "D" => Self::Duration,
            "Q" => Self::Quantity,
            "I" => Self::IntOrString,
            "J" => Self::Json,
            message => Self::Message(message),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn messages_in(value: &ValueType) -> Option<&'static str> {
        match value {
            ValueType::List(item) | ValueType::Map(item) | ValueType::WrappedList(item) => {
                messages_in(item)
            }
            ValueType::Message(name) => Some(name),
            _ => None,
        }
    }

    #[test]
    fn the_message_of_every_kind_and_field_is_known() {
        assert!(TYPES.kinds.len() > 150, "{}", TYPES.kinds.len());
        let fields = TYPES.messages.values().flatten();
        let inner = fields.filter_map(|field| messages_in(&field.value));
        for message in TYPES.kinds.values().copied().chain(inner) {
            assert!(TYPES.messages.contains_key(message), "{message}");
        }
    }
}

//! JSON and YAML lists of keys: output of `etcdctl get -w json`, `etcdtool get` and
//! `consul kv export`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use etcdtool_client::base::golang::quote::quote;
use serde::Deserialize as _;
use serde_json::{Map, Value};

use super::document::{self, Document, Event, Scalar};
use super::jsonl::Fields;
use super::{FileWarning, Input, Reader, Record, RecordError, RecordFormat};

/// Far more fields than a key has in any format. The limit ends an endless map.
const MAX_FIELDS: u32 = 1_000;

pub(super) struct KeyList<'r> {
    document: Box<dyn Document + 'r>,
    format: RecordFormat,
    nesting: Nesting,
    /// `more` of the last response. Earlier ones do not count, because they can be earlier pages.
    has_more: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Nesting {
    /// Before a document.
    Top,
    /// In a response, which has the keys in a list named `kvs`.
    Response,
    Keys {
        in_response: bool,
    },
}

impl<'r> KeyList<'r> {
    pub(super) fn open(input: Input<'r>, format: RecordFormat) -> Result<Self, RecordError> {
        Ok(Self {
            document: document::open_json_or_yaml(input)?,
            format,
            nesting: Nesting::Top,
            has_more: false,
        })
    }

    /// Reads the next value, and returns it unless it is a map or a list.
    fn scalar(&mut self) -> Result<Option<Scalar>, RecordError> {
        match self.document.next()? {
            Some((Event::Map | Event::List, _)) => {
                document::skip_rest(&mut *self.document).map(|()| None)
            }
            Some((Event::Scalar(scalar), _)) => Ok(Some(scalar)),
            _ => Ok(None),
        }
    }

    /// Reads the record whose map begins on this line. `name` is its first field, if that was read
    /// already.
    fn record(&mut self, line: u64, mut name: Option<Vec<u8>>) -> Result<Record, RecordError> {
        let mut fields = Map::new();
        let mut problem = None;
        for count in 0.. {
            if count > MAX_FIELDS {
                let reason = format!("this key has more than {MAX_FIELDS} fields");
                return Err(RecordError::file(line, reason));
            }
            let name = match name.take() {
                Some(name) => name,
                None => match self.document.next()? {
                    Some((Event::Name(name), _)) => name,
                    _ => break,
                },
            };

            let name = String::from_utf8_lossy(&name);
            let Some((Event::Scalar(scalar), _)) = self.document.next()? else {
                let reason = format!(
                    "{} is a map or a list: only text can be imported",
                    quote(name.as_bytes())
                );
                return Err(RecordError::file(line, reason));
            };
            // A single plain value ends the file, because other plain values such as "true" are
            // valid base64, and --keep-going would store them as binary data.
            let is_value = matches!(&*name, "value" | "Value");
            if self.format == RecordFormat::Consul && is_value && !is_base64(&scalar) {
                let reason = "this value is not in base64, which Consul uses for values";
                let hint = "--format records imports all values as they are; --format consul needs all of them in base64";
                return Err(RecordError::other_format(line, reason, hint));
            }
            match self.field(&name, scalar) {
                Ok(Some((field, value))) => {
                    if fields.insert(field.to_owned(), value).is_some() {
                        problem = Some(format!("it has {} twice", quote(name.as_bytes())));
                    }
                }
                Ok(None) => {}
                Err(reason) => problem = Some(reason),
            }
        }

        // etcdctl and Consul omit empty values or write null, so default to an empty value.
        if self.format != RecordFormat::Records && !fields.contains_key("value_base64") {
            fields.insert("value_base64".to_owned(), "".into());
        }
        let record = match problem {
            Some(reason) => Err(reason),
            None => Fields::deserialize(Value::Object(fields))
                .map_err(|error| error.to_string())
                .and_then(|fields| fields.record(line)),
        };
        record.map_err(|reason| RecordError::record(line, reason))
    }

    /// Converts a field to its JSON lines equivalent. etcdctl writes keys and values in base64 and
    /// leases as numbers; Consul writes values in base64.
    fn field(&self, name: &str, scalar: Scalar) -> Result<Option<(&'static str, Value)>, String> {
        let is_etcdctl = self.format == RecordFormat::EtcdctlJson;
        let is_null = scalar.is_null();
        let text = match String::from_utf8(scalar.bytes) {
            Ok(text) => text,
            // YAML can have binary data.
            Err(error) => {
                let field = if name == "key" { "key_base64" } else { "value_base64" };
                return Ok(Some((field, STANDARD.encode(error.as_bytes()).into())));
            }
        };

        let number = || {
            let number = text.parse::<i64>();
            number.map_err(|_| format!("its {name} is not a number"))
        };
        let (field, value) = match name {
            "key" | "Key" if is_null => return Err("its key is null".to_owned()),
            "key_base64" | "value_base64" if is_null => return Ok(None),
            "key" | "Key" if is_etcdctl => ("key_base64", text.into()),
            "key" | "Key" => ("key", text.into()),
            "value" | "Value" if self.format != RecordFormat::Records => {
                ("value_base64", if is_null { "".into() } else { text.into() })
            }
            "value" | "Value" if is_null => return Err("its value is null".to_owned()),
            "value" | "Value" => ("value", text.into()),
            "key_base64" => ("key_base64", text.into()),
            "value_base64" => ("value_base64", text.into()),
            "lease" if is_null => return Ok(None),
            "lease" if is_etcdctl => ("lease", format!("{:x}", number()?).into()),
            "lease" => ("lease", text.into()),
            "create_revision" => ("create_revision", number()?.into()),
            "mod_revision" => ("mod_revision", number()?.into()),
            "version" => ("version", number()?.into()),
            // Ignore Consul's own fields.
            "flags" | "namespace" | "partition" | "Flags" | "LockIndex" | "Session"
            | "CreateIndex" | "ModifyIndex" | "Namespace" | "Partition" => return Ok(None),
            _ => return Err(format!("unknown field {}", quote(name.as_bytes()))),
        };
        Ok(Some((field, value)))
    }
}

/// Whether the value is null or a string in base64.
fn is_base64(value: &Scalar) -> bool {
    value.is_null() || !value.is_json_literal() && STANDARD.decode(&value.bytes).is_ok()
}

impl Reader for KeyList<'_> {
    fn warning(&self) -> Option<FileWarning> {
        self.has_more.then_some(FileWarning::Partial)
    }

    fn next(&mut self) -> Result<Option<Record>, RecordError> {
        while let Some((event, line)) = self.document.next()? {
            self.nesting = match (self.nesting, event) {
                (Nesting::Top, Event::Map) => {
                    self.has_more = false;
                    Nesting::Response
                }
                (Nesting::Top, Event::List) => Nesting::Keys { in_response: false },
                (Nesting::Top, Event::Scalar(scalar)) if scalar.is_null() => Nesting::Top,
                (Nesting::Response, Event::End) => Nesting::Top,
                (Nesting::Response, Event::Name(name)) => match &*name {
                    b"kvs" => match self.document.next()? {
                        Some((Event::List, _)) => Nesting::Keys { in_response: true },
                        Some((Event::Scalar(scalar), _)) if scalar.is_null() => Nesting::Response,
                        _ => return Err(RecordError::file(line, "kvs is not a list")),
                    },
                    b"more" => {
                        self.has_more = self.scalar()?.is_some_and(|it| it.bytes == b"true");
                        Nesting::Response
                    }
                    b"header" | b"count" => {
                        self.scalar()?;
                        Nesting::Response
                    }
                    // The document is a single key.
                    _ => {
                        self.nesting = Nesting::Top;
                        return self.record(line, Some(name)).map(Some);
                    }
                },
                (Nesting::Keys { .. }, Event::Map) => return self.record(line, None).map(Some),
                (Nesting::Keys { in_response: true }, Event::End) => Nesting::Response,
                (Nesting::Keys { .. }, Event::End) => Nesting::Top,
                _ => {
                    let reason = "expected a key in the form {\"key\": …, \"value\": …}";
                    return Err(RecordError::file(line, reason));
                }
            };
        }
        Ok(None)
    }
}

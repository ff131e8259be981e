//! An input that can be read only once. Its start is kept in memory, so that a short one can be
//! checked like a file.

use std::io::{BufReader, Read};
use std::sync::{Mutex, PoisonError};

use bytes::{Buf as _, Bytes};
use etcdtool_client::Result;
use serde::Deserialize;
use serde::de::{DeserializeOwned, IgnoredAny};

use super::Inspected;
use super::feed::unreadable;
use crate::records::{NamedEncoding, RecordFormat, open_text};

pub struct Pipe {
    start: Bytes,
    /// The input after `start`, until a reader takes it.
    rest: Mutex<Option<Box<dyn Read + Send>>>,
    is_complete: bool,
}

impl Pipe {
    /// Reads the input to its end, unless it is longer than `limit` bytes. `name` is for messages.
    pub fn read(mut input: Box<dyn Read + Send>, limit: u64, name: &str) -> Result<Self> {
        let mut start = Vec::new();
        let read = input.by_ref().take(limit + 1).read_to_end(&mut start);
        let is_complete = read.map_err(|error| unreadable(name, &error))? as u64 <= limit;
        let rest = Mutex::new((!is_complete).then_some(input));
        Ok(Self { start: start.into(), rest, is_complete })
    }

    /// Whether the whole input is in memory, so that it can be read several times.
    pub fn is_complete(&self) -> bool {
        self.is_complete
    }

    pub(super) fn start(&self) -> &[u8] {
        &self.start
    }

    /// Reads the input from its beginning. Call it only once unless the input is complete.
    pub fn reader(&self) -> Box<dyn Read + Send> {
        let start = self.start.clone().reader();
        match self.rest.lock().unwrap_or_else(PoisonError::into_inner).take() {
            Some(rest) => Box::new(start.chain(rest)),
            None => Box::new(start),
        }
    }

    /// Whether the content shows that its writer has finished: it is an export, or one JSON list or
    /// tree. Other text can look whole although the program that wrote it has failed.
    pub fn has_visible_end(&self, content: &Inspected, encoding: Option<NamedEncoding>) -> bool {
        use RecordFormat::{Consul, EtcdV2, EtcdctlJson, Records, Tree};
        match content.format {
            _ if content.header.is_some() => true,
            Some(Tree | EtcdV2) => self.is_json::<IgnoredAny>(encoding),
            // These formats also accept a single record, which can be the first of several.
            Some(Records | EtcdctlJson | Consul) => {
                self.is_json::<Vec<IgnoredAny>>(encoding) || self.is_json::<Response>(encoding)
            }
            _ => false,
        }
    }

    /// Whether the text is exactly one JSON document of the type `T`.
    fn is_json<T: DeserializeOwned>(&self, encoding: Option<NamedEncoding>) -> bool {
        let text = open_text(self.start(), encoding);
        text.is_ok_and(|text| serde_json::from_reader::<_, T>(BufReader::new(text)).is_ok())
    }
}

/// The list of keys that `get` prints as JSON.
#[derive(Deserialize)]
struct Response {
    #[serde(rename = "kvs")]
    _keys: IgnoredAny,
}

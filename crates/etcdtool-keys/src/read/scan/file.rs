//! Reads a range from a file, in a thread of its own.

use etcdtool_client::Result;
use etcdtool_client::kv::{GetRequest, RangeSummary};
use tokio::runtime::Handle;

use super::{Part, Sink};
use crate::read::key_file::KeyFile;

pub(super) fn run(file: &KeyFile, request: GetRequest, sink: &mut Sink, runtime: &Handle) {
    let read = read(file, request, sink, runtime);
    sink.send(read.map(Part::End));
}

fn read(
    file: &KeyFile,
    mut request: GetRequest,
    sink: &mut Sink,
    runtime: &Handle,
) -> Result<RangeSummary> {
    let mut found = file.find(&request)?;
    sink.send(Ok(Part::Header(found.header())));
    sink.send(Ok(Part::Total(found.summary().count)));
    request.revision = found.revision();
    let mut keys = 0;
    loop {
        match found.chunk(keys)? {
            Some(chunk) if chunk.is_empty() || sink.is_closed() => return Ok(found.summary()),
            Some(chunk) => {
                keys += chunk.len();
                runtime.block_on(sink.send_keys(chunk));
            }
            None => found = file.find(&request)?,
        }
    }
}

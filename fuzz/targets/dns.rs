//! A name server's answer, and the endpoints in its records.

use etcdtool_client::base::error::Stage;
use etcdtool_client::{Endpoint, Error};

use super::support::is_reported;

pub(super) fn run(bytes: &[u8]) {
    match etcdtool_client::records(bytes) {
        Ok(records) => records
            .iter()
            .filter_map(|(host, port)| {
                Endpoint::parse(&format!("https://{host}:{port}"), false).err()
            })
            .for_each(|error| is_reported(&error)),
        Err(reason) => {
            let error = Error::failed("no endpoint was discovered");
            is_reported(&error.cause(Stage::Dns, None, reason));
        }
    }
}

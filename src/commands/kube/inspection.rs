//! Parts that `kube check` and `kube encryption` share.

use etcdtool_client::Result;
use etcdtool_kubernetes::ObjectReader;
use kube_objects::EncryptionKeys;

use crate::settings::context::Context;

/// The API server's `EncryptionConfiguration`, or `None` if it is unknown. A local API server's
/// configuration is not used for a backup, or for a cluster behind a tunnel.
pub(super) fn configuration(reader: &ObjectReader, cx: &Context) -> Result<Option<EncryptionKeys>> {
    let connection = &cx.settings().connection;
    let endpoints = match reader.source().address() {
        None if connection.tunnel.is_none() => connection.endpoints.as_slice(),
        _ => &[],
    };
    reader.key_ring().configuration(endpoints, reader.prefix())
}

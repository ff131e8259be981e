//! Connection and output settings from merged values.

use std::sync::Arc;
use std::time::Duration;

use clap::ValueEnum;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::exit;
use etcdtool_client::base::golang::list;
use etcdtool_client::token_cache::TokenCache;
use etcdtool_client::{
    ConnectionSettings, Discovery, Endpoint, Error, Identity, KubeRecord, Proxy, Result, Tls,
    TlsSettings, Tunnel,
};

use super::merge::Values;
use super::options::{ColorChoice, OutputChoice, WriteOut};
use super::origin::{Origin, Rank};
use super::table::{self, Setting};
use super::{Format, identity, values};

/// The shortest keepalive interval. Servers treat more frequent pings as an attack and drop the
/// connection.
const MIN_KEEPALIVE_TIME: Duration = Duration::from_secs(10);
/// Stands for "no limit", and is small enough to add to any instant without overflow.
const A_YEAR: Duration = Duration::from_hours(365 * 24);

pub(super) fn connection(
    values: &Values,
    identity: Option<Identity>,
    confirmed: Option<String>,
    environment: &Environment,
) -> Result<ConnectionSettings> {
    let mut tls = tls(values)?;
    let domain = values.text(table::DISCOVERY_SRV);
    let allows_plain = values.is_on(table::INSECURE_DISCOVERY);
    if let Some(domain) = domain
        && !allows_plain
    {
        // Check the certificate against the domain, because forged DNS responses could otherwise
        // point to other servers.
        tls.server_name.get_or_insert_with(|| domain.trim_end_matches('.').to_owned());
    }
    let is_secure = !values.is_on(table::INSECURE_TRANSPORT)
        || tls.names_files()
        || tls.skip_verify
        || tls.server_name.is_some();

    // A user who has set up TLS does not expect a DNS record to send the password in plain text.
    let expects_tls = is_secure
        && values.mode.is_native()
        && values.rank(table::INSECURE_DISCOVERY) == Rank::Default;
    let discovery = domain.map(|domain| Discovery {
        domain: domain.to_owned(),
        service_name: values.text(table::DISCOVERY_SRV_NAME).map(str::to_owned),
        insecure: allows_plain && !expects_tls,
        dns_server: values.text(table::DNS_SERVER).and_then(|text| values::name_server(text).ok()),
        is_lenient: values.mode.is_drop_in(),
    });

    let dial_timeout = values.duration(table::DIAL_TIMEOUT);
    let command_timeout = values.duration(table::COMMAND_TIMEOUT);
    // In drop-in mode, ignore a zero timeout from a variable, as most etcdctl commands do.
    let is_usable = !command_timeout.is_zero()
        || values.mode.is_native()
        || values.is_flag(table::COMMAND_TIMEOUT);
    let command_timeout = if is_usable { command_timeout } else { Duration::from_secs(5) };
    let is_given = is_usable && values.rank(table::COMMAND_TIMEOUT) > Rank::Default;

    let endpoint_map = values.text(table::ENDPOINT_MAP).map(values::endpoint_map);
    let proxy = environment.https_proxy().map(|proxy| {
        let except = environment.no_proxy();
        Proxy::new(&proxy.value, except.as_ref().map_or("", |it| &it.value))
    });

    let dial_timeout = if dial_timeout.is_zero() { A_YEAR } else { dial_timeout };
    let keepalive_time = values.duration(table::KEEPALIVE_TIME).max(MIN_KEEPALIVE_TIME);
    let is_keepalive_given = values.rank(table::KEEPALIVE_TIME) > Rank::Default;
    let given_keepalive = is_keepalive_given.then_some(keepalive_time);
    let record = kube_record(values, confirmed);
    let tunnel = |via| Arc::new(Tunnel::new(via, record, dial_timeout, given_keepalive));

    Ok(ConnectionSettings {
        endpoints: endpoints(values, is_secure)?,
        has_default_endpoints: values.rank(table::ENDPOINTS) == Rank::Default
            && discovery.is_none(),
        discovery,
        proxy,
        tunnel: values.via().map(tunnel),
        dial_timeout,
        has_default_dial_timeout: values.rank(table::DIAL_TIMEOUT) == Rank::Default,
        command_timeout,
        has_explicit_timeout: is_given,
        wait_for_server: values.duration(table::WAIT_FOR_SERVER),
        retries: values.text(table::RETRIES).and_then(|text| text.parse().ok()),
        keepalive_time,
        keepalive_timeout: values.duration(table::KEEPALIVE_TIMEOUT),
        max_request_bytes: values.size(table::MAX_REQUEST_BYTES),
        max_recv_bytes: values.size(table::MAX_RECV_BYTES).unwrap_or(usize::MAX),
        identity,
        token_cache: token_cache(values, environment)?,
        tls: Tls::new(tls),
        is_destination: false,
        own_flags: None,
        endpoint_map: endpoint_map.and_then(std::result::Result::ok).unwrap_or_default(),
        protected: None,
        unmatched_confirmation: None,
        is_native: values.mode.is_native(),
        redials: values.mode.is_drop_in(),
        round_trip: Arc::default(),
        metrics_history: Arc::default(),
    })
}

fn kube_record(values: &Values, confirmed: Option<String>) -> KubeRecord {
    let text = |setting| values.text(setting).map(str::to_owned);
    let has_tunnel = text(table::KUBE_CONTEXT).is_some()
        || matches!(values.origin(table::VIA), Origin::Context { .. });
    if !has_tunnel || values.is_on(table::FOLLOW_KUBECTL) {
        return KubeRecord::default();
    }
    match (values.context, values.via()) {
        (Some(context), Some(via)) if context.covers(&via) => KubeRecord {
            owner: Some(context.name().to_owned()),
            context: text(table::KUBE_CONTEXT),
            server: text(table::KUBE_SERVER),
            is_implied: context.withholds_credentials(),
            confirmed,
        },
        _ => KubeRecord::default(),
    }
}

fn token_cache(values: &Values, environment: &Environment) -> Result<Option<TokenCache>> {
    if !values.is_on(table::TOKEN_CACHE) {
        return Ok(None);
    }
    let folder = environment.token_folders().into_iter().next();
    let folder = folder.ok_or_else(|| {
        Error::usage("--token-cache: there is no directory for the tokens")
            .hint("set XDG_RUNTIME_DIR to a directory")
    })?;
    Ok(Some(TokenCache::new(folder)))
}

fn tls(values: &Values) -> Result<TlsSettings> {
    let cert = values.text(table::CERT);
    let key = values.text(table::KEY);
    if cert.is_some() != key.is_some() {
        let key = key.unwrap_or_default();
        let cert = cert.unwrap_or_default();
        return Err(Error::usage("--cert and --key must be used together: one of them is missing")
            .etcdctl_message(format!(
                "KeyFile and CertFile must both be present[key: {key}, cert: {cert}]"
            )));
    }
    Ok(TlsSettings {
        cert: values.file(table::CERT)?,
        key: values.file(table::KEY)?,
        passphrase: identity::passphrase(values)?,
        cacert: values.file(table::CACERT)?,
        server_name: values.text(table::TLS_SERVER_NAME).map(str::to_owned),
        skip_verify: values.is_on(table::INSECURE_SKIP_TLS_VERIFY),
        is_pem_only: values.mode.is_drop_in(),
    })
}

fn endpoints(values: &Values, is_secure: bool) -> Result<Vec<Endpoint>> {
    let list = match values.origin(table::ENDPOINTS) {
        Origin::Default => table::ENDPOINTS.default,
        _ => values.text(table::ENDPOINTS).unwrap_or_default(),
    };
    let items = list::items(list);
    let items: Vec<_> =
        items.iter().map(|item| item.trim()).filter(|item| !item.is_empty()).collect();
    if items.is_empty() {
        // Match etcdctl's exit code: for an empty string, it waits for a member with an empty name
        // and fails to connect.
        let code =
            if list.is_empty() { exit::etcdctl::BAD_CONNECTION } else { exit::etcdctl::ERROR };
        return Err(Error::usage("no endpoint: the list is empty")
            .etcdctl_message("etcdclient: no available endpoints")
            .etcdctl_code(code));
    }
    items.into_iter().map(|endpoint| Endpoint::parse(endpoint, is_secure)).collect()
}

/// Chooses the output format. If both variables are set, `ETCDTOOL_OUTPUT` wins. A context can set
/// only one of the two.
pub(super) fn format(values: &Values) -> Result<Format> {
    let ours = values.rank(table::OUTPUT);
    let etcdctls = values.rank(table::WRITE_OUT);
    if ours == Rank::Flag && etcdctls == Rank::Flag {
        return Err(Error::usage("-o and -w cannot be used together: choose one"));
    }
    let is_variable = |setting| matches!(values.origin(setting), Origin::Variable(_));
    let is_etcdctls =
        etcdctls > ours && !(is_variable(table::OUTPUT) && is_variable(table::WRITE_OUT));
    if is_etcdctls && let Some(format) = choice(values, table::WRITE_OUT) {
        return Ok(Format::Etcdctl(format));
    }
    Ok(match choice(values, table::OUTPUT) {
        Some(format) => Format::Ours(format),
        None if values.mode.is_drop_in() => Format::Etcdctl(WriteOut::Simple),
        None => Format::Ours(OutputChoice::Auto),
    })
}

pub(super) fn color(values: &Values, environment: &Environment) -> ColorChoice {
    let color = choice(values, table::COLOR);
    color.unwrap_or(match environment.color() {
        Some(true) => ColorChoice::Always,
        Some(false) => ColorChoice::Never,
        None => ColorChoice::Auto,
    })
}

/// Parses a setting with fixed choices. The value was already validated.
fn choice<T: ValueEnum>(values: &Values, setting: &Setting) -> Option<T> {
    T::from_str(values.text(setting)?, false).ok()
}

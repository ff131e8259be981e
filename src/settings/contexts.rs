//! Chooses the context, and decides which of its settings apply to the given endpoints.

use std::path::PathBuf;
use std::sync::Arc;

use etcdtool_client::base::env::Environment;
use etcdtool_client::base::exit;
use etcdtool_client::base::files::shown_name;
use etcdtool_client::base::golang::list;
use etcdtool_client::base::mode::Mode;
use etcdtool_client::{
    ConnectionSettings, Discovery, Endpoint, Error, ProtectedContexts, Protection, Result, Via,
};

use super::chosen::{Chosen, implied_endpoint, own_via};
use super::cluster_address::ClusterAddress;
use super::config::{self, ConfigFile, NamedContext};
use super::domain::Domain;
use super::merge::{Values, given};
use super::options::GlobalOptions;
use super::origin::{Origin, Rank};
use super::table;

/// The config file and the context in use.
#[derive(Clone, Debug, Default)]
pub struct Contexts {
    /// The config file's path, whether or not it exists. `None` without a home folder, and in
    /// drop-in mode.
    pub file: Option<PathBuf>,
    /// Whether `--config` or `ETCDTOOL_CONFIG` names that file.
    is_file_given: bool,
    home: Option<PathBuf>,
    /// The context that `--context` or `ETCDTOOL_CONTEXT` names.
    pub named: Option<String>,
    /// The context in use.
    pub chosen: Option<String>,
    /// The line of `current-context`, if the context in use comes from there.
    current: Option<Origin>,
    /// The protected contexts with their endpoints and their tunnel.
    protected: Vec<(String, Vec<Endpoint>, Option<Via>)>,
    /// The protected contexts that have `discovery-srv`.
    protected_domains: Vec<(String, Domain)>,
    /// The address of the context that `--confirm-context` names, if there is such a context.
    confirmed_address: Option<ClusterAddress>,
}

impl Contexts {
    /// Reads the config file and chooses the context. The drop-in has neither.
    pub(super) fn choose(
        options: &GlobalOptions,
        environment: &Environment,
        mode: Mode,
    ) -> Result<(Self, Option<Chosen>)> {
        if !mode.is_native() {
            return match flag_of_contexts(options) {
                Some(flag) => Err(Error::usage(format!("unknown flag: --{flag}"))
                    .etcdctl_code(exit::etcdctl::ERROR)),
                None => Ok((Self::default(), None)),
            };
        }

        let mut contexts = Self::unread(options, environment);
        let (name, rank) = match given(table::CONTEXT, options, environment) {
            Some((name, Origin::Flag(_))) => (Some(name), Rank::ContextOfFlag),
            Some((name, _)) => (Some(name), Rank::ContextOfVariable),
            None => (None, Rank::CurrentContext),
        };
        contexts.named.clone_from(&name);

        let path = contexts.file.clone().unwrap_or_default();
        let names_context = name.as_ref().is_some_and(|name| !name.is_empty());
        let read = if contexts.is_file_out_of_reach() && !names_context {
            None
        } else {
            ConfigFile::read(&path)?
        };
        let file = match read {
            Some(file) => file,
            None if contexts.is_file_given => {
                return Err(Error::usage(format!("there is no config file {}", shown_name(&path)))
                    .hint(config::set_context(&name.unwrap_or_default())));
            }
            None => ConfigFile::empty(&path),
        };

        for context in file.config.contexts.iter().filter(|it| it.is_protected()) {
            let name = &context.name;
            contexts.protected.push((name.clone(), own_endpoints(context), own_via(context)));
            if let Some(domain) = context.text(table::DISCOVERY_SRV) {
                let domain =
                    Domain::new(&domain, context.text(table::DISCOVERY_SRV_NAME).as_deref());
                contexts.protected_domains.push((name.clone(), domain));
            }
        }

        let context = match (&name, &file.config.current) {
            (Some(name), _) if name.is_empty() => None,
            (Some(name), _) => Some(file.context(name)?),
            (None, None) => None,
            (None, Some((name, line))) => {
                contexts.current = Some(Origin::Context { file: path.clone(), line: *line, rank });
                let place = format!("{}:{line}: current-context", path.display());
                Some(file.context(name).map_err(|error| error.about(&place))?)
            }
        };
        contexts.chosen = context.map(|context| context.name.clone());
        let confirmed = options.confirm_context.as_ref().and_then(|it| file.context(it).ok());
        contexts.confirmed_address = confirmed.map(address_of);

        let is_elsewhere = context.is_some_and(|it| is_elsewhere(it, rank, options, environment));
        if is_elsewhere && name.is_none() && is_playground(options, environment) {
            // The current context has nothing to do with a playground, and its warnings would
            // advise running the command on the context's cluster.
            return Ok((Self { chosen: None, current: None, ..contexts }, None));
        }

        let chosen = context.map(|context| Chosen {
            is_elsewhere,
            has_other_tunnel: has_other_tunnel(context, rank, options, environment),
            context: context.clone(),
            file: path,
            rank,
            yields_login: options.prefers_variables_for_login,
            home: environment.home(),
        });
        Ok((contexts, chosen))
    }

    /// Determines the config file's path without reading the file.
    pub(super) fn unread(options: &GlobalOptions, environment: &Environment) -> Self {
        let config = given(table::CONFIG, options, environment).map(|(path, _)| path.into());
        Self {
            is_file_given: config.is_some(),
            home: environment.home(),
            file: config.or_else(|| config::default_file(environment)),
            named: options.settings.get(table::CONTEXT).map(str::to_owned),
            ..Self::default()
        }
    }

    /// Whether the default config file is out of reach because `HOME` is another user's, as after
    /// `su`. Like git, commands then continue without the file, unless they need one of its
    /// contexts. In the user's own home, they fail, because the file may protect the cluster.
    pub(super) fn is_file_out_of_reach(&self) -> bool {
        match &self.file {
            Some(file) if !self.is_file_given && config::is_out_of_reach(file) => {
                !self.home.as_deref().is_some_and(config::is_own_home)
            }
            _ => false,
        }
    }

    /// Adds the file and the context in use to what `config explain` shows.
    pub(super) fn explain(&self, values: &mut Values) {
        if let Some(file) = &self.file
            && values.rank(table::CONFIG) == Rank::Default
        {
            values.set(table::CONFIG, file.display().to_string(), Origin::Default);
        }
        if let (Some(name), Some(origin)) = (&self.chosen, &self.current) {
            values.set(table::CONTEXT, name.clone(), origin.clone());
        }
    }

    /// The protected contexts, if any. Each one protects its endpoints even when it is not the
    /// context in use.
    pub(super) fn protected(
        &self,
        confirmed: Option<&String>,
        via: Option<&Via>,
    ) -> Option<Arc<ProtectedContexts>> {
        let mut all = Vec::new();
        let mut on_hosts = Vec::new();
        for (name, endpoints, own) in &self.protected {
            let mut endpoints = endpoints.clone();
            match (own, via) {
                // The tunnel alone identifies this context's cluster, so protect it whatever the
                // endpoints are.
                (Some(own), Some(via))
                    if own.is_same_site(via) && (own.names_cluster() || endpoints.is_empty()) =>
                {
                    let protection =
                        Protection::new(name.clone(), Some(via.to_string()), confirmed.cloned());
                    return Some(Arc::new(ProtectedContexts::in_use(protection)));
                }
                (Some(own), _) => {
                    on_hosts.push((name.clone(), endpoints.clone(), own.clone()));
                    // Local endpoints refer to the tunnel's host, so they must not match this
                    // machine.
                    endpoints.retain(|endpoint| !endpoint.is_local());
                }
                (None, _) => {}
            }
            all.push((name.clone(), endpoints));
        }

        (!all.is_empty()).then(|| {
            Arc::new(ProtectedContexts::new(all, confirmed.cloned()).with_tunnels(on_hosts))
        })
    }

    /// The protection of the context that has the same SRV records, if there is one.
    pub(super) fn protecting_domain(
        &self,
        discovery: &Discovery,
        confirmed: Option<&String>,
    ) -> Option<Arc<ProtectedContexts>> {
        let domain = Domain::of_discovery(discovery);
        let (name, _) = self.protected_domains.iter().find(|(_, own)| *own == domain)?;
        let given = Some(discovery.domain.clone());
        let protection = Protection::new(name.clone(), given, confirmed.cloned());
        Some(Arc::new(ProtectedContexts::in_use(protection)))
    }

    /// Whether the connection leads to the cluster of the context that `--confirm-context` names.
    pub(super) fn is_confirmed_cluster(&self, connection: &ConnectionSettings) -> bool {
        let address = ClusterAddress::of_connection(connection);
        self.confirmed_address.as_ref().is_some_and(|it| it.is_same_cluster(&address))
    }
}

pub(super) fn address_of(context: &NamedContext) -> ClusterAddress {
    ClusterAddress {
        endpoints: own_endpoints(context),
        ..ClusterAddress::of(|it| context.text(it))
    }
}

/// The first context-related flag given, which drop-in mode refuses. That includes `--via`, because
/// drop-in mode does not read contexts and could write to a protected one.
fn flag_of_contexts(options: &GlobalOptions) -> Option<&'static str> {
    let flags = [table::CONTEXT, table::CONFIG, table::VIA];
    let given = flags.iter().find(|flag| options.settings.get(flag).is_some());
    given.map(|flag| flag.name).or(options.confirm_context.as_ref().map(|_| "confirm-context"))
}

/// A context's endpoints, plus the addresses in its endpoint map.
fn own_endpoints(context: &NamedContext) -> Vec<Endpoint> {
    let is_secure = [table::CACERT, table::CERT, table::TLS_SERVER_NAME]
        .iter()
        .any(|key| context.get(key).is_some())
        || context.text(table::INSECURE_SKIP_TLS_VERIFY).as_deref() == Some("true")
        || context.text(table::INSECURE_TRANSPORT).as_deref() == Some("false");
    let items = |key| context.get(key).map_or(&[][..], |entry| entry.items.as_slice());
    let mapped = items(table::ENDPOINT_MAP).iter().flat_map(|pair| pair.split('='));
    items(table::ENDPOINTS)
        .iter()
        .map(String::as_str)
        .chain(mapped)
        .chain(implied_endpoint(context))
        .filter_map(|text| Endpoint::parse(text, is_secure).ok())
        .collect()
}

/// Whether the given endpoints all belong to the playground in which this command runs.
fn is_playground(options: &GlobalOptions, environment: &Environment) -> bool {
    let given = |setting| given(setting, options, environment);
    let (Some(playground), Some((endpoints, _)), None) =
        (environment.playground_endpoints(), given(table::ENDPOINTS), given(table::DISCOVERY_SRV))
    else {
        return false;
    };

    let address = |text: &String| Some(Endpoint::parse(text.trim(), false).ok()?.address().clone());
    let own: Vec<_> = list::items(playground).iter().filter_map(address).collect();
    list::items(&endpoints).iter().all(|text| address(text).is_some_and(|it| own.contains(&it)))
}

/// Whether a flag or variable that outranks the context replaces or disables the context's tunnel.
fn has_other_tunnel(
    context: &NamedContext,
    rank: Rank,
    options: &GlobalOptions,
    environment: &Environment,
) -> bool {
    given(table::VIA, options, environment).is_some_and(|(value, origin)| {
        !rank.goes_with(origin.rank()) && Via::parse(&value).ok() != own_via(context)
    })
}

/// Whether a flag or variable that outranks the context selects endpoints that the context does not
/// have.
fn is_elsewhere(
    context: &NamedContext,
    rank: Rank,
    options: &GlobalOptions,
    environment: &Environment,
) -> bool {
    let given = |setting| {
        let found = given(setting, options, environment)?;
        Some((setting, found)).filter(|(_, (value, _))| !value.is_empty())
    };

    // With the same rank the domain wins over endpoints.
    let found = [given(table::ENDPOINTS), given(table::DISCOVERY_SRV)];
    let Some((setting, (value, origin))) =
        found.into_iter().flatten().max_by_key(|(_, (_, origin))| origin.rank())
    else {
        return false;
    };
    if rank.goes_with(origin.rank()) {
        return false;
    }

    let mut own = own_endpoints(context);
    if context.get(table::VIA).is_some() {
        // Given outside the context, a local address means this machine rather than the tunnel's
        // host.
        own.retain(|endpoint| !endpoint.is_local());
    }
    let is_own = |text: &String| {
        let parsed = Endpoint::parse(text.trim(), own.iter().any(Endpoint::is_tls));
        parsed.is_ok_and(|given| own.iter().any(|own| own.is_same_address(&given)))
    };
    setting != table::ENDPOINTS || !list::items(&value).iter().all(is_own)
}

//! Keeps a login from reaching the wrong cluster if the variables and a named context describe
//! different ones.

use etcdtool_client::Error;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::joined_with_and;

use super::chosen::Chosen;
use super::cluster_address::ClusterAddress;
use super::contexts::address_of;
use super::merge::given;
use super::options::GlobalOptions;
use super::table::{self, ADDRESS, CONTEXT, DISCOVERY_SRV, ENDPOINTS, USER};
use super::{Origin, Rank};

/// The variables for a login and for TLS that belong to another cluster than the chosen one.
pub(super) struct ForeignVariables {
    pub(super) names: Vec<String>,
    /// Says that they are ignored, and why.
    pub(super) note: String,
    /// Set if ignoring them would replace the user that was chosen for this context.
    pub(super) conflict: Option<Error>,
}

/// Finds the variables to ignore, if a named context overrides the address in a variable, and that
/// address is another cluster's.
pub(super) fn foreign_variables(
    context: &Chosen,
    options: &GlobalOptions,
    environment: &Environment,
) -> Option<ForeignVariables> {
    let variables = ADDRESS.iter().filter_map(|it| environment.get(it.variable()));
    let address = variables.map(|it| Origin::Variable(it.name)).max_by_key(Origin::rank)?;
    let of_context = address_of(&context.context);
    if context.is_elsewhere || of_context.is_empty() || address.rank() > context.rank {
        return None;
    }

    let of_variables = ClusterAddress::of(|it| Some(environment.get(it.variable())?.value));
    let of_flags = ClusterAddress::of(|it| options.settings.get(it).map(str::to_owned));
    if of_variables.is_same_cluster(&of_context) || of_variables.is_same_cluster(&of_flags) {
        return None;
    }

    let mut names = Vec::new();
    for setting in table::settings().filter(|it| table::is_for_login_or_tls(it)) {
        let set = environment.with_prefix().filter(|(name, _)| setting.variable().has_name(name));
        names.extend(set.map(|(name, _)| name.to_owned()));
    }
    let are = match names.len() {
        0 => return None,
        1 => "is",
        _ => "are",
    };
    let ignored = joined_with_and(&names);
    let address = address.place();
    let note = format!(
        "{ignored} {are} ignored, because {address} points to a different cluster than the context {}: add the settings that you need to the context, or unset {address}",
        context.name()
    );
    let conflict = replaced_user(context, &address, options, environment);
    Some(ForeignVariables { names, note, conflict })
}

/// The variables to ignore in the command of a lock, whose flags have overridden their address.
pub(super) fn foreign_to_lock(options: &GlobalOptions) -> Option<ForeignVariables> {
    let names = options.foreign_variables.clone();
    if names.is_empty() {
        return None;
    }
    let note = format!(
        "the login in {} is ignored, because the variables name another address than the one that this command has inherited: pass --user and --password-file to this command",
        joined_with_and(&names)
    );
    Some(ForeignVariables { names, note, conflict: None })
}

/// The error if `ETCDTOOL_USER` is set beside `ETCDTOOL_CONTEXT`, but would be ignored because
/// `address`, a variable of etcdctl, names other endpoints. The context's user, who may be root,
/// would then log in instead.
fn replaced_user(
    context: &Chosen,
    address: &str,
    options: &GlobalOptions,
    environment: &Environment,
) -> Option<Error> {
    let user = environment.get(USER.variable())?;
    let is_meant_for_context = context.rank == Rank::ContextOfVariable
        && user.name == USER.variable().of_etcdtool()
        && ADDRESS.iter().any(|it| address == it.variable().of_etcdctl());
    let name = user.value.split(':').next();
    if !is_meant_for_context
        || options.settings.get(USER).is_some()
        || context.context.text(USER)?.split(':').next() == name
    {
        return None;
    }
    let message = format!(
        "it is unclear which user to log in as: the context {} has a different user than {}, and shares no endpoint with {address}",
        context.name(),
        user.name
    );
    Some(Error::usage(message).hint(format!("unset {address}, or choose with --user")))
}

/// The error if `ETCDTOOL_CONTEXT` and `ETCDTOOL_ENDPOINTS` name different clusters, and no flag
/// decides. The endpoints would win, and get the context's login.
pub(super) fn conflict(
    context: &Chosen,
    options: &GlobalOptions,
    environment: &Environment,
) -> Option<Error> {
    let (endpoints, origin) = given(ENDPOINTS, options, environment)?;
    let of_flags = ClusterAddress::of(|it| options.settings.get(it).map(str::to_owned));
    let is_chosen_by_flag = options.settings.get(DISCOVERY_SRV).is_some()
        || of_flags.via.is_some_and(|via| via.names_cluster());
    let are_both_variables =
        context.rank == Rank::ContextOfVariable && origin.rank() == Rank::Variable;
    if !are_both_variables || is_chosen_by_flag || context.context.get(ENDPOINTS).is_none() {
        return None;
    }

    let of_variable = ClusterAddress::of(|it| (it == ENDPOINTS).then(|| endpoints.clone()));
    if of_variable.shares_endpoint(&address_of(&context.context)) {
        return None;
    }
    let context_variable = CONTEXT.variable().of_etcdtool();
    let message = format!(
        "{context_variable} and {} point to different clusters: the context {} has none of these endpoints",
        origin.place(),
        context.name()
    );
    Some(Error::usage(message).hint("unset one of them, or choose with --context or --endpoints"))
}

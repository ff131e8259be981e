//! Connections and log-ins, which all commands share.

mod dialing;
mod discovery;
mod https_proxy;
mod identity;
mod load;
mod login_probes;
mod login_without_quorum;
mod progress;
mod round_trips;
mod rpcs;
mod slow_calls;
mod startup;
mod tls;
mod token;
mod token_cache;
mod via;

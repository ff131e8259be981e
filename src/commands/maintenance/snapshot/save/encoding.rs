//! `--compress` and `--encrypt-to`, which `backup create` has as well.

use clap::Args;
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::files::{Encoding, Recipients};
use etcdtool_client::base::nearest;
use etcdtool_client::{Error, Result};

/// Plausible environment variable names for `--encrypt-to`.
const VARIABLES: [&str; 4] = ["ENCRYPT_TO", "ENCRYPT", "RECIPIENT", "AGE_RECIPIENTS"];

#[derive(Args, Clone, Debug)]
pub struct EncodingOptions {
    /// Compress the snapshot with zstd
    #[arg(long)]
    compress: bool,
    /// Encrypt for this age public key (repeatable); decrypt with --identity
    ///
    /// RECIPIENT can also be several keys, separated by spaces or line breaks.
    #[arg(long, value_name = "RECIPIENT")]
    encrypt_to: Vec<String>,
}

impl EncodingOptions {
    /// Returns the requested encoding. Encryption has no environment variable, because a misspelt
    /// name would silently turn it off. A variable that looks like one is therefore an error.
    pub fn encoding(&self, environment: &Environment) -> Result<Encoding> {
        let is_similar = |name: &&str| {
            let bare = name.split_once('_').map_or(*name, |(_, bare)| bare);
            nearest(&bare.to_uppercase(), VARIABLES).is_some()
        };
        if self.encrypt_to.is_empty()
            && let Some(name) = environment.with_prefix().map(|(name, _)| name).find(is_similar)
        {
            let message =
                format!("the variable {name} has no effect: the snapshot would not be encrypted");
            return Err(Error::usage(message).hint("add --encrypt-to, or unset the variable"));
        }
        Ok(Encoding {
            is_compressed: self.compress,
            recipients: Recipients::parse(&self.encrypt_to)?,
        })
    }
}

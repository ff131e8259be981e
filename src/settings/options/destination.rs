//! Flags for the destination cluster of commands that have one.

use std::path::PathBuf;

use clap::Args;
use etcdtool_client::base::files::shown_name;
use etcdtool_client::base::golang::boolean;
use etcdtool_client::base::{Reporter, Suggestion};
use secrecy::{ExposeSecret, SecretString};

/// The flags of the destination.
#[derive(Args, Clone, Debug, Default)]
#[command(next_help_heading = "Destination")]
pub struct DestinationOptions {
    /// Client certificate for the destination (PEM file)
    #[arg(long, value_name = "FILE")]
    pub dest_cert: Option<PathBuf>,
    /// Private key of that certificate (PEM file)
    #[arg(long, value_name = "FILE")]
    pub dest_key: Option<PathBuf>,
    /// Trusted CA certificates (PEM file) [default: the system's]
    #[arg(long, value_name = "FILE")]
    pub dest_cacert: Option<PathBuf>,
    /// Connect without TLS unless a URL or a TLS flag asks for it [default: true]
    #[arg(long, value_name = "BOOL", num_args = 0..=1, require_equals = true, default_missing_value = "true", value_parser = switch)]
    pub dest_insecure_transport: Option<bool>,
    /// User name at the destination, or NAME:PASSWORD; prompts for a missing password
    #[arg(long, value_name = "NAME[:PASSWORD]", value_parser = secret)]
    pub dest_user: Option<SecretString>,
    /// Password of that user; visible in the process list
    ///
    /// To keep it out of the process list, set ETCDTOOL_DEST_PASSWORD instead.
    #[arg(long, value_name = "PASSWORD", value_parser = secret)]
    pub dest_password: Option<SecretString>,
}

impl DestinationOptions {
    /// The first of these flags that the command line has.
    pub fn first_given(&self) -> Option<&'static str> {
        let flags = [
            (self.dest_user.is_some(), "--dest-user"),
            (self.dest_password.is_some(), "--dest-password"),
            (self.dest_cert.is_some(), "--dest-cert"),
            (self.dest_key.is_some(), "--dest-key"),
            (self.dest_cacert.is_some(), "--dest-cacert"),
            (self.dest_insecure_transport.is_some(), "--dest-insecure-transport"),
        ];
        flags.into_iter().find_map(|(is_given, flag)| is_given.then_some(flag))
    }

    pub fn warn_of_visible_password(&self, reporter: &Reporter) {
        if self.dest_password.is_some() {
            reporter.warn_of_visible("password", "--dest-password");
        }
        let user = self.dest_user.as_ref();
        if user.is_some_and(|user| user.expose_secret().contains(':')) {
            reporter.warn_of_visible("password", "--dest-user NAME:PASSWORD");
        }
    }

    /// Appends the given flags to a suggested command. The password is left out, so the suggested
    /// command prompts for it.
    pub fn add_to(&self, mut command: Suggestion) -> Suggestion {
        for (flag, file) in [
            ("--dest-cert", &self.dest_cert),
            ("--dest-key", &self.dest_key),
            ("--dest-cacert", &self.dest_cacert),
        ] {
            if let Some(file) = file {
                command = command.words(flag).arg(shown_name(file));
            }
        }
        if let Some(is_insecure) = self.dest_insecure_transport {
            command = command.arg(format!("--dest-insecure-transport={is_insecure}"));
        }
        match self.dest_user.as_ref().and_then(|it| it.expose_secret().split(':').next()) {
            Some(name) => command.words("--dest-user").arg(name),
            None => command,
        }
    }
}

/// Reads a secret from the command line.
pub fn secret(text: &str) -> Result<SecretString, !> {
    Ok(text.into())
}

fn switch(text: &str) -> Result<bool, String> {
    boolean::parse(text).ok_or_else(|| boolean::mistake(text))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn suggestion_has_the_flags_of_the_destination_without_its_password() {
        let options = DestinationOptions {
            dest_cacert: Some("ca.pem".into()),
            dest_user: Some("ann:s3cret".into()),
            dest_password: Some("s3cret".into()),
            ..DestinationOptions::default()
        };
        let command = options.add_to(Suggestion::on_cluster("copy"));
        assert_eq!(command.quoted_arguments(), "copy --dest-cacert ca.pem --dest-user ann");
    }
}

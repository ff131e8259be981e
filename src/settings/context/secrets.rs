//! Reads or prompts for passwords and passphrases.

use std::io::Write;
use std::sync::PoisonError;

use etcdtool_client::base::error::Kind;
use etcdtool_client::base::prompt;
use etcdtool_client::{ConnectionSettings, Connector, Error, Identity, Password, Result};
use secrecy::{ExposeSecret, SecretString};

use super::Context;

impl Context {
    /// Reads or prompts for the user's password and the key's passphrase, unless they are already
    /// known.
    pub fn identify(&self) -> Result<()> {
        if self.connector.get().is_some() {
            return Ok(());
        }

        self.settings.check_password()?;
        let mut settings = self.settings.connection.clone();
        self.unlock_key(&settings, etcdtool_client::PASSPHRASE_SOURCES)?;
        if let Some(Identity::User { name, password }) = &mut settings.identity
            && password.known().is_none()
        {
            let known = match password {
                Password::Known(known) => known.read(),
                Password::Asked => self.ask_secret(
                    "Password: ",
                    &format!(
                        "set the password for {name} with --password-file, --password-stdin or ETCDTOOL_PASSWORD"
                    ),
                )?,
                Password::Command(command) => command.run()?,
                Password::FirstLine => {
                    let line = self.read_secret_line()?;
                    if line.expose_secret().is_empty() {
                        return Err(Error::usage("the first line of standard input is empty"));
                    }
                    line
                }
            };
            *password = Password::Known(known.into());
        }

        if self.settings.mode.is_drop_in() {
            settings.identity.take_if(|identity| is_anonymous(identity));
        }
        self.connector.get_or_init(|| Connector::new(settings, self.reporter.clone()));
        Ok(())
    }

    /// Gets the client key's passphrase if the key is encrypted and the passphrase is not known
    /// yet. For `instead`, see [`Context::ask_secret`].
    pub fn unlock_key(&self, settings: &ConnectionSettings, instead: &str) -> Result<()> {
        settings.tls.unlock(|key| {
            let prompt = format!("Passphrase of {}: ", key.display());
            self.ask_secret(&prompt, instead)
        })
    }

    /// Prompts for a secret on stderr and reads it from the terminal. In drop-in mode it behaves
    /// like etcdctl: it prompts on standard output and reads a line from standard input, terminal
    /// or not. `instead` explains how to pass the secret without a terminal.
    pub fn ask_secret(&self, prompt: &str, instead: &str) -> Result<SecretString> {
        if self.settings.mode.is_drop_in() {
            self.etcdctls_prompt(prompt);
            let secret = prompt::from_stdin(&mut *self.lock_stdin(), self.terminals.stdin)?;
            self.etcdctls_prompt("\n");
            return Ok(secret.expose_secret().trim().into());
        }
        let secret = prompt::from_terminal(|| self.reporter.prompt(prompt));
        self.reporter.text("\n");
        secret.map_err(|error| match error.kind() {
            Kind::Interrupted => error,
            _ => error.hint(format!("without a terminal, {instead}")),
        })
    }

    /// Reads a secret from the next line of standard input, without a prompt.
    pub fn read_secret_line(&self) -> Result<SecretString> {
        self.decode_stdin()?;
        prompt::first_line(&mut *self.lock_stdin())
    }

    /// Reads a secret that a script writes to standard input: the next line. The drop-in reads a
    /// word instead, and exactly as many bytes as etcdctl.
    pub fn read_piped_secret(&self) -> Result<SecretString> {
        if self.settings.mode.is_drop_in() {
            prompt::word(&mut *self.lock_stdin())
        } else {
            self.read_secret_line()
        }
    }

    fn etcdctls_prompt(&self, text: &str) {
        let mut out = self.etcdctls_prompts.lock().unwrap_or_else(PoisonError::into_inner);
        // etcdctl ignores write errors here.
        let _ = out.write_all(text.as_bytes()).and_then(|()| out.flush());
    }
}

/// Whether the user name or the password is empty, in which case etcdctl does not log in.
fn is_anonymous(identity: &Identity) -> bool {
    let Identity::User { name, password } = identity else {
        return false;
    };
    let is_empty = |password: &etcdtool_client::Secret| password.read().expose_secret().is_empty();
    name.is_empty() || password.known().is_some_and(is_empty)
}

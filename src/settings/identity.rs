//! Resolves the credentials: user and password or a token, and the passphrase of the client key.

use std::path::Path;

use etcdtool_client::base::error::Subject;
use etcdtool_client::base::files::shown_password_file;
use etcdtool_client::base::prompt;
use etcdtool_client::{Error, Identity, Passphrase, Password, Result, Secret};
use secrecy::{ExposeSecret, SecretString};

use super::merge::{Values, readable};
use super::origin::Origin;

/// The settings that can supply a token or a password. At equal rank, the last one wins.
const TOKENS: &[&str] = &["auth-jwt-token-file", "auth-jwt-token"];
const PASSWORDS: &[&str] = &["password-command", "password-stdin", "password-file", "password"];
const PASSPHRASES: &[&str] = &["key-passphrase-command", "key-passphrase-file", "key-passphrase"];

/// Returns the identity, and the error from reading the context's password file, which matters only
/// to commands that log in.
pub(super) fn identity(values: &mut Values) -> Result<(Option<Identity>, Option<Error>)> {
    resolve(values).map_err(|error| error.with_subject(Subject::Credentials))
}

fn resolve(values: &mut Values) -> Result<(Option<Identity>, Option<Error>)> {
    let token = strongest(values, TOKENS)?;
    let password = strongest(values, PASSWORDS)?;
    let rank = |name: Option<&str>| name.map(|name| values.rank(name));
    let user = values.text("user").map(str::to_owned);
    let user_rank =
        user.as_ref().map(|_| values.rank("user").max(rank(password).unwrap_or_default()));

    // With the same rank the token wins, as in etcdctl.
    let user_wins = values.mode.is_native() && user_rank > rank(token);
    if !user_wins && let Some(token) = token {
        return Ok((Some(Identity::Token(self::token(values, token)?)), None));
    }

    let Some(user) = user else {
        return match password {
            // etcdctl ignores a password without a user.
            Some(name) if name != "password" && values.is_flag(name) => {
                Err(Error::usage(format!("--{name} has no effect without --user")))
            }
            _ => Ok((None, None)),
        };
    };

    let is_separate = |name: &&str| {
        !values.mode.is_native() || values.rank(name) >= values.rank("user") || !user.contains(':')
    };
    let known = |password| Ok((Some(Identity::User { name: user.clone(), password }), None));
    match password.filter(is_separate) {
        Some("password") => {
            known(Password::Known(fixed(values.text("password").unwrap_or_default())))
        }
        Some("password-stdin") => known(Password::FirstLine),
        Some(name @ "password-command") => match values.context.and_then(|it| it.command(name)) {
            Some(command) => known(Password::Command(command)),
            None => known(Password::Asked),
        },
        Some(name) => {
            let line = first_line_of(Path::new(values.text(name).unwrap_or_default()));
            match (line, values.origin(name)) {
                (Ok(line), _) => known(Password::Known(line)),
                (Err(error), origin @ Origin::Context { .. }) => {
                    let error_at_line = error.clone().about(&origin.place());
                    let causes = error.causes().iter().map(|cause| cause.message.as_str());
                    let reason: Vec<_> = [error.message()].into_iter().chain(causes).collect();
                    values.set_problem("password-file", reason.join(": "));
                    let (identity, _) = known(Password::Asked)?;
                    Ok((identity, Some(error_at_line)))
                }
                (Err(error), _) => Err(error),
            }
        }
        None => {
            let (name, password) = match user.split_once(':') {
                Some((name, password)) => (name.to_owned(), Password::Known(fixed(password))),
                None => {
                    values.set("password", "(prompt)".to_owned(), Origin::Default);
                    (user, Password::Asked)
                }
            };
            Ok((Some(Identity::User { name, password }), None))
        }
    }
}

/// The source of the passphrase for an encrypted key. etcdctl does not prompt for it.
pub(super) fn passphrase(values: &Values) -> Result<Option<Passphrase>> {
    let text = |name| values.text(name).unwrap_or_default();
    Ok(match strongest(values, PASSPHRASES)? {
        _ if values.text("key").is_none() => None,
        Some(name @ "key-passphrase") => Some(Passphrase::Known(fixed(text(name)))),
        Some(name @ "key-passphrase-file") => {
            Some(Passphrase::Known(first_line_of(Path::new(text(name)))?))
        }
        Some(name) => values.context.and_then(|it| it.command(name)).map(Passphrase::Command),
        None => values.mode.is_native().then_some(Passphrase::Prompt),
    })
}

/// The highest-ranked setting among `names`. Fails if several are given as flags. clap cannot check
/// that, because it parses flags before and after a subcommand separately.
fn strongest(values: &Values, names: &[&'static str]) -> Result<Option<&'static str>> {
    let is_set = |name: &&&str| match **name {
        "password-stdin" => values.is_on("password-stdin"),
        name => values.text(name).is_some(),
    };
    let set: Vec<_> = names.iter().filter(is_set).copied().collect();
    let mut flags = set.iter().filter(|name| values.is_flag(name));
    if let (Some(one), Some(other)) = (flags.next(), flags.next()) {
        return Err(Error::usage(format!(
            "--{other} and --{one} cannot be used together: choose one"
        )));
    }
    Ok(set.into_iter().max_by_key(|name| values.rank(name)))
}

fn token(values: &Values, name: &str) -> Result<Secret> {
    let value = values.text(name).unwrap_or_default();
    let token = match name {
        "auth-jwt-token-file" => first_line_of(Path::new(value))?,
        _ => fixed(value),
    };
    match http::HeaderValue::from_str(token.read().expose_secret()) {
        Ok(_) => Ok(token),
        Err(_) => Err(Error::usage("the token contains invalid characters")),
    }
}

fn fixed(text: &str) -> Secret {
    SecretString::from(text).into()
}

fn first_line_of(path: &Path) -> Result<Secret> {
    readable(path, &shown_password_file(path))?;
    let line = prompt::first_line_of(path)?;
    if line.expose_secret().is_empty() {
        let path = path.display();
        return Err(Error::usage(format!("the first line of {path} is empty")));
    }
    Ok(Secret::of_file(path.to_owned(), line))
}

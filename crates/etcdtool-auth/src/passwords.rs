//! Decides which passwords of a file are needed. The others are not read, so that a change of roles
//! needs no secrets.

use crate::{Definitions, PasswordSource, User, pending_role};

/// What `auth apply` does with the password of a user in the file.
#[derive(Debug)]
pub enum PasswordStep<'a> {
    Set(&'a PasswordSource),
    /// Set the password unless a test login shows that the user already has it.
    Update(&'a PasswordSource),
    Keep,
    /// The user is new, and the file has no source of its password.
    Missing,
    /// An interrupted run left the user with a random password, and the file provides no
    /// replacement.
    StaysRandom,
}

/// Decides what to do with a user's password. With `updates`, existing users also get the file's
/// password.
pub fn password_step<'a>(
    name: &str,
    user: &'a User,
    current: &Definitions,
    updates: bool,
) -> PasswordStep<'a> {
    let is_new = !current.users.contains_key(name);
    let is_pending = current.roles.contains_key(&pending_role(name));
    match &user.password {
        None if is_new => PasswordStep::Missing,
        None if is_pending => PasswordStep::StaysRandom,
        Some(source) if is_new || is_pending => PasswordStep::Set(source),
        Some(source) if updates => PasswordStep::Update(source),
        _ => PasswordStep::Keep,
    }
}

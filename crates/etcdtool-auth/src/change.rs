//! One change of users or roles, and its requests.

use secrecy::SecretString;

use crate::{Access, Keys, Permissions, keeping_role, pending_role};

/// One line of a plan.
#[derive(Debug)]
pub enum Change {
    AddRole(String),
    DeleteRole(String),
    /// Grants `access`. `result` is the role's access to the keys afterwards.
    Grant {
        role: String,
        keys: Keys,
        access: Access,
        result: Access,
    },
    Revoke {
        role: String,
        keys: Keys,
        access: Access,
        result: Option<Access>,
    },
    AddUser(String, Option<Password>),
    DeleteUser(String),
    SetPassword(String, Password),
    GrantRole {
        user: String,
        role: String,
    },
    RevokeRole {
        user: String,
        role: String,
    },
}

#[derive(Clone, Debug)]
pub enum Password {
    Plain(SecretString),
    Hash(SecretString),
}

/// One call of etcd's API. The command can be interrupted after each one.
#[derive(Debug)]
pub enum Request {
    AddRole(String),
    /// Adds the role unless it exists.
    EnsureRole(String),
    DeleteRole(String),
    Grant(String, Keys, Access),
    Revoke(String, Keys),
    AddUser(String, Option<SecretString>),
    AddUserWithRandomPassword(String),
    DeleteUser(String),
    SetPassword(String, Password),
    GrantRole {
        user: String,
        role: String,
    },
    RevokeRole {
        user: String,
        role: String,
    },
}

impl Change {
    /// The requests that make the change. A [`Reduction`] can need more.
    pub fn requests(&self) -> Vec<Request> {
        let request = match self {
            Self::AddRole(role) => Request::AddRole(role.clone()),
            Self::DeleteRole(role) => Request::DeleteRole(role.clone()),
            // etcd can revoke only a whole permission, so a partial revocation grants the access
            // that remains.
            Self::Grant { role, keys, result, .. }
            | Self::Revoke { role, keys, result: Some(result), .. } => {
                Request::Grant(role.clone(), keys.clone(), *result)
            }
            Self::Revoke { role, keys, result: None, .. } => {
                Request::Revoke(role.clone(), keys.clone())
            }
            Self::AddUser(user, None) => Request::AddUser(user.clone(), None),
            Self::AddUser(user, Some(Password::Plain(password))) => {
                Request::AddUser(user.clone(), Some(password.clone()))
            }
            // etcd ignores a new user's password hash and would set an empty password, so add the
            // user with a random password first.
            Self::AddUser(user, Some(hash @ Password::Hash(_))) => {
                return vec![
                    Request::EnsureRole(pending_role(user)),
                    Request::AddUserWithRandomPassword(user.clone()),
                    Request::SetPassword(user.clone(), hash.clone()),
                    Request::DeleteRole(pending_role(user)),
                ];
            }
            Self::DeleteUser(user) => Request::DeleteUser(user.clone()),
            Self::SetPassword(user, password) => {
                Request::SetPassword(user.clone(), password.clone())
            }
            Self::GrantRole { user, role } => {
                Request::GrantRole { user: user.clone(), role: role.clone() }
            }
            Self::RevokeRole { user, role } => {
                Request::RevokeRole { user: user.clone(), role: role.clone() }
            }
        };
        vec![request]
    }

    /// The request to send if this change failed because another client added the user first. It
    /// deletes the temporary role that marks the user's password as random, because the next run
    /// would otherwise overwrite that password.
    pub fn cleanup_if_user_exists(&self) -> Option<Request> {
        match self {
            Self::AddUser(user, Some(Password::Hash(_))) => {
                Some(Request::DeleteRole(pending_role(user)))
            }
            _ => None,
        }
    }

    pub fn reduction(&self) -> Option<Reduction<'_>> {
        match self {
            Self::Revoke { role, keys, result, .. } => {
                result.map(|access| Reduction { role, keys, access })
            }
            _ => None,
        }
    }
}

/// Sets a role's permission to read or write `access` by granting the same keys again. etcd looks
/// only at the first permission with that start key: it is replaced if the range end matches too,
/// and otherwise a duplicate is added. So the role must be read back to check that the old access
/// is gone.
pub struct Reduction<'a> {
    pub role: &'a str,
    pub keys: &'a Keys,
    pub access: Access,
}

impl Reduction<'_> {
    /// Whether the role's `stored` permissions show the reduced access, so that no
    /// [`Reduction::regrant`] is needed.
    pub fn is_complete(&self, stored: &Permissions) -> bool {
        // Older servers store a range without any key, which gives no access.
        self.keys.is_empty() || stored.get(self.keys) == Some(&self.access)
    }

    pub fn temporary_role(&self) -> String {
        keeping_role(self.role)
    }

    /// The requests that revoke the permission with its duplicates and grant it again. A temporary
    /// role keeps the access of the role's `holders` meanwhile. `leftover` has the permissions of
    /// that role if an interrupted run has left it behind.
    pub fn regrant(&self, holders: Vec<String>, leftover: Option<&Permissions>) -> Vec<Request> {
        let temporary = self.temporary_role();
        let grant = |role: &str| Request::Grant(role.to_owned(), self.keys.clone(), self.access);
        let mut requests = Vec::new();
        if leftover.is_none() {
            requests.push(Request::AddRole(temporary.clone()));
        }
        requests.push(grant(&temporary));
        for user in holders {
            requests.push(Request::GrantRole { user, role: temporary.clone() });
        }
        requests.push(Request::Revoke(self.role.to_owned(), self.keys.clone()));
        requests.push(grant(self.role));
        requests.push(match leftover {
            Some(leftover) => take_from_leftover(self.role, self.keys, leftover),
            None => Request::DeleteRole(temporary),
        });
        requests
    }
}

/// The request that takes `keys` away from the temporary role of `role`, which has the permissions
/// `leftover`. That role can hold the only copy of another permission, so it must stay then.
pub fn take_from_leftover(role: &str, keys: &Keys, leftover: &Permissions) -> Request {
    if leftover.keys().any(|other| other != keys) {
        Request::Revoke(keeping_role(role), keys.clone())
    } else {
        Request::DeleteRole(keeping_role(role))
    }
}

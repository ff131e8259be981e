//! Where settings come from.

use std::path::PathBuf;

use etcdtool_client::base::env;

/// Where the value of a setting comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Origin {
    /// A flag, without its dashes.
    Flag(&'static str),
    /// The full name of a variable.
    Variable(String),
    /// A line of the config file.
    Context {
        file: PathBuf,
        line: usize,
        rank: Rank,
    },
    Default,
}

/// The precedence of an origin: the greater one wins.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Rank {
    #[default]
    Default,
    /// The context that `current-context` names.
    CurrentContext,
    EtcdctlVariable,
    /// The context that `ETCDTOOL_CONTEXT` names.
    ContextOfVariable,
    Variable,
    /// The context that `--context` names. It ranks above all variables, so that a forgotten
    /// variable cannot send the command to another cluster.
    ContextOfFlag,
    Flag,
}

impl Origin {
    pub fn rank(&self) -> Rank {
        match self {
            Self::Flag(_) => Rank::Flag,
            Self::Variable(name) if name.starts_with(env::OURS) => Rank::Variable,
            Self::Variable(_) => Rank::EtcdctlVariable,
            Self::Context { rank, .. } => *rank,
            Self::Default => Rank::Default,
        }
    }

    /// The flag, variable, or file and line, for messages.
    pub fn place(&self) -> String {
        match self {
            Self::Flag(name) => format!("--{name}"),
            Self::Variable(name) => name.clone(),
            Self::Context { file, line, .. } => format!("{}:{line}", file.display()),
            Self::Default => "default".to_owned(),
        }
    }
}

impl Rank {
    /// Whether a context of this rank may send its credentials to endpoints of rank `endpoints`.
    /// True if the endpoints do not outrank the context, or if both were given the same way.
    pub(super) fn goes_with(self, endpoints: Self) -> bool {
        match self {
            Self::ContextOfFlag => true,
            Self::ContextOfVariable => endpoints <= Self::Variable,
            _ => endpoints <= self,
        }
    }
}

/// A setting as `config explain` shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explained {
    pub setting: &'static str,
    /// `(hidden)` for a secret; none if it isn't set and has no default.
    pub value: Option<String>,
    pub origin: Origin,
    /// Why the value cannot be used.
    pub problem: Option<String>,
}

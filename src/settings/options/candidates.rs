use clap::builder::ArgExt;

/// The kind of names that shell completion offers for an argument, as in
/// `#[arg(add = Candidates::Keys)]`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Candidates {
    Contexts,
    Keys,
    Leases,
    /// Names of locks and elections.
    Locks,
    Members,
    /// Namespaces of Kubernetes.
    Namespaces,
    /// Kinds and names of Kubernetes objects.
    Objects,
    Roles,
    Users,
}

impl ArgExt for Candidates {}

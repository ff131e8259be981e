//! Consistency and order of reads.

use clap::{Args, ValueEnum};
use etcd_client::{SortOrder, SortTarget};
use etcdtool_client::kv::Sort;

/// The consistency of a read.
#[derive(Args, Clone, Debug)]
pub struct ConsistencyOptions {
    /// l: linearizable; s: serializable, from one member, which may be behind
    #[arg(
        long,
        value_name = "l|s",
        default_value = "l",
        hide_default_value = true,
        hide_possible_values = true
    )]
    consistency: Consistency,
}

impl ConsistencyOptions {
    /// Whether the response of a single member is enough.
    pub fn is_serializable(&self) -> bool {
        self.consistency == Consistency::Serializable
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Consistency {
    /// Linearizable.
    #[value(name = "l")]
    Linearizable,
    /// Serializable.
    #[value(name = "s")]
    Serializable,
}

/// The order of keys.
#[derive(Args, Clone, Debug)]
pub struct OrderOptions {
    /// Sort order: ascend or descend
    #[arg(
        long,
        value_name = "ORDER",
        ignore_case = true,
        default_value = "",
        hide_default_value = true,
        hide_possible_values = true
    )]
    order: Order,
    /// Sort by create, key, modify, value or version
    #[arg(
        long,
        value_name = "TARGET",
        ignore_case = true,
        default_value = "",
        hide_default_value = true,
        hide_possible_values = true
    )]
    sort_by: Target,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Order {
    #[value(name = "")]
    None,
    Ascend,
    Descend,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Target {
    #[value(name = "")]
    None,
    Create,
    Key,
    Modify,
    Value,
    Version,
}

impl OrderOptions {
    /// The order that the flags ask for.
    pub fn sort(&self) -> Sort {
        Sort {
            order: match self.order {
                Order::None => SortOrder::None,
                Order::Ascend => SortOrder::Ascend,
                Order::Descend => SortOrder::Descend,
            },
            target: match self.sort_by {
                Target::None | Target::Key => SortTarget::Key,
                Target::Create => SortTarget::Create,
                Target::Modify => SortTarget::Mod,
                Target::Value => SortTarget::Value,
                Target::Version => SortTarget::Version,
            },
        }
    }
}

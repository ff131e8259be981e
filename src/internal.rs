//! What the tests, the benchmarks and the fuzz targets of this repository use of this crate, by
//! folder. None of it is stable.
//!
//! The other modules are private, so that the compiler reports unused items.

pub mod cli {
    pub use crate::cli::schema::schemas;
    pub use crate::cli::{Parsed, command, help_of, parse};
}

pub mod commands {
    pub use crate::commands::auth::role::output::{RoleGetOutput, RoleListOutput};
    pub use crate::commands::auth::status::AuthStatusOutput;
    pub use crate::commands::auth::user::output::{
        UserDetailOutput, UserGetOutput, UserListOutput,
    };
    pub use crate::commands::cluster::downgrade::output::{DowngradeAction, DowngradeOutput};
    pub use crate::commands::cluster::member::add::MemberAddOutput;
    pub use crate::commands::cluster::member::output::{
        MemberChange, MemberChangeOutput, MemberListOutput,
    };
    pub use crate::commands::cluster::move_leader::{Leader, MoveLeaderOutput};
    pub use crate::commands::kv::del::output::DelOutput;
    pub use crate::commands::kv::get::output::{GetOutput, GetStyle};
    pub use crate::commands::kv::put::output::PutOutput;
    pub use crate::commands::kv::txn;
    pub use crate::commands::kv::txn::output::TxnOutput;
    pub use crate::commands::lease::output::{
        Lease, LeaseGrantOutput, LeaseKeepAliveOutput, LeaseListOutput, LeaseRevokeOutput,
        LeaseTimetoliveOutput,
    };
    pub use crate::commands::maintenance::alarm::output::AlarmOutput;
    pub use crate::commands::maintenance::diagnose::output::DiagnoseOutput;
    pub use crate::commands::maintenance::endpoint::hashkv::output::{
        BackendHashOutput, HashkvCompareOutput, HashkvOutput,
    };
    pub use crate::commands::maintenance::endpoint::status::output::EndpointStatusOutput;
    pub use crate::commands::watch;
    pub use crate::commands::watch::output::WatchOutput;
}

pub mod etcdctl {
    pub use crate::etcdctl::watch::check_line as check_watch_line;
}

pub mod output {
    pub use crate::output::{Id, Output, Printer, Style, report, requested_color};
}

pub mod settings {
    pub use crate::settings::context::{Context, Terminals};
    pub use crate::settings::options::{OutputChoice, Ttl, WriteOut, member_id, os_string};
    pub use crate::settings::table::settings;
    pub use crate::settings::{Format, Settings, config};
}

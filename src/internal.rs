//! What the tests, the benchmarks and the fuzz targets of this repository use, by folder. None of it is stable.
//!
//! The other modules are private, so that the compiler reports unused items.

pub mod backups {
    pub use etcdtool_backups::changes::{ChangeFile, Content};
    pub use etcdtool_backups::store::{Bucket, StoreSettings, Upload};
}

pub mod base {
    pub use etcdtool_client::base::env::Environment;
    pub use etcdtool_client::base::error::{Error, Kind, Result, ServerError, Stage};
    pub use etcdtool_client::base::files::Compression;
    pub use etcdtool_client::base::golang::{boolean, duration, humanize, integer, list, quote};
    pub use etcdtool_client::base::mode::Mode;
    pub use etcdtool_client::base::{
        BAR_DELAY, ConnectionFlags, FlagRole, Message, Progress, Reporter, Suggestion, Unit,
        prompt, time,
    };
}

pub mod cli {
    pub use crate::cli::schema::schemas;
    pub use crate::cli::{Parsed, command, help_of, parse};
}

pub mod client {
    pub use etcdtool_client::Via;
    pub use etcdtool_client::lease::lease_id;
    pub use etcdtool_client::request::{
        Compare, CompareOperator, CompareTarget, GetRequest, KeyRange, WatchRequest,
    };
    pub use etcdtool_client::rpc::{KNOWN, Rpc};
    pub use etcdtool_client::token_cache::{Purpose, TokenCache, TokenFile};
    pub use etcdtool_client::watcher::{RetryPolicy, Watcher};
    pub use etcdtool_client::{
        Address, AuthStatusResponse, Batch, CallError, Certificate, Connection, ConnectionSettings,
        Deadline, Endpoint, Failure, FirstByte, Login, RangeCall, WatchResponse, Write,
        certificates_in, grant_lease, judge_certificate, lease, private_key_in, records, refusal,
        rpc,
    };
}

pub mod cluster {
    pub use etcdtool_cluster::causes::{Diagnosis, Sources, Step};
    pub use etcdtool_cluster::comparison::{Hashes, Verdict};
    pub use etcdtool_cluster::logs::LogOutput;
    pub use etcdtool_cluster::metrics::Sample;
    pub use etcdtool_cluster::naming::Names;
    pub use etcdtool_cluster::peer_urls;
    pub use etcdtool_cluster::upgrade::EtcdSettings;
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
    pub use etcdtool_auth::check_file as check_auth_file;
}

pub mod etcdctl {
    pub use crate::etcdctl::watch::check_line as check_watch_line;
}

pub mod keys {
    pub use etcdtool_keys::bulk::{BulkOptions, BulkWriter, Entry, WriteResult};
    pub use etcdtool_keys::copy_rename::{
        CopyOptions, CopyRequest, copy, preview_rename, rename_atomically,
    };
    pub use etcdtool_keys::keyspace::{EntrySource, Store};
    pub use etcdtool_keys::records::{
        Header, Range, ReadOptions, Record, RecordError, RecordFormat, RecordWriter, Records,
        open_text,
    };
    pub use etcdtool_keys::txn::script::ScriptInput;
    pub use etcdtool_keys::txn::{SyntaxError, json, script};
    pub use etcdtool_keys::{PrefixRewrite, ReadMode, Scan, ScanOptions};
}

pub mod output {
    pub use crate::output::{Id, Output, Printer, Style, report, requested_color};
}

pub mod playground {
    pub use etcdtool_cluster::playground::render_log;
}

pub mod settings {
    pub use crate::settings::context::{Context, Terminals};
    pub use crate::settings::options::{OutputChoice, Ttl, WriteOut, member_id, os_string};
    pub use crate::settings::table::settings;
    pub use crate::settings::{Format, Settings, config};
}

//! The commands and flags of etcdutl.

use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use clap::{Args, Parser, Subcommand};
use etcdtool_client::base::golang::{duration, integer};

use super::bbolt::BboltCommand;
use super::check::CheckCommand;
use super::file_args::FileArgs;
use super::migrate::MigrateArgs;
use super::restore::RestoreArgs;

/// Work on etcd's files, without a server
#[derive(Debug, Parser)]
#[command(
    name = "etcdutl",
    infer_subcommands = true,
    max_term_width = 80,
    after_help = "\
Examples:
  etcdutl snapshot status backup.db -w table
  etcdutl snapshot restore backup.db --data-dir /var/lib/etcd
  etcdutl defrag --data-dir /var/lib/etcd"
)]
pub struct Line {
    /// Output format: fields, json, protobuf, simple or table
    #[arg(short, long, global = true, value_name = "FORMAT", default_value = "simple")]
    pub(super) write_out: String,
    /// How long to wait if another process is using the file; 0 waits forever
    #[arg(
        long,
        global = true,
        value_name = "DURATION",
        default_value = "10s",
        value_parser = duration::argument
    )]
    pub(super) timeout: Duration,
    #[command(subcommand)]
    pub(super) command: Option<Command>,
}

#[derive(Debug, Subcommand)]
pub(super) enum Command {
    /// Show or restore snapshots
    #[command(infer_subcommands = true)]
    Snapshot {
        #[command(subcommand)]
        command: Option<SnapshotCommand>,
    },
    /// Hash the keys and their history in a file
    #[command(
        after_help = "Examples:\n  etcdutl hashkv backup.db\n  etcdutl hashkv backup.db --rev 1234 -w json"
    )]
    Hashkv {
        /// File to read
        #[arg(value_name = "FILE")]
        file: PathBuf,
        /// Hash up to this revision [default: the latest]
        #[arg(
            long,
            value_name = "REVISION",
            value_parser = integer::parse,
            default_value = "0",
            hide_default_value = true
        )]
        rev: i64,
    },
    /// Remove the free pages from the database of a stopped member
    #[command(after_help = "Examples:\n  etcdutl defrag --data-dir /var/lib/etcd")]
    Defrag {
        /// Data directory
        #[arg(long, value_name = "DIR")]
        data_dir: PathBuf,
        #[command(flatten)]
        ignored: Ignored,
    },
    /// Prepare a stopped member's data for another etcd version
    #[command(
        after_help = "Examples:\n  etcdutl migrate --data-dir /var/lib/etcd --target-version 3.6"
    )]
    Migrate {
        #[command(flatten)]
        args: MigrateArgs,
        #[command(flatten)]
        ignored: Ignored,
    },
    /// Check a data directory before an upgrade
    #[command(infer_subcommands = true)]
    Check {
        #[command(subcommand)]
        command: Option<CheckCommand>,
    },
    /// Read buckets and pages of a database
    ///
    /// bbolt's write commands are not available: use `etcdutl defrag` instead of
    /// `bbolt compact`.
    #[command(
        infer_subcommands = true,
        after_help = "Examples:\n  etcdutl bbolt buckets backup.db\n  etcdutl bbolt keys backup.db meta"
    )]
    Bbolt {
        #[command(subcommand)]
        command: Option<BboltCommand>,
    },
    /// Show the version
    Version {
        #[command(flatten)]
        ignored: Ignored,
    },
    /// Print a completion script for a shell
    #[command(after_help = "Examples:\n  etcdutl completion bash > /etc/bash_completion.d/etcdutl")]
    Completion {
        /// Shell
        shell: clap_complete::Shell,
    },
}

#[derive(Debug, Subcommand)]
pub(super) enum SnapshotCommand {
    /// Show hash, revision, number of keys, size and version of a snapshot
    #[command(
        after_help = "Examples:\n  etcdutl snapshot status backup.db\n  etcdutl snapshot status backup.db -w table"
    )]
    Status(FileArgs),
    /// Create a new member's data directory from a snapshot
    #[command(
        after_help = "Examples:\n  etcdutl snapshot restore backup.db --data-dir /var/lib/etcd"
    )]
    Restore(RestoreArgs),
    #[command(external_subcommand)]
    #[expect(dead_code, reason = "clap requires a place for the words")]
    Unknown(Vec<OsString>),
}

/// Further arguments, which etcdutl ignores.
#[derive(Args, Debug)]
pub(super) struct Ignored {
    #[arg(hide = true)]
    _words: Vec<OsString>,
}

//! What cluster to start.

use std::env::consts::EXE_SUFFIX;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Duration;

use clap::Args;
use etcdtool_client::base::process::check_command;
use etcdtool_client::{Error, Result};

/// The maximum number of members. More voters would only slow etcd down.
const MAX_SIZE: usize = 9;
const START_TIMEOUT: Duration = Duration::from_secs(30);

#[derive(Args, Clone, Debug)]
pub struct Spec {
    /// Number of members, 1 to 9
    #[arg(long, value_name = "N", default_value_t = 1)]
    pub size: usize,
    /// The etcd binary, or a directory that contains it [default: etcd in PATH]
    #[arg(long, value_name = "PATH", default_value = "etcd", hide_default_value = true)]
    pub etcd: PathBuf,
    /// Keep the data in DIR for later starts [default: a temporary directory]
    #[arg(long, value_name = "DIR")]
    pub data_dir: Option<PathBuf>,
    /// Use mutual TLS, with generated certificates
    #[arg(long)]
    pub tls: bool,
    /// Enable authentication, with a generated password for root
    #[arg(long)]
    pub auth: bool,
    /// First port; each member uses two [default: free ports]
    #[arg(long, value_name = "PORT")]
    pub base_port: Option<u16>,
    /// Flag for all members, like --etcd-arg=--quota-backend-bytes=16777216
    #[arg(long, value_name = "FLAG")]
    pub etcd_arg: Vec<OsString>,
    /// The time for all members to become ready.
    #[arg(skip = START_TIMEOUT)]
    pub start_timeout: Duration,
}

impl Spec {
    /// A single member with temporary data, which no other user of the machine can read.
    pub fn single(etcd: PathBuf, start_timeout: Duration) -> Self {
        Self {
            size: 1,
            etcd,
            data_dir: None,
            tls: true,
            auth: false,
            base_port: None,
            etcd_arg: Vec::new(),
            start_timeout,
        }
    }

    /// The etcd binary.
    pub fn program(&self) -> PathBuf {
        // The default is a name in PATH, even if the current directory has a folder called etcd.
        if self.etcd != Path::new("etcd") && self.etcd.is_dir() {
            self.etcd.join(format!("etcd{EXE_SUFFIX}"))
        } else {
            self.etcd.clone()
        }
    }

    pub fn check(&self) -> Result<()> {
        check_command(&[self.program().into()]).map_err(|error| {
            Error::failed(error.message()).hint(
                "install etcd (https://etcd.io/docs/latest/install/), or specify the binary with --etcd PATH",
            )
        })?;
        if (1..=MAX_SIZE).contains(&self.size) {
            return Ok(());
        }
        Err(Error::usage(format!("a playground has 1 to {MAX_SIZE} members, not {}", self.size)))
    }
}

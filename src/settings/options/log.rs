//! The write-ahead log as the source of earlier values.

use clap::Args;

/// For commands with `--from` and `--rev`.
#[derive(Args, Clone, Copy, Debug)]
pub struct LogOptions {
    /// Read the write-ahead log of the data directory that --from names
    #[arg(long, requires = "from", conflicts_with = "rev")]
    pub wal: bool,
    /// Take the values as of entry INDEX [default: before the last deletion]
    #[arg(long, value_name = "INDEX", requires = "wal", conflicts_with = "rev")]
    pub until_index: Option<u64>,
}

//! `etcdutl bbolt`: the commands of the bbolt program that only read.

mod bytes;
mod pages;
mod stats;

use std::ffi::OsString;
use std::iter::once;
use std::path::Path;
use std::thread::sleep;
use std::time::{Duration, Instant};

use clap::Subcommand;
use etcd_files::{Damage, Database, MappedFile};
use etcdtool_backups::snapshot::error::{self, cannot_read, in_use};
use etcdtool_client::base::Outcome;
use etcdtool_client::base::golang::integer;
use etcdtool_client::{Error, Result};

use self::bytes::{ByteFormat, KeyFormat};
use super::LOCK_INTERVAL;
use crate::commands::maintenance::snapshot::file::FileArg;
use crate::output::Printer;

#[derive(Debug, Subcommand)]
pub(super) enum BboltCommand {
    /// Show the page size
    #[command(after_help = "Examples:\n  etcdutl bbolt info backup.db")]
    Info {
        #[command(flatten)]
        file: FileArg,
    },
    /// List the buckets
    #[command(after_help = "Examples:\n  etcdutl bbolt buckets backup.db")]
    Buckets {
        #[command(flatten)]
        file: FileArg,
    },
    /// Show the number of keys in each bucket as JSON
    #[command(after_help = "Examples:\n  etcdutl bbolt inspect backup.db")]
    Inspect {
        #[command(flatten)]
        file: FileArg,
    },
    /// List the pages with their types and numbers of entries
    #[command(after_help = "Examples:\n  etcdutl bbolt pages backup.db")]
    Pages {
        #[command(flatten)]
        file: FileArg,
    },
    /// Print the keys of a bucket
    #[command(after_help = "\
Examples:
  etcdutl bbolt keys backup.db meta
  etcdutl bbolt keys backup.db key --format hex")]
    Keys {
        #[command(flatten)]
        file: FileArg,
        /// Name of the bucket
        #[arg(value_name = "BUCKET", required = true)]
        path: Vec<String>,
        /// Format of the keys
        #[arg(short, long, value_name = "FORMAT", default_value = "auto")]
        format: ByteFormat,
    },
    /// Print the value of a key in a bucket
    #[command(after_help = "\
Examples:
  etcdutl bbolt get backup.db cluster clusterVersion
  etcdutl bbolt get backup.db lease 694d8257011f1c0a --parse-format hex")]
    Get {
        #[command(flatten)]
        file: FileArg,
        /// Name of the bucket, and the key
        #[arg(value_names = ["BUCKET", "KEY"], required = true, num_args = 2..)]
        path: Vec<OsString>,
        /// Format of KEY
        #[arg(long, value_name = "FORMAT", default_value = "ascii-encoded")]
        parse_format: KeyFormat,
        /// Format of the value
        #[arg(long, value_name = "FORMAT", default_value = "auto")]
        format: ByteFormat,
    },
    /// Check all pages and the order of the keys
    #[command(after_help = "Examples:\n  etcdutl bbolt check backup.db")]
    Check {
        #[command(flatten)]
        file: FileArg,
        /// Also check that this page holds bucket entries
        #[arg(
            long,
            value_name = "PAGE",
            value_parser = integer::parse_unsigned,
            default_value = "0",
            hide_default_value = true
        )]
        from_page: u64,
    },
    /// Show how many pages the buckets use, and how full the pages are
    #[command(after_help = "\
Examples:
  etcdutl bbolt stats backup.db
  etcdutl bbolt stats backup.db auth")]
    Stats {
        #[command(flatten)]
        file: FileArg,
        /// Read only buckets with this prefix
        #[arg(value_name = "PREFIX", default_value = "", hide_default_value = true)]
        prefix: String,
    },
}

/// The output lines. An error is always the last item.
type Lines<'a> = Box<dyn Iterator<Item = Result<Vec<u8>>> + 'a>;

/// The number of bytes that are written at a time.
const CHUNK_SIZE: usize = 1 << 16;

impl BboltCommand {
    pub(super) fn run(&self, timeout: Duration, printer: &mut Printer) -> Result<Outcome> {
        let path = self.file().file.as_written();
        let damaged = |damage: Damage| error::damaged(path, &damage.to_string());
        let file = open(path, timeout)?;
        let database = Database::parse(&file).map_err(damaged)?;
        let mut text = Vec::new();
        let mut lines = self.lines(&database, damaged)?;
        let complete = lines.try_for_each(|line| {
            text.extend(line?);
            text.push(b'\n');
            if text.len() >= CHUNK_SIZE {
                printer.chunk(&text)?;
                text.clear();
            }
            Ok(())
        });
        printer.chunk(&text)?;
        complete.map(|()| Outcome::DONE)
    }

    fn file(&self) -> &FileArg {
        match self {
            Self::Info { file }
            | Self::Buckets { file }
            | Self::Inspect { file }
            | Self::Pages { file }
            | Self::Keys { file, .. }
            | Self::Get { file, .. }
            | Self::Check { file, .. }
            | Self::Stats { file, .. } => file,
        }
    }

    fn lines<'a>(
        &'a self,
        database: &'a Database<'a>,
        damaged: impl Fn(Damage) -> Error + Copy + 'a,
    ) -> Result<Lines<'a>> {
        let bucket = |path: &[String]| {
            // The buckets of etcd do not contain other buckets.
            let found = match path {
                [name] => database.bucket(name).map_err(damaged)?,
                _ => None,
            };
            found.ok_or_else(|| no_bucket(path))
        };

        Ok(match self {
            Self::Info { .. } => one_line(format!("Page Size: {}", database.page_size())),
            Self::Buckets { .. } => {
                let buckets = database.buckets().map_err(damaged)?;
                Box::new(buckets.into_iter().map(|bucket| Ok(bucket.name().to_vec())))
            }
            Self::Inspect { .. } => one_line(stats::inspect(database).map_err(damaged)?),
            Self::Pages { .. } => {
                let rows = pages::list(database).map_err(damaged)?;
                let rows = rows.map(move |row| row.map_err(damaged));
                Box::new(once(Ok(pages::HEADER.into())).chain(rows))
            }
            Self::Keys { path, format, .. } => {
                let entries = bucket(path)?.entries();
                Box::new(entries.map(move |entry| {
                    let (key, _) = entry.map_err(damaged)?;
                    Ok(format.encode(key))
                }))
            }
            Self::Get { path, parse_format, format, .. } => {
                let (key, path) = path.split_last().ok_or_else(|| Error::usage("no key"))?;
                let key = parse_format.decode(key)?;
                let path: Vec<_> = path.iter().map(|it| it.to_string_lossy().into()).collect();
                let value = bucket(&path)?.get(&key).map_err(damaged)?;
                let value = value.ok_or_else(|| Error::failed("the key is not in the bucket"))?;
                Box::new(once(Ok(format.encode(value))))
            }
            Self::Check { from_page, .. } => match pages::check(database, *from_page) {
                Ok(()) => one_line("OK".to_owned()),
                Err(problem) => {
                    let lines = format!("{problem}\n1 errors found").into_bytes();
                    Box::new([Ok(lines), Err(Error::failed(problem))].into_iter())
                }
            },
            Self::Stats { prefix, .. } => {
                one_line(stats::read(database, prefix.as_bytes()).map_err(damaged)?)
            }
        })
    }
}

fn one_line<'a>(line: String) -> Lines<'a> {
    Box::new(once(Ok(line.into_bytes())))
}

fn no_bucket(path: &[String]) -> Error {
    Error::failed(format!("there is no bucket {}", path.join(" ")))
        .hint("`etcdutl bbolt buckets FILE` lists them")
}

/// Opens a database. Like bbolt, it waits until no other process writes to it, but not longer than
/// `timeout`.
fn open(path: &Path, timeout: Duration) -> Result<MappedFile> {
    let start = Instant::now();
    loop {
        let file = MappedFile::open(path).map_err(|error| cannot_read(path, &error))?;
        if !file.is_in_use() {
            return Ok(file);
        }
        if !timeout.is_zero() && start.elapsed() >= timeout {
            return Err(in_use(path));
        }
        sleep(LOCK_INTERVAL);
    }
}

//! The folder of a cluster: a temporary one, or one that is kept for later starts.

use std::fs::{self, File, TryLockError};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use etcdtool_client::Error;
use etcdtool_client::base::files::{Limited, SMALL};
use etcdtool_client::base::files::{create_private_folder, private};
use etcdtool_client::base::process::TemporaryFolder;
use serde::{Deserialize, Serialize};

use super::ports::{self, Ports};
use super::spec::Spec;

/// This file is also the lock of a kept folder.
const RECORD: &str = "playground.json";

/// The options of a kept cluster. They are also part of the members' data, so they cannot change.
#[derive(Serialize, Deserialize)]
struct Record {
    tls: bool,
    auth: bool,
    /// One entry per member.
    ports: Vec<Ports>,
}

/// Removes the folder when dropped, unless it is kept.
#[derive(Debug)]
pub(super) struct Folder {
    root: PathBuf,
    temporary: Option<TemporaryFolder>,
    lock: Option<File>,
    /// Whether to keep the contents. False until a new cluster has started, so that a failed first
    /// start empties the folder.
    is_kept: bool,
}

impl Folder {
    /// Opens the folder, and returns the ports of its cluster. For a new cluster, chooses free
    /// ones.
    pub(super) fn open(spec: &Spec) -> Result<(Self, Vec<Ports>)> {
        let Some(root) = &spec.data_dir else {
            let temporary = TemporaryFolder::create(&std::env::temp_dir(), "etcdtool-playground-")
                .context("cannot create a temporary directory")?;
            let folder = Self {
                root: std::path::absolute(temporary.path())?,
                temporary: Some(temporary),
                lock: None,
                is_kept: false,
            };
            return Ok((folder, ports::choose(spec)?));
        };
        let opened = Self::open_kept(&std::path::absolute(root)?, spec);
        opened.with_context(|| format!("cannot use {} as the data directory", root.display()))
    }

    fn open_kept(root: &Path, spec: &Spec) -> Result<(Self, Vec<Ports>)> {
        create_private_folder(root)?;
        let path = root.join(RECORD);
        let is_known = fs::metadata(&path).is_ok_and(|record| record.len() > 0);
        let mut files = fs::read_dir(root)?.flatten();
        if !is_known && files.any(|entry| entry.file_name() != RECORD) {
            let message = format!("{} has other files in it", root.display());
            return Err(Error::usage(message)
                .hint("use a new or empty directory, or an earlier playground's directory")
                .into());
        }

        let mut file = private().read(true).truncate(false).open(&path)?;
        match file.try_lock() {
            Ok(()) => {}
            Err(TryLockError::Error(error)) => return Err(error.into()),
            Err(TryLockError::WouldBlock) => {
                let message = format!("another playground is using {}", root.display());
                return Err(Error::failed(message)
                    .hint("stop it first, or use another --data-dir")
                    .into());
            }
        }

        let mut folder = Self {
            root: root.to_owned(),
            temporary: None,
            lock: Some(file.try_clone()?),
            is_kept: true,
        };

        let mut content = String::new();
        Limited::new(&mut file, SMALL).read_to_string(&mut content)?;
        if !content.is_empty() {
            let record: Record = serde_json::from_str(&content)
                .with_context(|| format!("{} is unreadable", path.display()))?;
            record.check(spec)?;
            ports::check_free(&record.ports).map_err(|error| {
                error.hint("stop the process that uses the port: an existing cluster can't change its ports")
            })?;
            return Ok((folder, record.ports));
        }

        folder.is_kept = false;
        let record = Record { tls: spec.tls, auth: spec.auth, ports: ports::choose(spec)? };
        file.write_all(&serde_json::to_vec(&record)?)?;
        file.sync_all()?;
        Ok((folder, record.ports))
    }

    /// The absolute path.
    pub(super) fn root(&self) -> &Path {
        &self.root
    }

    pub(super) fn is_temporary(&self) -> bool {
        self.temporary.is_some()
    }

    /// Keeps the folder from now on, unless it is a temporary one.
    pub(super) fn keep(&mut self) {
        self.is_kept = true;
    }

    /// Removes what is not kept.
    pub(super) fn close(&mut self) -> io::Result<()> {
        if let Some(temporary) = self.temporary.take() {
            return temporary.close();
        }
        if !std::mem::replace(&mut self.is_kept, true) {
            for entry in fs::read_dir(&self.root)? {
                let path = entry?.path();
                if path.is_dir() { fs::remove_dir_all(&path)? } else { fs::remove_file(&path)? }
            }
        }
        Ok(())
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = self.close();
        if let Some(lock) = &self.lock {
            // Unlock explicitly, because a just-forked process may still have the file open.
            let _ = lock.unlock();
        }
    }
}

impl Record {
    /// Refuses options that a cluster can't change.
    fn check(&self, spec: &Spec) -> Result<(), Error> {
        let base = self.ports.first().map_or(0, |ports| ports.client);
        let has_same_options =
            self.ports.len() == spec.size && self.tls == spec.tls && self.auth == spec.auth;
        if has_same_options && spec.base_port.is_none_or(|wanted| wanted == base) {
            return Ok(());
        }
        let tls = if self.tls { " --tls" } else { "" };
        let auth = if self.auth { " --auth" } else { "" };
        let size = self.ports.len();
        let message = "the directory holds a cluster that was created with other options";
        Err(Error::usage(message).hint(format!(
            "restart it with --size {size}{tls}{auth} --base-port {base}, or use another --data-dir"
        )))
    }
}

/// Creates or replaces a file that only its owner can read.
pub(super) fn write_private(path: &Path, content: &str) -> io::Result<()> {
    let mut file = private().truncate(true).open(path)?;
    file.write_all(content.as_bytes())
}

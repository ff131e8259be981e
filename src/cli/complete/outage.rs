//! Records that a cluster did not answer, so that the next TAB does not wait for it.

use std::fs;
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::PathBuf;
use std::time::Duration;

use etcdtool_client::base::env::Environment;
use etcdtool_client::{ConnectionSettings, Endpoint};

/// How long completion skips an unreachable cluster.
const DURATION: Duration = Duration::from_secs(30);

/// An empty marker file per cluster, named after a hash of its endpoints and the timeout. Its mtime
/// is the time of the outage.
pub(super) struct Outage(PathBuf);

impl Outage {
    /// Returns the marker for this cluster, or `None` if the user has no cache directory.
    pub(super) fn of(settings: &ConnectionSettings, environment: &Environment) -> Option<Self> {
        let tokens = environment.token_folders().into_iter().next()?;
        let endpoints: Vec<_> = settings.endpoints.iter().map(Endpoint::as_str).collect();
        let domain = settings.discovery.as_ref().map(|it| &it.domain);
        let via = settings.tunnel.as_ref().map(|it| it.via().to_string());
        let mut hasher = DefaultHasher::new();
        (endpoints, domain, via, settings.dial_timeout).hash(&mut hasher);
        let name = format!("unreachable/{:x}", hasher.finish());
        Some(Self(tokens.with_file_name(name)))
    }

    pub(super) fn is_recent(&self) -> bool {
        let changed = fs::metadata(&self.0).and_then(|file| file.modified());
        let is_recent = changed.is_ok_and(|at| at.elapsed().is_ok_and(|age| age < DURATION));
        if !is_recent {
            let _ = fs::remove_file(&self.0);
        }
        is_recent
    }

    /// Writes the marker file. Errors are ignored, because they only make the next TAB wait again.
    pub(super) fn record(&self) {
        let folder = self.0.parent().map(fs::create_dir_all);
        if folder.is_some_and(|made| made.is_ok()) {
            let _ = fs::write(&self.0, "");
        }
    }
}

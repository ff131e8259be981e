//! How etcd runs on this machine. The other members are assumed to be set up the same way.

use std::path::Path;

/// The environment files that Debian, Fedora and Kubespray use.
const SETTINGS_FILES: [&str; 3] = ["/etc/default/etcd", "/etc/etcd/etcd.conf", "/etc/etcd.env"];

pub fn settings_file() -> Option<&'static Path> {
    SETTINGS_FILES.into_iter().map(Path::new).find(|it| it.is_file())
}

/// The user and group that own a member's files. Names are preferred, because numeric IDs differ
/// between machines.
pub struct Owner {
    pub user: String,
    group: String,
}

impl Owner {
    /// Returns the owner of the data, but only if this process runs as root and the data belongs to
    /// another user.
    #[cfg(unix)]
    pub fn of(data_dir: &Path) -> Option<Self> {
        use std::os::unix::fs::MetadataExt;

        let files = data_dir.join("member").metadata().ok()?;
        (rustix::process::geteuid().is_root() && files.uid() != 0).then(|| Self {
            user: name_in("/etc/passwd", files.uid()),
            group: name_in("/etc/group", files.gid()),
        })
    }

    #[cfg(not(unix))]
    pub fn of(_: &Path) -> Option<Self> {
        None
    }

    /// The command prefix that runs a command as this user.
    pub(super) fn words(&self) -> Vec<String> {
        let words = ["setpriv", "--reuid", &self.user, "--regid", &self.group, "--clear-groups"];
        words.map(str::to_owned).into()
    }
}

#[cfg(unix)]
fn name_in(list: &str, id: u32) -> String {
    let text = std::fs::read_to_string(list).unwrap_or_default();
    let id = id.to_string();
    let line = text.lines().find(|line| line.split(':').nth(2) == Some(&id));
    line.and_then(|line| line.split(':').next()).map_or(id.clone(), str::to_owned)
}

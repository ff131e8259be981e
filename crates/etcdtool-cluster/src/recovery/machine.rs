//! How etcd runs on this machine. The other members are assumed to run alike.

use std::path::Path;

/// The files of variables of Debian, of Fedora and of Kubespray.
const SETTINGS_FILES: [&str; 3] = ["/etc/default/etcd", "/etc/etcd/etcd.conf", "/etc/etcd.env"];

pub fn settings_file() -> Option<&'static Path> {
    SETTINGS_FILES
        .into_iter()
        .map(Path::new)
        .find(|it| it.is_file())
}

/// The user and the group of a member's files, by name if they have one: their numbers differ between machines.
pub struct Owner {
    pub user: String,
    group: String,
}

impl Owner {
    /// None unless root works on the data of another user.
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

    /// The words before a command that runs as this user.
    pub(super) fn words(&self) -> Vec<String> {
        let words = [
            "setpriv",
            "--reuid",
            &self.user,
            "--regid",
            &self.group,
            "--clear-groups",
        ];
        words.map(str::to_owned).into()
    }
}

#[cfg(unix)]
fn name_in(list: &str, id: u32) -> String {
    let (text, id) = (
        std::fs::read_to_string(list).unwrap_or_default(),
        id.to_string(),
    );
    let line = text
        .lines()
        .find(|line| line.split(':').nth(2) == Some(&id));
    line.and_then(|line| line.split(':').next())
        .map_or(id.clone(), str::to_owned)
}

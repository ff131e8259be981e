//! The pages of docs/, so that a user who has only the program can read them.

macro_rules! pages {
    ($($name:literal)*) => {
        &[$(($name, include_str!(concat!("../../../../docs/", $name, ".md")))),*]
    };
}

const PAGES: &[(&str, &str)] = pages! {
    "auth"
    "backups"
    "bench"
    "browse"
    "certificates"
    "commands"
    "connecting"
    "contexts"
    "continuous-backup"
    "diagnose"
    "diagnosis"
    "diff"
    "drop-in"
    "etcdutl"
    "export"
    "health"
    "import"
    "install"
    "keys"
    "kubernetes"
    "locks"
    "lost-majority"
    "measurements"
    "members"
    "mirror"
    "moving"
    "object-stores"
    "output"
    "ping"
    "recovery"
    "retries"
    "rpcs"
    "scheduled-backups"
    "settings"
    "space"
    "top"
    "upgrades"
    "watching"
    "which-command"
    "windows"
};

pub fn names() -> impl Iterator<Item = &'static str> {
    PAGES.iter().map(|(name, _)| *name)
}

/// The page in Markdown.
pub(super) fn page(name: &str) -> Option<&'static str> {
    let page = PAGES.iter().find(|(known, _)| *known == name);
    page.map(|(_, text)| *text)
}

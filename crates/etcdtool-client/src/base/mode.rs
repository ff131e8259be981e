//! Whether the program runs under its own name or as a drop-in for etcdctl or etcdutl.

use std::ffi::OsStr;
use std::path::Path;

/// The program's mode, chosen by the file name in `argv[0]`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Mode {
    #[default]
    Native,
    Etcdctl,
    Etcdutl,
}

impl Mode {
    pub fn from_program(argv0: &OsStr) -> Self {
        // Ignore case, because some file systems do.
        let name = Path::new(argv0).file_stem().map(OsStr::to_ascii_lowercase);
        match name.as_deref().and_then(OsStr::to_str) {
            Some("etcdctl") => Self::Etcdctl,
            Some("etcdutl") => Self::Etcdutl,
            _ => Self::Native,
        }
    }

    /// The drop-in whose name is only a part of the program's name, as in `etcdctl-3.7.3`.
    pub fn resembled_by(argv0: &OsStr) -> Option<Self> {
        let name = Path::new(argv0).file_name()?.to_string_lossy();
        let is_part = |mode: &Self| name.to_ascii_lowercase().contains(mode.program());
        let found = [Self::Etcdctl, Self::Etcdutl].into_iter().find(is_part)?;
        if Self::from_program(argv0).is_native() { Some(found) } else { None }
    }

    pub fn program(self) -> &'static str {
        match self {
            Self::Native => "etcdtool",
            Self::Etcdctl => "etcdctl",
            Self::Etcdutl => "etcdutl",
        }
    }

    /// Whether the program has its own exit codes, guards, messages, config file and variables.
    pub fn is_native(self) -> bool {
        self == Self::Native
    }

    /// Whether output, exit codes and defaults match the original program.
    pub fn is_drop_in(self) -> bool {
        !self.is_native()
    }
}

//! Replaces the code generator in the build script of etcd-client by its output. The build needs no
//! protoc then, and none of the generator's dependencies.
//!
//! `scripts/generate-rpcs` writes `generated/` with the real generator.

use std::path::Path;
use std::{env, fs, io};

/// The version of etcd-client whose .proto files `generated/` was made from.
const ETCD_CLIENT: &str = include_str!("../generated/etcd-client-version");
const GENERATED: &[(&str, &str)] = &[
    ("authpb.rs", include_str!("../generated/authpb.rs")),
    ("etcdserverpb.rs", include_str!("../generated/etcdserverpb.rs")),
    ("mvccpb.rs", include_str!("../generated/mvccpb.rs")),
    ("v3electionpb.rs", include_str!("../generated/v3electionpb.rs")),
    ("v3lockpb.rs", include_str!("../generated/v3lockpb.rs")),
];

pub struct Builder;

pub fn configure() -> Builder {
    Builder
}

impl Builder {
    pub fn build_server(self, _: bool) -> Self {
        self
    }

    pub fn compile_protos(self, _: &[&str], _: &[&str]) -> io::Result<()> {
        // In a build script, these variables describe the package being built.
        let version = env::var("CARGO_PKG_VERSION").map_err(io::Error::other)?;
        if version != ETCD_CLIENT {
            let message = format!("run scripts/generate-rpcs: etcd-client is {version}");
            return Err(io::Error::other(message));
        }
        let folder = env::var("OUT_DIR").map_err(io::Error::other)?;
        for (name, code) in GENERATED {
            fs::write(Path::new(&folder).join(name), code)?;
        }
        Ok(())
    }
}

//! A place for backups: a directory, or a store on loopback with keys of its own and the bucket
//! `backups`. `make servers` installs the servers. All tests share them, so each test uses a path
//! of its own.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::sync::OnceLock;

use base64::Engine;
use base64::prelude::BASE64_STANDARD;
use etcdtool_backups::store::{Bucket, StoreSettings};
use etcdtool_client::base::env::Environment;
use etcdtool_client::base::mode::Mode;
use ring::hmac;

use super::{
    Authority, HttpMock, NAMES, Program, Reply, certificate, folder, free_ports, skip, spawn,
    wait_for,
};

const USER: &str = "tester";
const PASSWORD: &str = "secret-of-the-tests";

/// Its server ends when it is dropped, and with the test run at the latest.
pub(crate) struct Store {
    pub(crate) name: &'static str,
    /// The URL of the bucket, or the path of the directory.
    root: String,
    /// The host and the port of the server; empty for a directory.
    address: String,
    variables: Vec<(String, String)>,
    process: Option<Child>,
}

impl Store {
    /// The constructors of the stores that have a server.
    pub(crate) const SERVERS: [fn() -> &'static Self; 3] =
        [Self::minio, Self::rclone, Self::azurite];

    pub(crate) fn directory() -> &'static Self {
        static SHARED: OnceLock<Store> = OnceLock::new();
        SHARED.get_or_init(|| Self {
            name: "directory",
            root: folder("directory-store").display().to_string(),
            address: String::new(),
            variables: Vec::new(),
            process: None,
        })
    }

    pub(crate) fn minio() -> &'static Self {
        static SHARED: OnceLock<Store> = OnceLock::new();
        SHARED.get_or_init(|| Self::start_minio("minio", false))
    }

    /// A server of its own, with a certificate of its own authority and a key for server-side
    /// encryption.
    pub(crate) fn minio_with_tls(name: &'static str) -> Self {
        Self::start_minio(name, true)
    }

    fn start_minio(name: &'static str, has_tls: bool) -> Self {
        let program = installed_tool("minio/bin/minio", "MinIO");
        let (folder, address) = (folder(name), free_address());
        let (data, certificates) = (folder.join("data"), folder.join("certificates"));
        fs::create_dir_all(data.join("backups")).unwrap();
        let authority = Authority::new(&certificates, "store");
        if has_tls {
            let pair = authority.sign("server", &certificate(NAMES, "store"));
            fs::rename(pair.cert, certificates.join("public.crt")).unwrap();
            fs::rename(pair.key, certificates.join("private.key")).unwrap();
        }
        let process = start(&program, &folder, |command| {
            let key = format!("backup-key:{}", BASE64_STANDARD.encode([7; 32]));
            command
                .args(["server", "--quiet", "--address", &address, "--certs-dir"])
                .args([&certificates, &data])
                .envs([("MINIO_ROOT_USER", USER), ("MINIO_ROOT_PASSWORD", PASSWORD)])
                .envs([("MINIO_UPDATE", "off"), ("MINIO_BROWSER", "off")])
                .envs(has_tls.then_some(("MINIO_KMS_SECRET_KEY", key)));
        });
        let authority = has_tls.then(|| authority.file("ca.pem"));
        Self::s3(name, address, authority, process)
    }

    /// `rclone serve s3`, which ignores conditions and sends ranges with status 200.
    pub(crate) fn rclone() -> &'static Self {
        static SHARED: OnceLock<Store> = OnceLock::new();
        SHARED.get_or_init(|| {
            let program = installed_tool("rclone/bin/rclone", "rclone");
            let (folder, address) = (folder("rclone"), free_address());
            fs::create_dir_all(folder.join("data/backups")).unwrap();
            let process = start(&program, &folder, |command| {
                command
                    .args(["serve", "s3", "--quiet", "--addr", &address, "--auth-key"])
                    .args([&format!("{USER},{PASSWORD}"), "data"]);
            });
            Self::s3("rclone", address, None, process)
        })
    }

    fn s3(name: &'static str, address: String, authority: Option<PathBuf>, process: Child) -> Self {
        let scheme = if authority.is_some() { "https" } else { "http" };
        let variables = owned(&[
            ("AWS_ENDPOINT_URL", &format!("{scheme}://{address}")),
            ("AWS_ACCESS_KEY_ID", USER),
            ("AWS_SECRET_ACCESS_KEY", PASSWORD),
            ("AWS_CA_BUNDLE", &authority.unwrap_or_default().to_string_lossy()),
        ]);
        let store = Self {
            name,
            root: "s3://backups".to_owned(),
            address,
            variables,
            process: Some(process),
        };
        wait_for(name, || store.object("ready").write(Vec::new()).is_ok());
        store
    }

    /// Microsoft's emulator of Azure Blob Storage.
    pub(crate) fn azurite() -> &'static Self {
        static SHARED: OnceLock<Store> = OnceLock::new();
        SHARED.get_or_init(|| {
            let node = installed_tool("azurite/node", "Azurite");
            let script = node.with_file_name("node_modules/azurite/dist/src/blob/main.js");
            let (address, key) = (free_address(), BASE64_STANDARD.encode(PASSWORD));
            let (host, port) = address.split_once(':').unwrap();
            let process = start(&node, &folder("azurite"), |command| {
                command
                    .arg(script)
                    .args(["--disableTelemetry", "--silent", "--inMemoryPersistence"])
                    .args(["--blobHost", host, "--blobPort", port])
                    .env("AZURITE_ACCOUNTS", format!("{USER}:{key}"));
            });
            wait_for("Azurite", || TcpStream::connect(&address).is_ok());
            let mut server = TcpStream::connect(&address).unwrap();
            let url = format!("/{USER}/backups?restype=container&{}", Self::sas("c"));
            write!(server, "PUT {url} HTTP/1.0\r\nhost: {address}\r\n\r\n").unwrap();
            let response = std::io::read_to_string(server).unwrap();
            assert!(response.contains(" 201 "), "{response}");
            Self {
                name: "azurite",
                root: "az://backups".to_owned(),
                variables: owned(&[
                    ("AZURE_STORAGE_ENDPOINT", &format!("http://{address}/{USER}")),
                    ("AZURE_STORAGE_ACCOUNT", USER),
                    ("AZURE_STORAGE_KEY", &key),
                ]),
                address,
                process: Some(process),
            }
        })
    }

    /// A shared access signature for the account in Azurite, with permissions such as `rl`.
    pub(crate) fn sas(permissions: &str) -> String {
        let (expiry, version) = ("2099-01-01T00:00:00Z", "2019-12-12");
        let text = format!("{USER}\n{permissions}\nb\nco\n\n{expiry}\n\n\n{version}\n");
        let key = hmac::Key::new(hmac::HMAC_SHA256, PASSWORD.as_bytes());
        let signature = BASE64_STANDARD.encode(hmac::sign(&key, text.as_bytes()));
        url::form_urlencoded::Serializer::new(String::new())
            .extend_pairs([("sv", version), ("ss", "b"), ("srt", "co")])
            .extend_pairs([("sp", permissions), ("se", expiry), ("sig", &signature)])
            .finish()
    }

    /// What a command takes for a path in the store.
    pub(crate) fn url(&self, path: &str) -> String {
        format!("{}/{path}", self.root)
    }

    /// The value of a variable that [`Store::serve`] sets.
    pub(crate) fn variable(&self, name: &str) -> &str {
        &self.variables.iter().find(|it| it.0 == name).unwrap().1
    }

    /// The values of its variables that no output may have.
    pub(crate) fn secrets(&self) -> impl Iterator<Item = &str> {
        let secrets = self.variables.iter().filter(|it| it.0.ends_with("_KEY"));
        secrets.map(|it| it.1.as_str())
    }

    /// Adds the variables for this store.
    pub(crate) fn serve(&self, program: Program) -> Program {
        let variables = self.variables.iter();
        variables.fold(program, |program, (name, value)| program.env(name, value))
    }

    /// A relay in front of the server. It forwards each request for whose head `fault` has no
    /// reply.
    pub(crate) fn relay(
        &self,
        fault: impl Fn(&str) -> Option<Reply> + Send + Sync + 'static,
    ) -> HttpMock {
        assert!(self.process.is_some(), "a directory has no relay");
        let reply = move |head: &str| fault(head).unwrap_or(Reply::Forward);
        HttpMock::before(Some(self.address.clone()), reply)
    }

    /// Adds the variables for a relay. A request has two attempts, so that a lasting fault ends the
    /// command soon.
    pub(crate) fn serve_through(&self, relay: &HttpMock, program: Program) -> Program {
        let direct = format!("http://{}", self.address);
        let variables = self.variables.iter();
        let program = variables.fold(program, |program, (name, value)| {
            program.env(name, value.replace(&direct, &relay.url))
        });
        program.env("AWS_MAX_ATTEMPTS", "2").env("AZURE_MAX_ATTEMPTS", "2")
    }

    /// An object or a prefix in the bucket.
    pub(crate) fn object(&self, path: &str) -> Bucket {
        let environment = Environment::new(Mode::Native, self.variables.clone());
        Bucket::new(&self.url(path), &StoreSettings::new(&environment, None)).unwrap()
    }

    /// The file at a path, if the store is a directory.
    fn file(&self, path: &str) -> Option<PathBuf> {
        self.process.is_none().then(|| self.url(path).into())
    }

    pub(crate) fn read(&self, path: &str) -> Vec<u8> {
        if let Some(file) = self.file(path) {
            return fs::read(file).unwrap();
        }
        let (mut download, mut bytes) = (self.object(path).download().unwrap(), Vec::new());
        download.read_to_end(&mut bytes).unwrap();
        bytes
    }

    pub(crate) fn write(&self, path: &str, bytes: impl Into<Vec<u8>>) {
        if let Some(file) = self.file(path) {
            fs::create_dir_all(file.parent().unwrap()).unwrap();
            return fs::write(file, bytes.into()).unwrap();
        }
        self.object(path).write(bytes.into()).unwrap();
    }

    pub(crate) fn remove(&self, path: &str) {
        match self.file(path) {
            Some(file) => fs::remove_file(file).unwrap(),
            None => self.object(path).remove().unwrap(),
        }
    }

    /// The sorted names of the objects directly below a path.
    pub(crate) fn names(&self, path: &str) -> Vec<String> {
        let Some(folder) = self.file(path) else {
            let objects = self.object(path).list().unwrap();
            let names = objects.into_iter().map(|(name, _)| name);
            return names.filter(|name| !name.ends_with('/')).collect();
        };
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        let files = entries.filter(|it| it.path().is_file());
        let mut names = Vec::from_iter(files.map(|it| it.file_name().into_string().unwrap()));
        names.sort();
        names
    }
}

impl Drop for Store {
    fn drop(&mut self) {
        if let Some(process) = &mut self.process {
            let _ = process.kill();
            let _ = process.wait();
        }
    }
}

/// A program below `target/tools`.
pub(crate) fn installed_tool(path: &str, name: &str) -> PathBuf {
    let program = super::in_target("tools").join(path);
    if !program.exists() {
        skip(&format!("needs {name}, which `make servers` installs"));
    }
    program
}

fn free_address() -> String {
    format!("127.0.0.1:{}", free_ports(1))
}

/// Starts a server with the folder as its home.
fn start(program: &Path, folder: &Path, build: impl FnOnce(&mut Command)) -> Child {
    spawn(|command| {
        command.arg(program).env("HOME", folder);
        build(command.current_dir(folder).stdin(Stdio::null()));
    })
}

fn owned(variables: &[(&str, &str)]) -> Vec<(String, String)> {
    let variables = variables.iter();
    Vec::from_iter(variables.map(|&(name, value)| (name.to_owned(), value.to_owned())))
}

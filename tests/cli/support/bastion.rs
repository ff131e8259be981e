//! A real `sshd` on loopback, and an `ssh` that has a configuration, keys and known hosts of its
//! own.

use std::fs;
use std::net::{Shutdown, TcpListener, TcpStream};
use std::os::fd::OwnedFd;
use std::path::{Path, PathBuf};
use std::process::Stdio;
use std::sync::{Arc, Mutex};

use tempfile::TempDir;

use super::{Program, require_namespaces, skip, spawn};

const SSHD: &str = "/usr/sbin/sshd";
/// Runs sshd as `daemon` in a user namespace, because as root it would need a system directory. The
/// account `nobody` would not work: if /etc/shadow is unreadable, systemd reports it as locked.
const AS_DAEMON: [&str; 3] = ["unshare", "--map-user=daemon", "--map-group=daemon"];

/// The SSH host `bastion`. Each connection gets an `sshd -i`, as with inetd.
pub(crate) struct Bastion {
    folder: TempDir,
    /// All connections so far.
    connections: Arc<Mutex<Vec<TcpStream>>>,
}

impl Bastion {
    /// `enter` is the beginning of a command line that runs a program in the network of the host.
    pub(crate) fn start(enter: &[&str]) -> Self {
        require_namespaces(&AS_DAEMON);
        if !Path::new(SSHD).exists() {
            skip("needs sshd");
        }
        let listener = TcpListener::bind("127.0.0.1:0").unwrap();
        let bastion = Self { folder: tempfile::tempdir().unwrap(), connections: Arc::default() };
        bastion.write_files(listener.local_addr().unwrap().port());
        let words = enter.iter().chain(&AS_DAEMON).map(ToString::to_string);
        let words: Vec<_> = words.collect();
        let (config, log) = (bastion.file("sshd_config"), bastion.file("sshd.log"));
        let connections = Arc::downgrade(&bastion.connections);
        std::thread::spawn(move || {
            for socket in listener.incoming().flatten() {
                let Some(connections) = connections.upgrade() else {
                    return;
                };
                socket.set_nodelay(true).unwrap();
                let copy = || socket.try_clone().unwrap();
                connections.lock().unwrap().push(copy());
                let mut sshd = spawn(|command| {
                    command.args(&words).args([SSHD, "-i", "-f"]).arg(&config);
                    command.arg("-E").arg(&log).stderr(Stdio::null());
                    command.stdin(OwnedFd::from(copy()));
                    command.stdout(OwnedFd::from(copy()));
                });
                std::thread::spawn(move || {
                    let _ = sshd.wait();
                    let _ = socket.shutdown(Shutdown::Both);
                });
            }
        });
        bastion
    }

    fn write_files(&self, port: u16) {
        const SCRIPT: &str = r#"
mkdir bin tmp
ssh-keygen -q -t ed25519 -N '' -f host_key
ssh-keygen -q -t ed25519 -N '' -f key
echo "bastion $(cat host_key.pub)" >known_hosts
cat >sshd_config <<END
HostKey $PWD/host_key
AuthorizedKeysFile $PWD/key.pub
AuthenticationMethods publickey
StrictModes no
# The default takes most of the time of a short test.
KexAlgorithms curve25519-sha256
END
cat >config <<END
Host behind
    ProxyJump bastion
Host *
    HostName 127.0.0.1
    Port $0
    User daemon
    HostKeyAlias bastion
    IdentityFile $PWD/key
    IdentityAgent none
    UserKnownHostsFile $PWD/known_hosts
    GlobalKnownHostsFile /dev/null
END
# ssh finds its configuration without HOME.
printf '#!/bin/sh\nexec %s -F %s "$@"\n' "$(command -v ssh)" "$PWD/config" >bin/ssh
chmod +x bin/ssh"#;
        let script = Program::new("sh", ["-euc", SCRIPT, &port.to_string()]);
        script.in_folder(self.folder.path()).run().expect(0);
    }

    /// `config`, `key`, `known_hosts`, `sshd_config`, or `tmp`, which is the `TMPDIR` of clients.
    pub(crate) fn file(&self, name: &str) -> PathBuf {
        self.folder.path().join(name)
    }

    /// Makes the program use the `ssh` for this host.
    pub(crate) fn client(&self, program: Program) -> Program {
        let path = std::env::var("PATH").unwrap();
        let path = format!("{}:{path}", self.file("bin").display());
        program.env("PATH", path).env("TMPDIR", self.file("tmp"))
    }

    /// The number of successful log-ins so far.
    pub(crate) fn log_ins(&self) -> usize {
        let log = fs::read_to_string(self.file("sshd.log")).unwrap_or_default();
        log.matches("Accepted publickey").count()
    }

    /// Breaks all connections.
    pub(crate) fn disconnect(&self) {
        for socket in self.connections.lock().unwrap().drain(..) {
            let _ = socket.shutdown(Shutdown::Both);
        }
    }
}

impl Drop for Bastion {
    fn drop(&mut self) {
        self.disconnect();
    }
}

//! Signing keys for JSON web tokens.

use std::path::Path;

use super::isolated_command;

/// Creates the key pair `jwt.pem` and `jwt-pub.pem` in the folder; returns the value of etcd's
/// `--auth-token` that uses it.
pub(crate) fn jwt(folder: &Path) -> String {
    openssl(folder, "genpkey -algorithm RSA -pkeyopt rsa_keygen_bits:2048 -out jwt.pem");
    openssl(folder, "pkey -in jwt.pem -pubout -out jwt-pub.pem");
    openssl(folder, "rsa -in jwt.pem -traditional -out jwt1.pem");
    let path = folder.display();
    format!("jwt,pub-key={path}/jwt-pub.pem,priv-key={path}/jwt1.pem,sign-method=RS256,ttl=10m")
}

/// Runs openssl in the folder, for key formats that rcgen lacks.
pub(crate) fn openssl(folder: &Path, line: &str) {
    let output = isolated_command("openssl").args(line.split(' ')).current_dir(folder).output();
    let output = output.expect("openssl is installed: scripts/install-tools");
    let stderr = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "openssl {line}: {stderr}");
}

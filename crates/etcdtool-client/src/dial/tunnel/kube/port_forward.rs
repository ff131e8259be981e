//! The `kubectl port-forward` process for one port of a pod.

use std::io;
use std::time::Duration;

use super::context::{KUBECTL, kubectl};
use crate::base::process::{BoundChild, detach};
use crate::base::shell_word;
use crate::dial::tunnel::program::{Daemon, RETRY_DELAY, START_TIMEOUT};

pub(super) struct PortForward {
    /// kubectl's flags for the namespace and the context.
    pub(super) flags: Vec<String>,
    pub(super) pod: String,
    pub(super) port: u16,
}

impl Daemon for PortForward {
    /// The local port, on loopback.
    type Address = u16;
    const NAME: &'static str = KUBECTL;

    fn start(&self) -> io::Result<(BoundChild, Duration)> {
        let pod = format!("pod/{}", self.pod);
        let ports = format!(":{}", self.port);
        let mut command =
            kubectl(&self.flags, &["port-forward", "--address=127.0.0.1", &pod, &ports]);
        detach(&mut command);
        Ok((BoundChild::spawn(command, None)?, START_TIMEOUT))
    }

    fn address(child: &BoundChild) -> Option<u16> {
        child.log().lines().iter().find_map(|line| {
            let rest = line.strip_prefix("Forwarding from 127.0.0.1:")?;
            rest.split(' ').next()?.parse().ok()
        })
    }

    /// Checks the log, because kubectl keeps running after losing the API server, and before 1.23
    /// also after losing the pod.
    fn is_broken(child: &BoundChild) -> bool {
        child.log().lines().iter().any(|line| is_loss(line))
    }

    fn remedy(&self, _: &str) -> (String, Duration) {
        let flags = shell_words(&self.flags);
        let Self { pod, port, .. } = self;
        (format!("check that `kubectl port-forward {flags} pod/{pod} :{port}` works"), RETRY_DELAY)
    }
}

/// Whether the line reports a lost API server or pod. Only known messages count, because credential
/// plugins share the stderr.
fn is_loss(line: &str) -> bool {
    // Ignore case, because newer versions capitalize these messages.
    let line = line.to_ascii_lowercase();
    let is_of_stream = ["error creating error stream", "error creating forwarding stream"];
    is_of_stream.iter().any(|pattern| line.contains(pattern))
        || line
            .split_once("an error occurred forwarding")
            .is_some_and(|(_, reason)| reason.contains("sandbox"))
}

pub(super) fn shell_words(flags: &[String]) -> String {
    flags.iter().map(|flag| shell_word(flag)).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_errors_of_the_forwarding_count_as_a_loss() {
        assert!(is_loss("portforward.go:347] error creating error stream for port 1 -> 2379: EOF"));
        assert!(is_loss(
            "an error occurred forwarding 1 -> 2379: failed to find sandbox \"ab\" in store"
        ));
        assert!(!is_loss("an error occurred forwarding 1 -> 2379: connection refused"));
        assert!(is_loss(
            r#"portforward.go:476] "Error creating error stream" err="Timeout occurred""#
        ));
        assert!(!is_loss("Using profile sandbox"));
        assert!(!is_loss("error creating the cache directory"));
    }
}

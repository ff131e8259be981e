//! The value of `--via`.

use std::fmt;

const FORMS: &str = "expected ssh://[USER@]HOST[:PORT], kube://NAMESPACE/SERVICE[:PORT] or kube://NAMESPACE/pod/NAME[:PORT]";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Via {
    text: String,
    pub(super) target: Target,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Target {
    Ssh(SshHost),
    Kube(KubeObject),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SshHost {
    pub(super) user: Option<String>,
    pub(super) host: String,
    pub(super) port: Option<u16>,
}

/// A service or a pod.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct KubeObject {
    pub(super) namespace: String,
    pub(super) name: String,
    pub(super) is_pod: bool,
    pub(super) port: Option<u16>,
}

impl Via {
    /// Parses a `--via` value. Errors never quote the input, because it may contain a password.
    pub fn parse(text: &str) -> Result<Self, String> {
        let target = match text.split_once("://") {
            Some(("ssh", rest)) => Target::Ssh(ssh_host(rest.trim_end_matches('/'))?),
            Some(("kube", rest)) => Target::Kube(kube_object(rest)?),
            _ => return Err(FORMS.to_owned()),
        };
        let text = text.to_owned();
        Ok(Self { text, target })
    }

    /// Whether it names a cluster by itself, so that no endpoints are needed.
    pub fn names_cluster(&self) -> bool {
        matches!(self.target, Target::Kube(_))
    }

    /// The value for a service in the same namespace, if this one reaches only one pod.
    pub fn service_instead_of_pod(&self) -> Option<String> {
        match &self.target {
            Target::Kube(object) if object.is_pod => {
                Some(format!("kube://{}/SERVICE", object.namespace))
            }
            _ => None,
        }
    }

    /// Whether both lead to the same host or namespace, perhaps as different users or through
    /// different objects.
    pub fn is_same_site(&self, other: &Self) -> bool {
        match (&self.target, &other.target) {
            (Target::Ssh(one), Target::Ssh(other)) => one.host.eq_ignore_ascii_case(&other.host),
            (Target::Kube(one), Target::Kube(other)) => one.namespace == other.namespace,
            _ => false,
        }
    }
}

impl fmt::Display for Via {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text)
    }
}

fn ssh_host(text: &str) -> Result<SshHost, String> {
    let (user, address) = match text.rsplit_once('@') {
        Some((user, _)) if user.contains(':') => {
            return Err("it cannot contain a password: ssh prompts for one".to_owned());
        }
        Some((user, address)) => (Some(name("user", user, "@+")?), address),
        None => (None, text),
    };
    let (host, port) = with_port(address)?;
    let host = match host.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
        Some(address) => name("host", address, ":%")?,
        None => name("host", host, "+")?,
    };
    Ok(SshHost { user, host, port })
}

fn kube_object(text: &str) -> Result<KubeObject, String> {
    let (path, port) = with_port(text)?;
    let (namespace, is_pod, object) = match path.split('/').collect::<Vec<_>>()[..] {
        [namespace, service] | [namespace, "svc" | "service", service] => {
            (namespace, false, service)
        }
        [namespace, "pod", pod] => (namespace, true, pod),
        _ => return Err(FORMS.to_owned()),
    };
    Ok(KubeObject {
        namespace: name("namespace", namespace, "")?,
        name: name("name", object, "")?,
        is_pod,
        port,
    })
}

fn with_port(text: &str) -> Result<(&str, Option<u16>), String> {
    // An IPv6 address without a port has colons too, so do not split inside the brackets.
    if text.ends_with(']') {
        return Ok((text, None));
    }
    match text.rsplit_once(':') {
        None => Ok((text, None)),
        Some((rest, port)) => match port.parse() {
            Ok(port @ 1..) => Ok((rest, Some(port))),
            _ => Err("the port is not a number from 1 to 65535".to_owned()),
        },
    }
}

/// Checks that a name is safe as an argument, and in the shell command that ssh builds from a
/// `ProxyCommand`.
fn name(part: &str, text: &str, also_allowed: &str) -> Result<String, String> {
    let is_allowed =
        |c: char| c.is_ascii_alphanumeric() || "._-".contains(c) || also_allowed.contains(c);
    if text.is_empty() {
        Err(format!("the {part} is missing"))
    } else if text.starts_with('-') {
        Err(format!("the {part} begins with '-'"))
    } else if !text.chars().all(is_allowed) {
        Err(format!("the {part} contains an invalid character"))
    } else {
        Ok(text.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn hosts_and_objects_are_parsed() {
        for (text, user, host, port) in [
            ("ssh://bastion/", None, "bastion", None),
            ("ssh://ann@corp@b.c:2222", Some("ann@corp"), "b.c", Some(2222)),
            ("ssh://[::1]", None, "::1", None),
            ("ssh://[::1]:22", None, "::1", Some(22)),
        ] {
            let (user, host) = (user.map(str::to_owned), host.to_owned());
            let expected = Target::Ssh(SshHost { user, host, port });
            assert_eq!(Via::parse(text).unwrap().target, expected);
        }
        for (text, is_pod, port) in [
            ("kube://ns/etcd", false, None),
            ("kube://ns/svc/etcd:1", false, Some(1)),
            ("kube://ns/pod/etcd", true, None),
        ] {
            let (namespace, name) = ("ns".to_owned(), "etcd".to_owned());
            let expected = KubeObject { namespace, name, is_pod, port };
            assert_eq!(Via::parse(text).unwrap().target, Target::Kube(expected));
        }
    }

    #[test]
    fn options_shell_characters_and_passwords_are_refused() {
        for text in [
            "secret",
            "http://secret",
            "ssh://",
            "ssh://-secret",
            "ssh://-secret@a",
            "ssh://a@[-secret]",
            "ssh://a;secret",
            "ssh://u:secret@a",
            "ssh://a:secret",
            "ssh://a:0",
            "ssh://::1",
            "ssh://a/secret",
            "kube://secret",
            "kube:///a",
            "kube://-secret/a",
            "kube://a/pod/--secret",
            "kube://a/job/secret",
        ] {
            assert!(!Via::parse(text).unwrap_err().contains("secret"), "{text}");
        }
    }
}

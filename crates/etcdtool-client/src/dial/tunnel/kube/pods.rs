//! Parses a service's pods from kubectl's JSON, and routes addresses to them.

use serde_json::Value;

use crate::dial::endpoint::{Address, Endpoint};
use crate::dial::via::KubeObject;

const CLIENT_PORT: u16 = 2379;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Pod {
    pub(super) name: String,
    /// The port for clients.
    pub(super) port: u16,
    ip: Option<String>,
    is_terminating: bool,
    subdomain: String,
    namespace: String,
    /// The names that its certificate may have. Each position has the same meaning for all pods.
    pub(super) certificate_names: Vec<String>,
}

/// A stable endpoint name and its current pod. The name stays when a differently named pod replaces
/// the old one.
#[derive(Debug)]
pub(super) struct Slot {
    pub(super) name: String,
    pub(super) pod: Pod,
    /// The member that has responded there.
    pub(super) member: Option<u64>,
}

/// An address in the list of members.
pub(super) struct Advertised {
    pub(super) address: Address,
    pub(super) member: u64,
    pub(super) is_for_peers: bool,
}

fn text<'a>(value: &'a Value, path: &str) -> Option<&'a str> {
    value.pointer(path)?.as_str()
}

pub(super) fn items<'a>(value: &'a Value, path: &str) -> &'a [Value] {
    value.pointer(path).and_then(Value::as_array).map_or(&[], Vec::as_slice)
}

fn number(value: &Value) -> Option<u16> {
    value.as_u64()?.try_into().ok()
}

/// The label selector of a service; `None` if it has none.
pub(super) fn selector(service: &Value) -> Option<String> {
    let labels = service
        .pointer("/spec/selector")?
        .as_object()?
        .iter()
        .map(|(label, value)| Some(format!("{label}={}", value.as_str()?)));
    Some(labels.collect::<Option<Vec<_>>>()?.join(",")).filter(|all| !all.is_empty())
}

/// Picks the client port from a service's or a pod's ports. `key` is the JSON field with the port
/// number.
fn client_port<'a>(ports: &[&'a Value], key: &str) -> Option<&'a Value> {
    let is_usual = |port: &&&Value| port.get(key).and_then(number) == Some(CLIENT_PORT);
    let is_named = |port: &&&Value| text(port, "/name").is_some_and(|name| name.contains("client"));
    ports.iter().find(is_usual).or_else(|| ports.iter().find(is_named)).copied()
}

/// The number or the name of the port in the pods of a service.
pub(super) fn target_port(service: &Value, wanted: Option<u16>) -> Option<Value> {
    let ports: Vec<_> = items(service, "/spec/ports").iter().collect();
    let port = match (wanted, &ports[..]) {
        (Some(_), _) => {
            ports.iter().copied().find(|port| port.get("port").and_then(number) == wanted)
        }
        (None, [only]) => Some(*only),
        (None, _) => client_port(&ports, "port"),
    };
    match port {
        Some(port) => port.get("targetPort").or(port.get("port")).cloned(),
        // A headless service need not list its ports.
        None => wanted.or(ports.is_empty().then_some(CLIENT_PORT)).map(Value::from),
    }
}

impl Pod {
    /// Parses a pod; `None` if it has finished or lacks the named port. Without `target`, the port
    /// is picked from the pod's own.
    pub(super) fn parse(pod: &Value, target: Option<&Value>, object: &KubeObject) -> Option<Self> {
        if matches!(text(pod, "/status/phase"), Some("Succeeded" | "Failed")) {
            return None;
        }

        let ports: Vec<_> = items(pod, "/spec/containers")
            .iter()
            .flat_map(|container| items(container, "/ports"))
            .collect();
        let of_container = |port: &Value| number(port.get("containerPort")?);
        let port = match target {
            Some(Value::String(name)) => {
                of_container(ports.iter().find(|port| text(port, "/name") == Some(name))?)?
            }
            Some(port) => number(port)?,
            None => {
                client_port(&ports, "containerPort").and_then(of_container).unwrap_or(CLIENT_PORT)
            }
        };

        let name = text(pod, "/metadata/name")?;
        let ip = text(pod, "/status/podIP");
        let host = text(pod, "/spec/hostname").unwrap_or(name);
        let subdomain = text(pod, "/spec/subdomain").unwrap_or(&object.name);
        let namespace = &object.namespace;

        let in_cluster = |host: &str| {
            [
                format!("{host}.{namespace}.svc.cluster.local"),
                format!("{host}.{namespace}.svc"),
                format!("{host}.{namespace}"),
                host.to_owned(),
            ]
        };
        let mut certificate_names = Vec::new();
        certificate_names.extend(in_cluster(&format!("{host}.{subdomain}")));
        certificate_names.extend(in_cluster(&object.name));
        certificate_names
            .extend([name, ip.unwrap_or(name), "localhost", "127.0.0.1"].map(str::to_owned));

        Some(Self {
            name: name.to_owned(),
            port,
            ip: ip.map(str::to_owned),
            subdomain: subdomain.to_owned(),
            namespace: namespace.clone(),
            is_terminating: text(pod, "/metadata/deletionTimestamp").is_some(),
            certificate_names,
        })
    }

    /// Whether the host name begins with the pod's name, and does not refer to a pod in another
    /// namespace.
    fn is_named_by(&self, host: &str) -> bool {
        let labels: Vec<_> = host.split('.').collect();
        match labels[..] {
            [name, ..] if name != self.name => false,
            [_, _, namespace, "svc", ..] => namespace == self.namespace,
            [_, subdomain, namespace] if subdomain == self.subdomain => namespace == self.namespace,
            _ => true,
        }
    }

    /// The position of the first of [`Pod::certificate_names`] that a certificate with these names
    /// covers.
    pub(super) fn name_among(&self, presented: &[String]) -> Option<usize> {
        self.certificate_names.iter().position(|name| {
            let wildcard = name.split_once('.').map(|(_, domain)| format!("*.{domain}"));
            presented.iter().any(|other| other == name || Some(other) == wildcard.as_ref())
        })
    }
}

/// Updates the slots with a new list of pods. A new pod takes the slot of one that is gone or
/// terminating: a Deployment starts the new pod while the old one is still listed.
pub(super) fn update(slots: &mut Vec<Slot>, pods: &[Pod]) {
    let is_first_list = slots.is_empty();
    for pod in pods {
        let is_gone = |slot: &&mut Slot| {
            !is_first_list && pods.iter().all(|pod| pod.name != slot.pod.name || pod.is_terminating)
        };
        if let Some(slot) = slots.iter_mut().find(|slot| slot.pod.name == pod.name) {
            slot.pod = pod.clone();
        } else if pod.is_terminating && !is_first_list {
            continue;
        } else if let Some(slot) = slots.iter_mut().find(is_gone) {
            slot.pod = pod.clone();
            slot.member = None;
        } else {
            slots.push(Slot { name: pod.name.clone(), pod: pod.clone(), member: None });
        }
    }
}

/// The pod and the port of an endpoint. An advertised address leads to the pod that has responded
/// with the member's ID. Without one, the pod's name or IP address decides.
pub(super) fn route<'a>(
    endpoint: &Endpoint,
    slots: &'a [Slot],
    advertised: &[Advertised],
) -> Option<(&'a Pod, u16)> {
    let Address::Tcp(host, port) = endpoint.address() else {
        return None;
    };
    let wanted = endpoint.member().map(|id| id.member);
    let by_id = advertised.iter().find_map(|url| {
        let is_match =
            url.address == *endpoint.address() && wanted.is_none_or(|id| id == url.member);
        let slot = slots.iter().find(|slot| is_match && slot.member == Some(url.member))?;
        Some((&slot.pod, if url.is_for_peers { *port } else { slot.pod.port }))
    });
    let find = |is_match: &dyn Fn(&Slot) -> bool| {
        Some((&slots.iter().find(|slot| is_match(slot))?.pod, *port))
    };
    find(&|slot| slot.name == *host && slot.pod.port == *port)
        .or(by_id)
        .or_else(|| find(&|slot| slot.pod.is_named_by(host)))
        .or_else(|| find(&|slot| slot.pod.ip.as_ref() == Some(host)))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::MemberId;

    fn pod(name: &str, target: Option<Value>) -> Option<Pod> {
        let pod = json!({
            "metadata": {"name": name},
            "spec": {"subdomain": "headless", "containers": [{"ports": [{"name": "client", "containerPort": 4001}]}]},
        });
        let (namespace, name) = ("ns".to_owned(), "etcd".to_owned());
        Pod::parse(
            &pod,
            target.as_ref(),
            &KubeObject { namespace, name, is_pod: false, port: None },
        )
    }

    #[test]
    fn client_port_is_found_by_number_or_name() {
        let port = |ports: Value, wanted| target_port(&json!({"spec": {"ports": ports}}), wanted);
        let two = json!([{"port": 1, "targetPort": 2}, {"name": "tcp-client", "port": 3, "targetPort": "client"}]);
        assert_eq!(port(two.clone(), None), Some(json!("client")));
        assert_eq!(port(two, Some(1)), Some(json!(2)));
        assert_eq!(port(json!([{"port": 1}, {"port": 2379}]), None), Some(json!(2379)));
        assert_eq!(port(json!([{"port": 1}, {"port": 2}]), None), None);
        assert_eq!(pod("a", Some(json!("client"))).unwrap().port, 4001);
        assert_eq!(pod("a", None).unwrap().port, 4001);
        assert_eq!(pod("a", Some(json!("other"))), None);
    }

    #[test]
    fn only_names_of_the_pod_or_its_service_are_accepted() {
        let pod = pod("a", None).unwrap();
        let chosen =
            |name: &str| Some(pod.certificate_names[pod.name_among(&[name.to_owned()])?].as_str());
        assert_eq!(chosen("*.headless.ns.svc"), Some("a.headless.ns.svc"));
        assert_eq!(chosen("etcd.ns.svc"), Some("etcd.ns.svc"));
        assert_eq!(chosen("etcd.other.svc"), None);
    }

    #[test]
    fn new_pod_takes_the_slot_of_a_terminating_one() {
        let [mut old, new] = ["a", "b"].map(|name| pod(name, None).unwrap());
        let mut slots = Vec::new();
        update(&mut slots, std::slice::from_ref(&old));
        old.is_terminating = true;
        let both = [old, new];
        for _ in 0..2 {
            update(&mut slots, &both);
            assert_eq!(slots.len(), 1);
            assert_eq!(slots[0].pod.name, "b");
        }
        slots.clear();
        update(&mut slots, &both);
        assert_eq!(slots.len(), 2);
    }

    #[test]
    fn addresses_lead_to_the_pod_with_the_members_id() {
        let mut slots = Vec::new();
        update(&mut slots, &["a", "b"].map(|name| pod(name, None).unwrap()));
        (slots[0].member, slots[1].member) = (Some(1), Some(2));
        let endpoint = |text| Endpoint::parse(text, false).unwrap();
        let urls = [
            ("a.x:1", 2, false),
            ("a.x:2", 2, true),
            ("localhost:1", 1, false),
            ("localhost:1", 2, false),
        ];
        let advertised = urls.map(|(url, member, is_for_peers)| Advertised {
            address: endpoint(url).address().clone(),
            member,
            is_for_peers,
        });
        let routed = |slots: &[Slot], text, member| {
            let endpoint = endpoint(text).for_member(MemberId::new(1, member));
            route(&endpoint, slots, &advertised).map(|(pod, port)| format!("{}:{port}", pod.name))
        };
        assert_eq!(routed(&slots, "a.x:1", 0).unwrap(), "b:4001");
        assert_eq!(routed(&slots, "a.x:2", 0).unwrap(), "b:2");
        assert_eq!(routed(&slots, "localhost:1", 2).unwrap(), "b:4001");
        assert_eq!(routed(&slots, "localhost:1", 3), None);
        assert_eq!(routed(&slots, "a.y:7", 0).unwrap(), "a:7");
        update(&mut slots, &["c", "b"].map(|name| pod(name, None).unwrap()));
        assert_eq!(routed(&slots, "a:4001", 0).unwrap(), "c:4001");
        assert_eq!(routed(&slots, "localhost:1", 1), None);
    }
}

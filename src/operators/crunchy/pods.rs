//! Assumed pods of the Crunchy operator and of Percona's, which is derived from it: instances, the
//! repository host and proxies.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::base::object::Object;
use crate::model::inventory::cache::world::namespace;
use crate::model::inventory::database::desired_pods;
use crate::model::inventory::manifests::expand::{
    MAX_EXPANDED_PODS, suffix, with_stateful_set_labels,
};
use crate::model::inventory::objects::lenient::{count, list, map, text};
use crate::model::inventory::{Owner, Pod};
use crate::operators::pgbackrest::backups as pgbackrest;

pub(in crate::operators) const CLUSTER: &str = "postgres-operator.crunchydata.com/cluster";
pub(in crate::operators) const ROLE: &str = "postgres-operator.crunchydata.com/role";
const DATA: &str = "postgres-operator.crunchydata.com/data";
const INSTANCE: &str = "postgres-operator.crunchydata.com/instance";
const INSTANCE_SET: &str = "postgres-operator.crunchydata.com/instance-set";
const PATRONI: &str = "postgres-operator.crunchydata.com/patroni";
const PGBACKREST: &str = "postgres-operator.crunchydata.com/pgbackrest";
const REPO_HOST: &str = "postgres-operator.crunchydata.com/pgbackrest-dedicated";

const SETS: &str = "/spec/instances";

/// Returns the cluster whose data a pod holds. Proxies, repository hosts and jobs hold none.
pub(in crate::operators) fn cluster_of(pod: &Pod) -> Option<&str> {
    let name = pod.label(CLUSTER);
    (pod.label(DATA) == "postgres" && !name.is_empty()).then_some(name)
}

/// Returns the desired number of instances over all sets. The default is one per set.
pub(crate) fn size(resource: &Value) -> Option<u32> {
    let sets = list(resource, SETS);
    let sizes = sets.iter().map(|it| count(it, "/replicas").unwrap_or(1));
    (!sets.is_empty()).then(|| sizes.fold(0, u32::saturating_add))
}

/// The differences between the two operators.
pub(in crate::operators) struct OperatorProfile {
    /// Value of the role label on the leader.
    pub(crate) leader: &'static str,
    /// Returns the operator-specific pod labels of a component.
    pub(crate) labels: fn(&Object, &str) -> Vec<(&'static str, String)>,
    /// Whether the resource has a repository host.
    pub(in crate::operators) repo_host: fn(&Value) -> bool,
    /// Returns the default number of proxies.
    pub(crate) proxies: fn(&Value) -> u32,
}

impl OperatorProfile {
    /// Returns all pods that the operator would create.
    pub(crate) fn expand(&self, object: &Object) -> Vec<Pod> {
        let mut pods = self.instances(object);
        if (self.repo_host)(object.value()) {
            pods.push(self.repo_host_pod(object));
        }
        pods.extend(self.pgbouncers(object));
        pods
    }

    /// Returns the instance pods, each in its own StatefulSet. The first is the leader.
    fn instances(&self, object: &Object) -> Vec<Pod> {
        let sets = list(object.value(), SETS).iter().zip(0_u32..);
        let all = sets.flat_map(|(set, set_index)| {
            let name = match text(set, "/name") {
                "" => format!("{set_index:02}"),
                name => name.to_owned(),
            };
            let one = move |index| (set, name.clone(), index);
            (0..desired_pods(set, "/replicas", 1)).map(one)
        });
        let limit = usize::try_from(MAX_EXPANDED_PODS).unwrap_or(usize::MAX);
        let role_names = std::iter::once(self.leader).chain(std::iter::repeat("replica"));
        let roles = all.take(limit).zip(role_names);
        roles
            .map(|((set, name, index), role)| self.instance(object, set, &name, index, role))
            .collect()
    }

    fn instance(
        &self,
        object: &Object,
        set: &Value,
        set_name: &str,
        index: u32,
        role: &str,
    ) -> Pod {
        let cluster = &object.reference().name;
        let stem = format!("{cluster}-{set_name}");
        let name = format!("{stem}-{}", suffix(&stem, index));
        let labels = [
            (DATA, "postgres".to_owned()),
            (INSTANCE, name.clone()),
            (INSTANCE_SET, set_name.to_owned()),
            (PATRONI, format!("{cluster}-ha")),
            (ROLE, role.to_owned()),
        ];
        let mut containers = vec!["database", "replication-cert-copy"];
        if pgbackrest::has_repository(object.value()) {
            containers.extend(["pgbackrest", "pgbackrest-config"]);
        }
        let own = ["/containers", "/sidecars"].map(|pointer| list(set, pointer));
        containers.extend(own.iter().copied().flatten().map(|it| text(it, "/name")));
        let component = Component {
            name: "pg",
            metadata: set.pointer("/metadata"),
            labels: &labels,
            containers: &containers,
            service_account: format!("{cluster}-instance"),
        };
        self.single_pod(object, name, &component)
    }

    /// Returns the pod of a single-replica StatefulSet.
    fn single_pod(&self, object: &Object, name: String, component: &Component<'_>) -> Pod {
        let template = self.template(object, component);
        let pod = format!("{name}-0");
        let owner = Owner::app("StatefulSet", name);
        with_stateful_set_labels(Pod::assumed(&template, namespace(object), pod, owner))
    }

    fn repo_host_pod(&self, object: &Object) -> Pod {
        let name = format!("{}-repo-host", object.reference().name);
        let labels = [
            (DATA, "pgbackrest".to_owned()),
            (PGBACKREST, String::new()),
            (REPO_HOST, String::new()),
        ];
        let component = Component {
            name: "pgbackrest",
            metadata: object.value().pointer("/spec/backups/pgbackrest/metadata"),
            labels: &labels,
            containers: &["pgbackrest", "pgbackrest-config"],
            service_account: String::new(),
        };
        self.single_pod(object, name, &component)
    }

    fn pgbouncers(&self, object: &Object) -> Vec<Pod> {
        let name = format!("{}-pgbouncer", object.reference().name);
        let component = Component {
            name: "pgbouncer",
            metadata: object.value().pointer("/spec/proxy/pgBouncer/metadata"),
            labels: &[(ROLE, "pgbouncer".to_owned())],
            containers: &["pgbouncer", "pgbouncer-config"],
            service_account: String::new(),
        };
        let template = self.template(object, &component);
        let pod = |index| {
            let owner = Owner::app("Deployment", name.clone());
            let name = format!("{name}-{}", suffix(&name, index));
            Pod::assumed(&template, namespace(object), name, owner)
        };
        let default = (self.proxies)(object.value());
        let number = desired_pods(object.value(), "/spec/proxy/pgBouncer/replicas", default);
        (0..number).map(pod).collect()
    }

    fn template(&self, object: &Object, component: &Component<'_>) -> Value {
        let inherited = |field: &str| {
            let mut all = map(object.value(), &format!("/spec/metadata/{field}"));
            let own = component.metadata.map(|it| map(it, &format!("/{field}")));
            all.extend(own.unwrap_or_default());
            all
        };
        let mut labels: BTreeMap<String, String> = inherited("labels");
        let cluster = (CLUSTER, object.reference().name.clone());
        let own = (self.labels)(object, component.name);
        let own = own.into_iter().chain(component.labels.iter().cloned());
        let own = own.chain([cluster]);
        labels.extend(own.map(|(key, value)| (key.to_owned(), value)));
        let containers = component.containers.iter().map(|it| json!({"name": it}));
        json!({
            "metadata": {"labels": labels, "annotations": inherited("annotations")},
            "spec": {
                "serviceAccountName": component.service_account,
                "containers": containers.collect::<Vec<Value>>(),
            },
        })
    }
}

/// The pod settings that differ between the components of a cluster.
struct Component<'p> {
    name: &'p str,
    metadata: Option<&'p Value>,
    labels: &'p [(&'static str, String)],
    containers: &'p [&'p str],
    service_account: String,
}

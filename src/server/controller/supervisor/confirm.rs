//! Checks the cached facts behind a breach against the API server, so that a silent or lagging
//! watch never aborts chaos.

use std::collections::BTreeSet;
use std::sync::Arc;

use super::Supervisor;
use crate::admit::view::View;
use crate::api::policy::{EXEMPTION, GROUP, POLICY, VERSION};
use crate::base::object::{Object, ObjectRef};
use crate::cluster::k8s::dynamic::{ApiError, Consistency, kind_ref};
use crate::guard::policy::PolicySet;
use crate::model::inventory::{GroupId, Inventory};
use crate::run::supervise::breach::Breach;

impl Supervisor {
    /// Fails with the first difference between the cache and the cluster.
    pub(super) async fn confirm(
        &self,
        breach: &Breach,
        chaos: &Object,
        view: &View,
    ) -> Result<(), String> {
        let inventory = &*view.inventory;
        let groups = || breach.groups.iter().map(|id| inventory.group(*id));
        let objects = self.views.whole();
        let is_database = |it: &&Arc<Object>| {
            let it = it.reference();
            let resource = [&it.group, &it.kind, &it.namespace, &it.name].map(String::as_str);
            groups().any(|group| group.resource() == resource)
        };
        let databases: Vec<&Object> = objects.iter().filter(is_database).map(Arc::as_ref).collect();
        let namespaces: BTreeSet<&str> = groups().map(|it| it.namespace.as_str()).collect();
        let objects = async {
            for cached in databases.iter().copied().chain([chaos]) {
                self.confirm_object(cached).await?;
            }
            Ok(())
        };
        let pods = async {
            for namespace in &namespaces {
                let pods = self.list(&kind_ref("", "v1", "Pod", namespace)).await?;
                compare_pods(&pods, namespace, &breach.groups, inventory)?;
            }
            Ok(())
        };
        tokio::try_join!(objects, pods, self.confirm_policies(&view.policies)).map(drop)
    }

    async fn list(&self, kind: &ObjectRef) -> Result<Vec<Object>, String> {
        let listed = self.client.list(kind, "", Consistency::Latest).await;
        listed.map_err(|error| format!("failed to list {}: {error}", kind.kind))
    }

    async fn confirm_object(&self, cached: &Object) -> Result<(), String> {
        let it = cached.reference();
        let current = self.client.find(it).await;
        let current = current.map_err(|error: ApiError| format!("failed to read {it}: {error}"))?;
        let is_same = |current: &Object| {
            let paths: [&[&str]; 3] = [&["metadata", "uid"], &["spec"], &["status"]];
            paths.iter().all(|path| current.at(path) == cached.at(path))
        };
        match current.filter(is_same) {
            Some(_) => Ok(()),
            None => Err(format!("{it} has changed")),
        }
    }

    async fn confirm_policies(&self, cached: &PolicySet) -> Result<(), String> {
        let [policies, exemptions] = [POLICY, EXEMPTION].map(|it| kind_ref(GROUP, VERSION, it, ""));
        let (policies, exemptions) =
            tokio::try_join!(self.list(&policies), self.list(&exemptions))?;
        if PolicySet::of_cluster(policies.iter().chain(&exemptions)).edition() == cached.edition() {
            Ok(())
        } else {
            Err("a policy or exemption has changed".to_owned())
        }
    }
}

/// Compares the members of `groups` in one namespace with the pods that it has now.
fn compare_pods(
    pods: &[Object],
    namespace: &str,
    groups: &[GroupId],
    cached: &Inventory,
) -> Result<(), String> {
    let current = Inventory::from_objects(pods, crate::model::inventory::Origin::Recorded);
    let groups = groups.iter().map(|id| cached.group(*id));
    let members = groups.filter(|it| it.namespace == namespace).flat_map(|it| &it.members);
    let mut owners = BTreeSet::new();
    for member in members.map(|id| cached.pod(*id)) {
        let found = current.find_pod(namespace, &member.name).map(|id| current.pod(id));
        let found =
            found.filter(|it| it.labels == member.labels && it.is_ready() == member.is_ready());
        let found = found.ok_or_else(|| format!("Pod {namespace}/{} has changed", member.name))?;
        owners.extend(found.owner.clone());
    }
    // A replacement that the cache lacks may have made up for a lost member.
    let mut pods = current.pods().map(|(_, pod)| pod);
    let unknown = pods.find(|it| {
        let is_sibling = it.owner.iter().any(|owner| owners.contains(owner));
        is_sibling && it.is_ready() && cached.find_pod(namespace, &it.name).is_none()
    });
    unknown.map_or(Ok(()), |it| Err(format!("Pod {namespace}/{} is new", it.name)))
}

//! Old methods of the types in `k8s`.

use crate::base::object::Object;
use crate::cluster::k8s::backup_cache::BackupCache;
use crate::cluster::k8s::resources::Scope;
use crate::cluster::k8s::watch::Watch;
use crate::model::inventory::ClusterCache;

impl BackupCache {
    deprecated! {
        pub fn of(cluster: &ClusterCache) -> Self { Self::from_cluster(cluster) }
        pub fn written(&self) -> impl Iterator<Item = &Object> { self.defaults_objects() }
        pub fn why_unknown(&self) -> Option<&str> { self.unavailable_reason() }
        pub fn objects(&self, (group, kind): (&str, &str), namespace: &str) -> Option<Vec<Object>> { self.objects_of_kind(group, kind, namespace) }
        pub fn told(&self, before: &Self) { self.log_new_problems(before) }
    }
}

impl Scope {
    deprecated! {
        pub fn word(self) -> &'static str { self.as_str() }
    }
}

impl Watch {
    deprecated! {
        pub fn unready(&self) -> Option<String> { self.not_ready_reason() }
    }
}

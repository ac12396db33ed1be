//! Kinds that are or may be watched, but whose requests are never sent to the webhook.

use super::resources::ResourceRow;
use crate::api::policy::GROUP;

use super::resources::Scope::{Cluster, Namespaced};

/// API groups and their kinds, without those of the database operators and backup tools.
pub(crate) const UNGUARDED: &[(&str, &[ResourceRow])] = &[
    ("argoproj.io", &[("Rollout", "rollouts", Namespaced)]),
    (
        "",
        &[
            ("Namespace", "namespaces", Cluster),
            ("Service", "services", Namespaced),
            ("Endpoints", "endpoints", Namespaced),
            ("LimitRange", "limitranges", Namespaced),
            ("ResourceQuota", "resourcequotas", Namespaced),
            ("ServiceAccount", "serviceaccounts", Namespaced),
            ("PersistentVolume", "persistentvolumes", Cluster),
            ("PersistentVolumeClaim", "persistentvolumeclaims", Namespaced),
        ],
    ),
    ("discovery.k8s.io", &[("EndpointSlice", "endpointslices", Namespaced)]),
    ("scheduling.k8s.io", &[("PriorityClass", "priorityclasses", Cluster)]),
    ("policy", &[("PodDisruptionBudget", "poddisruptionbudgets", Namespaced)]),
    (
        "rbac.authorization.k8s.io",
        &[
            ("ClusterRole", "clusterroles", Cluster),
            ("ClusterRoleBinding", "clusterrolebindings", Cluster),
            ("Role", "roles", Namespaced),
            ("RoleBinding", "rolebindings", Namespaced),
        ],
    ),
    (
        "snapshot.storage.k8s.io",
        &[
            ("VolumeSnapshot", "volumesnapshots", Namespaced),
            ("VolumeSnapshotClass", "volumesnapshotclasses", Cluster),
        ],
    ),
    (
        "ceph.rook.io",
        &[
            ("CephBlockPool", "cephblockpools", Namespaced),
            ("CephFilesystem", "cephfilesystems", Namespaced),
        ],
    ),
    ("longhorn.io", &[("Replica", "replicas", Namespaced)]),
    // The webhook writes these while it handles a request, which must not trigger another admission
    // request.
    (GROUP, &[("BlastLedger", "blastledgers", Namespaced)]),
    // Only firebreak writes these.
    (
        GROUP,
        &[("HistoryPage", "historypages", Cluster), ("RestoreTest", "restoretests", Namespaced)],
    ),
    // Its schema validates it fully.
    (GROUP, &[("NotificationRoute", "notificationroutes", Cluster)]),
    // A stop must work while the webhook is down.
    (
        GROUP,
        &[
            ("EmergencyStop", "emergencystops", Cluster),
            ("ExperimentRun", "experimentruns", Namespaced),
        ],
    ),
];

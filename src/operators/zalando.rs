//! Zalando's postgres-operator.

use super::settings::Settings;
use super::{DatabaseOperator, FactSources};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    group: "acid.zalan.do",
    kind: "postgresql",
    singular: "postgresql",
    short_names: &["pg"],
    app_names: &["postgres-operator"],
    chart: Some("postgres-operator"),
    watched: &[(
        "acid.zalan.do",
        &[("OperatorConfiguration", "operatorconfigurations"), ("postgresql", "postgresqls")],
    )],
    sources: FactSources {
        leader: "the label spilo-role, or the one in the OperatorConfiguration",
        quorum: "the synchronous standbys in its Patroni configuration",
        backup: "its logical backup CronJob, and the annotation firebreak.dev/last-backup-time",
    },
    needs_api_server: true,
    settings: Settings {
        size: "spec.numberOfInstances",
        spread: "set `enable_pod_antiaffinity: true` and `pod_antiaffinity_topology_key: {key}` under `configuration.kubernetes` of the OperatorConfiguration",
        budget: "add a PodDisruptionBudget with `maxUnavailable: 1` for the pods with `spilo-role: replica`",
        backups: "set `spec.enableLogicalBackup: true`, or configure WAL-G in `spec.env`",
        synchronous: "`spec.patroni.synchronous_node_count`",
        switchover: super::crunchy::SETTINGS.switchover,
        separates: |_| None,
        ..Settings::WORKLOAD
    },
    ..DatabaseOperator::PLAIN
};

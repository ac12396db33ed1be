//! Zalando's postgres-operator.

pub(crate) mod defaults;
pub(crate) mod members;

use super::interface::settings::{Settings, SpreadSetting};
use super::{ClaimDeletion, DataFacts, DatabaseOperator, FactSources};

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
    data: DataFacts { claims: ClaimDeletion::ByOperator, ..DataFacts::NONE },
    settings: Settings {
        size: Some("spec.numberOfInstances"),
        spread: SpreadSetting::Instruction(
            "have the operator require an anti-affinity with the topology key `{key}`; that is a setting of its own configuration, so first check that every one of its databases can follow it",
        ),
        backups: "first give the operator a bucket and its credentials; then set `spec.enableLogicalBackup: true`, or configure WAL-G in `spec.env`, which restarts every member",
        synchronous: "`spec.patroni.synchronous_node_count`",
        switchover: super::crunchy::SETTINGS.switchover,
        is_switchover_command: true,
        separates: |_| None,
        ..Settings::WORKLOAD
    },
    ..DatabaseOperator::PLAIN
};

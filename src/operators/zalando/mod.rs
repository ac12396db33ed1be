//! Zalando's postgres-operator.

use super::{
    ClaimDeletion, DataFacts, DatabaseOperator, FactSources, PodHints, Settings, SpreadSetting,
    kinds,
};
use super::{Vitals, WalSettings};
use crate::base::advice::{Advice, advice};
use crate::base::selector::Requirement;
use crate::model::inventory::{GroupId, Inventory, Pod, one_of};

mod defaults;
mod dumps;
mod login;
mod members;
mod restart;

kinds! {
    POSTGRESQL_CONFIGURATION = ("acid.zalan.do", "OperatorConfiguration", "operatorconfigurations"), Unbounded, "configures the labels of database members";
    POSTGRESQL = ("acid.zalan.do", "postgresql", "postgresqls"), Unbounded, "defines a database";
}

const SOURCES: FactSources = FactSources {
    leader: "the label spilo-role, or the one in the OperatorConfiguration",
    quorum: "the synchronous standbys in its Patroni configuration",
    backup: "its logical backup CronJob, and the annotation firebreak.dev/last-backup-time",
};

pub(super) const OPERATOR: DatabaseOperator = DatabaseOperator {
    typed_fields: restart::typed_fields,
    short_names: &["pg"],
    app_names: &["postgres-operator"],
    chart: Some("postgres-operator"),
    service_accounts: &["postgres-operator", "zalando-postgres-operator"],
    kinds: KINDS,
    dialect: Some(defaults::DIALECT),
    pods: PodHints { proxy_selector: Some(pooler_labels), database_of_secret, ..PodHints::NONE },
    sql: Some(login::SQL),
    needs_api_server: true,
    data: DataFacts {
        claims: ClaimDeletion::ByOperator,
        claim_names: "pgdata-{name}-",
        // By default, the operator sets no owner references.
        may_lack_owner_references: true,
        keeps_claims: members::keeps_claims,
        note_cron_job: dumps::note_store,
        dump_of: dumps::dump_of,
        restart: restart::RESTART,
        ..DataFacts::NONE
    },
    settings: Settings {
        size: Some("spec.numberOfInstances"),
        spread: SpreadSetting::Instruction(
            "have the operator require an anti-affinity with the topology key `{key}`; that is a setting of its own configuration, so first check that every one of its databases can follow it",
        ),
        backups: || {
            Advice::from("give the operator a bucket and its credentials").then("set `spec.enableLogicalBackup: true`, or configure WAL-G in `spec.env`, which restarts every member")
        },
        synchronous: "`spec.patroni.synchronous_node_count`",
        without_standbys: Some(|| {
            advice!["set ", Advice::edit("spec.patroni.synchronous_mode_strict", "false")]
        }),
        vitals: Vitals {
            memory_limit: Some("spec.resources.limits.memory"),
            wal: Some(WalSettings {
                parameters: &["spec.postgresql.parameters"],
                volume_size: &["spec.volume.size"],
                has_slots: |_| true,
            }),
            ..Vitals::NONE
        },
        switchover: super::crunchy::SETTINGS.switchover,
        separates: |_| None,
        ..Settings::WORKLOAD
    },
    needs_grace_period: false,
    performs_failover: false,
    ..DatabaseOperator::new("Zalando", "postgresql", members::FAMILY, SOURCES)
};

fn pooler_labels(_: &Inventory, _: GroupId, member: &Pod) -> Option<[Requirement; 2]> {
    let cluster = Requirement::equals("cluster-name", member.labels.get("cluster-name")?);
    Some([cluster, one_of("application", &["db-connection-pooler"])])
}

/// The operator names a Secret `USER.CLUSTER.credentials.postgresql.acid.zalan.do`.
fn database_of_secret(name: &str) -> Option<&str> {
    Some(name.strip_suffix(".credentials.postgresql.acid.zalan.do")?.split_once('.')?.1)
}

//! The CEL field `blast.groups`: the worst case for each database and workload.

use std::sync::OnceLock;
use std::time::Duration;

use jiff::Timestamp;

use super::blast::{PodView, pod_views};
use super::record::{
    boolean, int, items, nullable_duration, nullable_record, nullable_timestamp, record,
    string_list, text, view,
};
use crate::guard::blast::Impact;
use crate::model::assessment::{Archive, Assessment, NoBackup, Thresholds};
use crate::model::inventory::{Database, Group, Inventory, PodId, Quorum, Writer};

/// Worst case for one database or workload.
#[derive(Debug)]
pub(super) struct GroupImpact<'c> {
    impact: &'c Impact,
    group: &'c Group,
    inventory: &'c Inventory,
    quorum: Option<QuorumView>,
    database: Option<DatabaseView<'c>>,
    members: OnceLock<Vec<PodView<'c>>>,
}

/// Quorum size, and whether it survives the worst case.
#[derive(Debug)]
struct QuorumView {
    needs: u32,
    kept: bool,
}

/// State of a database.
#[derive(Debug)]
struct DatabaseView<'c> {
    database: &'c Database,
    group: &'c Group,
    inventory: &'c Inventory,
    assessment: Assessment<'c>,
    problem: Option<String>,
    backup: BackupView<'c>,
}

/// Newest backup of a database.
#[derive(Debug)]
struct BackupView<'c> {
    assessment: Assessment<'c>,
    restored: Option<Timestamp>,
}

impl<'c> GroupImpact<'c> {
    pub(super) fn new(impact: &'c Impact, inventory: &'c Inventory, now: Timestamp) -> Self {
        let group = inventory.group(impact.group);
        let database = group.database.as_ref();
        let with_quorum = database.filter(|database| database.quorum != Quorum::None);
        Self {
            impact,
            group,
            inventory,
            quorum: with_quorum.map(|database| QuorumView {
                needs: database.quorum.needs(),
                kept: impact.quorum_kept.unwrap_or(true),
            }),
            database: database.zip(Assessment::of(inventory, group, now)).map(
                |(database, assessment)| DatabaseView {
                    assessment,
                    problem: assessment.health().problem(),
                    database,
                    group,
                    inventory,
                    backup: BackupView { assessment, restored: database.restored },
                },
            ),
            members: OnceLock::new(),
        }
    }

    fn hit_percent(&self) -> i64 {
        let hits = self.impact.hits;
        let size = self.impact.size.max(1);
        (i64::from(hits) * 100 + i64::from(size) - 1) / i64::from(size)
    }
}

impl BackupView<'_> {
    /// Returns the time since the backup finished, or `None` if there is none or it is unknown.
    fn age(&self) -> Option<Duration> {
        Some(self.assessment.backups().next()?.age)
    }

    fn known(&self) -> bool {
        !matches!(self.assessment.latest(), Err(NoBackup::Unknown(_)))
    }

    fn finished_at(&self) -> Option<Timestamp> {
        self.assessment.backed_up_at()
    }
}

impl<'c> DatabaseView<'c> {
    fn has_recent_log(&self) -> bool {
        matches!(
            self.assessment.archive_within(Thresholds::DEFAULT.max_archive_lag),
            Archive::Open { .. }
        )
    }

    /// Returns the names of the members that may be the primary.
    fn writers(&self) -> impl Iterator<Item = &'c str> {
        let group = self.group;
        let inventory = self.inventory;
        let ids: &'c [PodId] = match &self.database.writer {
            Writer::Known(ids) => ids,
            Writer::Any { .. } | Writer::Unknown { .. } => &group.members,
        };
        ids.iter().map(|id| inventory.pod(*id).name.as_str())
    }

    fn proxy_writers(&self) -> impl Iterator<Item = &'c str> {
        let inventory = self.inventory;
        let ids: &'c [PodId] = self.database.writers_behind_proxy();
        ids.iter().map(|id| inventory.pod(*id).name.as_str())
    }
}

record! {
    /// The quorum that a database needs to serve.
    QUORUM = "Quorum" of QuorumView {
        "needs": "int", |it| int(it.needs),
            "Minimum number of healthy members that the database needs to serve.",
            "blast.groups.all(group, group.quorum == null || group.healthy > group.quorum.needs)";
        "kept": "bool", |it| boolean(it.kept),
            "True if the quorum survives the worst case.",
            "blast.groups.all(group, group.quorum == null || group.quorum.kept)";
    }
}

record! {
    /// The newest backup of a database.
    BACKUP = "Backup" of BackupView<'_> {
        "known": "bool", |it| boolean(it.known()),
            "True if the backup state is known. False for a backup whose finish time is in the future.",
            "blast.groups.all(group, group.database == null || group.database.backup.known)";
        "finished": "timestamp", |it| nullable_timestamp(it.finished_at()),
            "Time at which the backup finished; `null` if there is no backup or the time is unknown.",
            "blast.groups.all(group, group.database == null || group.database.backup.finished != null)";
        "age": "duration", |it| nullable_duration(it.age()),
            "Time since the backup finished; `null` if there is no backup or the time is unknown.",
            "blast.groups.all(group, group.database == null || group.database.backup.age <= duration('26h'))";
        "restored": "timestamp", |it| nullable_timestamp(it.restored),
            "Time of the last restore of the database's backups, in place or into a new database (then that database's creation time); `null` if no restore is known. A successful backup is not a tested restore.",
            "blast.groups.all(group, group.database == null || group.database.backup.restored != null)";
    }
}

record! {
    /// The state of a database, other than its pods.
    DATABASE = "Database" of DatabaseView<'_> {
        "engine": "string", |it| text(&it.database.engine),
            "Database engine, such as `mysql`.",
            "blast.groups.all(group, group.database == null || group.database.engine != 'mysql')";
        "recognisedBy": "string", |it| text(&it.database.recognised_by),
            "Explanation of why it was recognized as a database.",
            "blast.groups.all(group, group.database == null || group.database.recognisedBy != '')";
        "writers": "list(string)", |it| string_list(it.writers()),
            "Names of the members that may be the primary; all members if the primary is unknown.",
            "blast.groups.all(group, group.database == null || group.database.writers.size() == 1)";
        "proxyWriters": "list(string)", |it| string_list(it.proxy_writers()),
            "Names of the members to which a proxy may be sending the writes, if every member could take them, as in Percona XtraDB. Otherwise empty.",
            "blast.groups.all(group, group.database == null || group.database.proxyWriters.size() <= 1)";
        "writerKnown": "bool", |it| boolean(matches!(it.database.writer, Writer::Known(_))),
            "True if the primary is known.",
            "blast.groups.all(group, group.database == null || group.database.writerKnown)";
        "healthy": "bool", |it| boolean(it.problem.is_none()),
            "True if all members are healthy, and its operator reports no problem.",
            "blast.groups.all(group, group.database == null || group.database.healthy)";
        "unhealthy": "string", |it| text(it.problem.as_deref().unwrap_or_default()),
            "Reason why the database is unhealthy; empty if it is healthy.",
            "blast.groups.all(group, group.database == null || group.database.unhealthy == '')";
        "busy": "string", |it| text(it.assessment.operation().unwrap_or_default()),
            "Operation in progress, such as a backup; empty if there is none.",
            "blast.groups.all(group, group.database == null || group.database.busy == '')";
        "paused": "bool", |it| boolean(it.database.paused),
            "True if the database is paused, hibernated or suspended.",
            "!blast.groups.exists(group, group.database != null && group.database.paused)";
        "lag": "duration", |it| nullable_duration(it.database.lag),
            "Replication lag; `null` if it is not reported.",
            "blast.groups.all(group, group.database == null || group.database.lag <= duration('30s'))";
        "backup": "Backup", |it| view(&it.backup),
            "Newest backup.",
            "blast.groups.all(group, group.database == null || group.database.backup.known)";
        "pointInTime": "bool", |it| boolean(it.has_recent_log()),
            "True if recovery to a point in time within the last hour is known to be possible.",
            "blast.groups.all(group, group.database == null || group.database.pointInTime)";
    }
}

record! {
    /// The worst case for one database or workload.
    GROUP = "Group" of GroupImpact<'_> {
        "kind": "string", |it| text(&it.group.kind),
            "Kind, such as `PerconaXtraDBCluster` or `StatefulSet`; `Pod` for a bare pod.",
            "blast.groups.all(group, group.kind != 'Pod')";
        "apiGroup": "string", |it| text(&it.group.api_group),
            "API group of the kind; empty for the core group.",
            "blast.groups.all(group, group.apiGroup == 'apps')";
        "namespace": "string", |it| text(&it.group.namespace),
            "Namespace of the database or workload.", "blast.groups.all(group, group.namespace != 'payments')";
        "namespaceLabels": "map(string, string)", |it| {
                let namespace = it.inventory.namespace(&it.group.namespace)?;
                namespace.known.then(|| view(&namespace.labels)).flatten()
            },
            "Labels of the namespace; absent if the Namespace object is unknown.",
            "blast.groups.all(group, group.namespaceLabels[?'team'].orValue('') == 'dba')";
        "name": "string", |it| text(&it.group.name),
            "Name of the database or workload.", "blast.groups.all(group, group.name != 'ledger')";
        "unit": "string", |it| text(&it.group.unit),
            "Part of the resource, such as a replica set; empty if the resource has no parts.",
            "blast.groups.all(group, group.unit != 'config')";
        "size": "int", |it| int(it.impact.size),
            "Desired number of pods.", "blast.groups.all(group, group.size >= 3)";
        "healthy": "int", |it| int(it.impact.healthy),
            "Number of pods that are healthy now.", "blast.groups.all(group, group.healthy == group.size)";
        "candidates": "int", |it| int(it.impact.candidates),
            "Number of its pods that could be hit.",
            "blast.groups.all(group, group.candidates < group.size)";
        "hits": "int", |it| int(it.impact.hits),
            "Maximum number of its pods that are hit at once, with any effect.",
            "blast.groups.all(group, group.hits <= 1)";
        "share": "int", |it| int(it.hit_percent()),
            "`hits` as a percentage of `size`, rounded up.",
            "blast.groups.all(group, group.share <= 34)";
        "lost": "int", |it| int(it.impact.lost),
            "Maximum number of healthy pods that are lost at once, including those lost to live experiments.",
            "blast.groups.all(group, group.lost <= 1)";
        "remaining": "int", |it| int(it.impact.remaining),
            "Number of healthy pods that remain in the worst case.", "blast.groups.all(group, group.remaining >= 2)";
        "primary": "bool", |it| boolean(it.impact.primary),
            "True if a member that may be the primary can be hit.",
            "!blast.groups.exists(group, group.primary)";
        "standbysLeft": "int", |it| it.impact.standbys_left.and_then(int),
            "Minimum number of healthy standbys that remain when the primary is lost; absent if no draw takes it down.",
            "blast.groups.all(group, group.?standbysLeft.orValue(1) >= 1)";
        "quorum": "Quorum", |it| nullable_record(it.quorum.as_ref()),
            "Quorum of the database; `null` if there is no quorum requirement.",
            "blast.groups.all(group, group.quorum == null || group.quorum.kept)";
        "effect": "string", |it| text(it.impact.effect.name()),
            "Worst effect on any of its pods: `Degraded`, `Isolated`, `Down` or `Corrupting`.",
            "blast.groups.all(group, group.effect != 'Corrupting')";
        "effects": "list(string)", |it| string_list(it.impact.effects.iter().map(|it| it.name())),
            "All effects on its pods.",
            "blast.groups.all(group, !('Isolated' in group.effects))";
        "witness": "list(string)", |it| {
                let names = it.impact.witness.iter();
                string_list(names.map(|id| it.inventory.pod(*id).name.as_str()))
            },
            "Names of the pods in one worst-case draw.",
            "blast.groups.all(group, group.witness.size() <= 1)";
        "pods": "list(Pod)", |it| {
                items(it.members.get_or_init(|| pod_views(&it.group.members, it.inventory)))
            },
            "All of its pods, whether or not they can be hit.",
            "blast.groups.all(group, group.pods.all(pod, pod.healthy))";
        "database": "Database", |it| nullable_record(it.database.as_ref()),
            "Database state; `null` if the group is not a database.",
            "blast.groups.all(group, group.database == null)";
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::guard::policy::fixture::{Fixture, without_pods};

    #[test]
    fn quorum_is_set_only_for_databases_that_require_one() {
        let fixture = Fixture::new(3, 1);
        let needs = |inventory: &Inventory| {
            let group_impact = GroupImpact::new(&fixture.blast.impacts[0], inventory, fixture.now);
            group_impact.quorum.map(|it| it.needs)
        };
        assert_eq!(needs(&without_pods("etcd")), Some(2));
        assert_eq!(needs(&fixture.inventory), None);
    }

    #[test]
    fn exact_percentage_is_not_rounded_up() {
        let fixture = Fixture::new(4, 1);
        let group_impact =
            GroupImpact::new(&fixture.blast.impacts[0], &fixture.inventory, fixture.now);
        assert_eq!(group_impact.hit_percent(), 25);
    }
}

//! The CEL field `blast.groups`: the worst case for each database and workload.

use std::sync::OnceLock;
use std::time::Duration;

use jiff::Timestamp;

use super::reach::{Victim, victims};
use super::record::{instant, int, items, maybe, record, span, text, texts, truth, view};
use crate::blast::Impact;
use crate::inventory::{Backup, Database, Group, Inventory, PodId, Quorum, Writer};
use crate::policy::limits::age_of;

/// Worst case for one database or workload.
#[derive(Debug)]
pub(super) struct Hurt<'c> {
    impact: &'c Impact,
    group: &'c Group,
    inventory: &'c Inventory,
    quorum: Option<Majority>,
    database: Option<Engine<'c>>,
    members: OnceLock<Vec<Victim<'c>>>,
}

/// Quorum size, and whether it survives the worst case.
#[derive(Debug)]
struct Majority {
    needs: u32,
    kept: bool,
}

/// State of a database.
#[derive(Debug)]
struct Engine<'c> {
    database: &'c Database,
    group: &'c Group,
    inventory: &'c Inventory,
    backup: Saved<'c>,
}

/// Newest backup of a database.
#[derive(Debug)]
struct Saved<'c> {
    backup: &'c Backup,
    restored: Option<Timestamp>,
    now: Timestamp,
}

impl<'c> Hurt<'c> {
    pub(super) fn new(impact: &'c Impact, inventory: &'c Inventory, now: Timestamp) -> Self {
        let group = inventory.group(impact.group);
        let database = group.database.as_ref();
        let ruled = database.filter(|database| database.quorum != Quorum::None);
        Self {
            impact,
            group,
            inventory,
            quorum: ruled.map(|database| Majority {
                needs: database.quorum.needs(),
                kept: impact.quorum_kept.unwrap_or(true),
            }),
            database: database.map(|database| Engine {
                database,
                group,
                inventory,
                backup: Saved {
                    backup: &database.backup,
                    restored: database.restored,
                    now,
                },
            }),
            members: OnceLock::new(),
        }
    }

    fn share(&self) -> i64 {
        let (hits, size) = (self.impact.hits, self.impact.size.max(1));
        (i64::from(hits) * 100 + i64::from(size) - 1) / i64::from(size)
    }
}

impl Saved<'_> {
    /// Returns the time since the backup finished, or `None` if there is none or it is unknown.
    fn age(&self) -> Option<Duration> {
        match self.backup {
            Backup::At(finished) => age_of(*finished, self.now),
            Backup::Never | Backup::Unknown(_) => None,
        }
    }

    fn known(&self) -> bool {
        *self.backup == Backup::Never || self.age().is_some()
    }

    fn finished(&self) -> Option<Timestamp> {
        match self.backup {
            Backup::At(finished) if self.known() => Some(*finished),
            Backup::At(_) | Backup::Never | Backup::Unknown(_) => None,
        }
    }
}

impl<'c> Engine<'c> {
    /// Returns the names of the members that may be the primary.
    fn writers(&self) -> impl Iterator<Item = &'c str> {
        let (group, inventory) = (self.group, self.inventory);
        let ids: &'c [PodId] = match &self.database.writer {
            Writer::Known(ids) => ids,
            Writer::Any { .. } | Writer::Untold { .. } => &group.members,
        };
        ids.iter().map(|id| inventory.pod(*id).name.as_str())
    }
}

record! {
    /// The quorum that a database needs to serve.
    QUORUM = "Quorum" of Majority {
        "needs": "int", |it| int(it.needs),
            "Minimum number of healthy members that the database needs to serve.",
            "blast.groups.all(group, group.quorum == null || group.healthy > group.quorum.needs)";
        "kept": "bool", |it| truth(it.kept),
            "True if the quorum survives the worst case.",
            "blast.groups.all(group, group.quorum == null || group.quorum.kept)";
    }
}

record! {
    /// The newest backup of a database.
    BACKUP = "Backup" of Saved<'_> {
        "known": "bool", |it| truth(it.known()),
            "True if the backup state is known. False for a backup whose finish time is in the future.",
            "blast.groups.all(group, group.database == null || group.database.backup.known)";
        "finished": "timestamp", |it| instant(it.finished()),
            "Time at which the backup finished; `null` if there is no backup or the time is unknown.",
            "blast.groups.all(group, group.database == null || group.database.backup.finished != null)";
        "age": "duration", |it| span(it.age()),
            "Time since the backup finished; `null` if there is no backup or the time is unknown.",
            "blast.groups.all(group, group.database == null || group.database.backup.age <= duration('26h'))";
        "restored": "timestamp", |it| instant(it.restored),
            "Time of the last restore of the database's backups, in place or into a new database (then that database's creation time); `null` if no restore is known. A successful backup is not a tested restore.",
            "blast.groups.all(group, group.database == null || group.database.backup.restored != null)";
    }
}

record! {
    /// The state of a database, other than its pods.
    DATABASE = "Database" of Engine<'_> {
        "engine": "string", |it| text(&it.database.engine),
            "Database engine, such as `mysql`.",
            "blast.groups.all(group, group.database == null || group.database.engine != 'mysql')";
        "recognisedBy": "string", |it| text(&it.database.recognised_by),
            "Explanation of why it was recognized as a database.",
            "blast.groups.all(group, group.database == null || group.database.recognisedBy != '')";
        "writers": "list(string)", |it| texts(it.writers()),
            "Names of the members that may be the primary; all members if the primary is unknown.",
            "blast.groups.all(group, group.database == null || group.database.writers.size() == 1)";
        "writerKnown": "bool", |it| truth(matches!(it.database.writer, Writer::Known(_))),
            "True if the primary is known.",
            "blast.groups.all(group, group.database == null || group.database.writerKnown)";
        "healthy": "bool", |it| truth(it.database.unhealthy.is_none()),
            "True if the database reports itself as healthy.",
            "blast.groups.all(group, group.database == null || group.database.healthy)";
        "unhealthy": "string", |it| text(it.database.unhealthy.as_deref().unwrap_or_default()),
            "Reason why the database is unhealthy; empty if it is healthy.",
            "blast.groups.all(group, group.database == null || group.database.unhealthy == '')";
        "busy": "string", |it| text(it.database.busy.as_deref().unwrap_or_default()),
            "Operation in progress, such as a backup; empty if there is none.",
            "blast.groups.all(group, group.database == null || group.database.busy == '')";
        "paused": "bool", |it| truth(it.database.paused),
            "True if the database is paused, hibernated or suspended.",
            "!blast.groups.exists(group, group.database != null && group.database.paused)";
        "lag": "duration", |it| span(it.database.lag),
            "Replication lag; `null` if it is not reported.",
            "blast.groups.all(group, group.database == null || group.database.lag <= duration('30s'))";
        "backup": "Backup", |it| view(&it.backup),
            "Newest backup.",
            "blast.groups.all(group, group.database == null || group.database.backup.known)";
        "pointInTime": "bool", |it| truth(it.database.point_in_time == Some(true)),
            "True if point-in-time recovery is known to be possible.",
            "blast.groups.all(group, group.database == null || group.database.pointInTime)";
    }
}

record! {
    /// The worst case for one database or workload.
    GROUP = "Group" of Hurt<'_> {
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
        "share": "int", |it| int(it.share()),
            "`hits` as a percentage of `size`, rounded up.",
            "blast.groups.all(group, group.share <= 34)";
        "lost": "int", |it| int(it.impact.lost),
            "Maximum number of healthy pods that are lost at once, including those lost to live experiments.",
            "blast.groups.all(group, group.lost <= 1)";
        "remaining": "int", |it| int(it.impact.remaining),
            "Number of healthy pods that remain in the worst case.", "blast.groups.all(group, group.remaining >= 2)";
        "primary": "bool", |it| truth(it.impact.primary),
            "True if a member that may be the primary can be hit.",
            "!blast.groups.exists(group, group.primary)";
        "standbysLeft": "int", |it| it.impact.standbys_left.and_then(int),
            "Minimum number of healthy standbys that remain when the primary is lost; absent if no draw takes it down.",
            "blast.groups.all(group, group.?standbysLeft.orValue(1) >= 1)";
        "quorum": "Quorum", |it| maybe(it.quorum.as_ref()),
            "Quorum of the database; `null` if there is no quorum requirement.",
            "blast.groups.all(group, group.quorum == null || group.quorum.kept)";
        "effect": "string", |it| text(it.impact.effect.name()),
            "Worst effect on any of its pods: `Degraded`, `Isolated`, `Down` or `Corrupting`.",
            "blast.groups.all(group, group.effect != 'Corrupting')";
        "effects": "list(string)", |it| texts(it.impact.effects.iter().map(|it| it.name())),
            "All effects on its pods.",
            "blast.groups.all(group, !('Isolated' in group.effects))";
        "witness": "list(string)", |it| {
                let names = it.impact.witness.iter();
                texts(names.map(|id| it.inventory.pod(*id).name.as_str()))
            },
            "Names of the pods in one worst-case draw.",
            "blast.groups.all(group, group.witness.size() <= 1)";
        "pods": "list(Pod)", |it| {
                items(it.members.get_or_init(|| victims(&it.group.members, it.inventory)))
            },
            "All of its pods, whether or not they can be hit.",
            "blast.groups.all(group, group.pods.all(pod, pod.healthy))";
        "database": "Database", |it| maybe(it.database.as_ref()),
            "Database state; `null` if the group is not a database.",
            "blast.groups.all(group, group.database == null)";
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::policy::fixture::{Fixture, without_pods};

    #[test]
    fn only_a_database_that_needs_so_many_members_has_a_quorum() {
        let fixture = Fixture::new(3, 1);
        let needs = |inventory: &Inventory| {
            let hurt = Hurt::new(&fixture.blast.impacts[0], inventory, fixture.now);
            hurt.quorum.map(|it| it.needs)
        };
        assert_eq!(needs(&without_pods("etcd")), Some(2));
        assert_eq!(needs(&fixture.inventory), None);
    }

    #[test]
    fn a_share_without_a_remainder_is_not_rounded() {
        let fixture = Fixture::new(4, 1);
        let hurt = Hurt::new(&fixture.blast.impacts[0], &fixture.inventory, fixture.now);
        assert_eq!(hurt.share(), 25);
    }

    #[test]
    fn a_backup_is_known_unless_nothing_tells_it_or_it_finished_in_the_future() {
        let at = |text: &str| text.parse::<Timestamp>().unwrap();
        let now = at("2026-11-21T10:00:00Z");
        let (earlier, later) = (at("2026-11-21T09:00:00Z"), at("2026-11-22T10:00:00Z"));
        let cases = [
            (Backup::At(earlier), true, Some(earlier)),
            (Backup::At(later), false, None),
            (Backup::Never, true, None),
            (Backup::Unknown("not reported".to_owned()), false, None),
        ];
        for (backup, known, finished) in cases {
            let saved = Saved {
                backup: &backup,
                restored: None,
                now,
            };
            assert_eq!(saved.known(), known, "{backup:?}");
            assert_eq!(saved.finished(), finished, "{backup:?}");
        }
    }
}

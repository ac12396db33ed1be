//! What each loss would leave of a database, and how much recent data it would take.

use std::time::Duration;

use super::{Archive, Assessment, Backup, Loss, NoBackup, Placement, age_of};
use crate::model::inventory::{BackupStore, LogArchive, LogUse, PodId, Quorum, Writer};
use crate::operators::DatabaseOperator;

/// A loss, which includes the data volumes in it. Of claims, nodes and zones, the worst one is lost.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Scenario {
    Claim,
    Node,
    Zone,
    Whole(Loss),
}

impl Scenario {
    pub(crate) const ALL: [Self; 6] = [
        Self::Claim,
        Self::Node,
        Self::Zone,
        Self::Whole(Loss::Resource),
        Self::Whole(Loss::Namespace),
        Self::Whole(Loss::Cluster),
    ];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Claim => "claim",
            Self::Node => "node",
            Self::Zone => "zone",
            Self::Whole(loss) => loss.name(),
        }
    }
}

/// What is left after a loss.
#[derive(Debug, Clone, PartialEq)]
pub(crate) enum Remains<'a> {
    /// This many members have the data.
    Members(usize),
    Backup(Backup<'a>, DataGone),
    /// A backup may be left. The phrase says why that is unknown.
    Unknown(String),
    Nothing(String),
}

/// The recent writes that a restore would not bring back.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum DataGone {
    /// Those that the archiver has not sent yet.
    Unarchived,
    AtMost(Duration),
}

impl<'a> Assessment<'a> {
    pub(crate) fn remains(self, scenario: Scenario) -> Remains<'a> {
        if let Some(members) = self.members_left(scenario) {
            return Remains::Members(members);
        }
        let threats = self.backups().map(|backup| (backup, self.threat(backup, scenario)));
        let best = threats.min_by_key(|(_, threat)| {
            threat.as_ref().map(|threat| matches!(threat, Remains::Nothing(_)))
        });
        match (best, self.latest()) {
            (Some((_, Some(threat))), _) => threat,
            (Some((backup, None)), _) => {
                Remains::Backup(backup, self.data_gone(scenario, backup.age))
            }
            (None, Err(NoBackup::Unknown(cause))) => Remains::Unknown(cause),
            (None, Err(NoBackup::Unusable(flaw))) => Remains::Nothing(flaw.to_string()),
            (None, _) => Remains::Nothing("it has no backup".to_owned()),
        }
    }

    /// Returns the claim, node or zone of a pod. The unknown ones count as one.
    fn place(self, pod: PodId, scenario: Scenario) -> &'a str {
        let pod = self.inventory.pod(pod);
        match scenario {
            Scenario::Claim => &pod.name,
            Scenario::Node => &pod.node_name,
            Scenario::Zone => pod.node.map_or("", |node| &self.inventory.node(node).zone),
            Scenario::Whole(_) => "",
        }
    }

    /// Returns how many members are left in the worst case, if they are known to have all of the data.
    fn members_left(self, scenario: Scenario) -> Option<usize> {
        let database = self.database;
        let replicates = |member: &PodId| match &database.writer {
            Writer::Known(primaries) => {
                primaries.contains(member) || database.standbys.contains(member)
            }
            Writer::Any { .. } => database.quorum != Quorum::None,
            Writer::Unknown { .. } => database.standbys.contains(member),
        };
        let mut places: Vec<&str> = self
            .health()
            .members_up()
            .filter(replicates)
            .map(|member| self.place(member, scenario))
            .collect();
        places.sort_unstable();
        let lost = places.chunk_by(|one, other| one == other).map(<[_]>::len).max()?;
        let needed =
            if let Quorum::AtLeast(members) = database.quorum { members.max(1) } else { 1 };
        let shares_claim = self.inventory.shared_data_claim(self.id()?).is_some();
        Some(places.len() - lost).filter(|left| *left >= needed as usize && !shares_claim)
    }

    /// Returns what is left instead, if a backup is not known to outlive a loss.
    fn threat(self, backup: Backup<'a>, scenario: Scenario) -> Option<Remains<'a>> {
        let point = backup.point;
        match scenario {
            Scenario::Whole(loss) => {
                let survival = self.survival(point);
                let cause = survival.cause(loss)?.to_owned();
                Some(if survival.outlives(loss).is_none() {
                    Remains::Unknown(cause)
                } else {
                    Remains::Nothing(cause)
                })
            }
            Scenario::Claim => None,
            Scenario::Node | Scenario::Zone => self.threat_nearby(
                if point.source.is_operators() { &point.store } else { &BackupStore::Unknown },
                scenario,
            ),
        }
    }

    /// Returns the threat to a store from the loss of a node or zone that has members.
    fn threat_nearby(self, store: &BackupStore, scenario: Scenario) -> Option<Remains<'a>> {
        let domain = scenario.name();
        let unknown = || Some(Remains::Unknown(format!("the {domain} of its backups is unknown")));
        let holders = match self.placement_of(store) {
            Placement::Outside => return None,
            Placement::Inside(holders) if !holders.is_empty() => holders,
            Placement::Inside(_) | Placement::Variable(_) | Placement::Unknown => return unknown(),
        };
        let place = |pod: &PodId| self.place(*pod, scenario);
        if holders.iter().chain(&self.group.members).any(|pod| place(pod).is_empty()) {
            return unknown();
        }
        let mut places = self.group.members.iter().map(place);
        let shared = places.find(|own| holders.iter().all(|holder| place(holder) == *own))?;
        Some(Remains::Nothing(format!("its backups are in {domain} {shared} too")))
    }

    /// Whether the archived log outlives a loss, together with a backup to replay it on.
    pub(crate) fn keeps_log(self, scenario: Scenario) -> bool {
        let has_base = self.backups().any(|base| {
            base.point.log_use != LogUse::None && self.threat(base, scenario).is_none()
        });
        let has_log = self.facts().log_store.as_ref().is_none_or(|store| match scenario {
            Scenario::Claim => true,
            Scenario::Node | Scenario::Zone => self.threat_nearby(store, scenario).is_none(),
            Scenario::Whole(loss) => self.survival_in(store).outlives(loss) == Some(true),
        });
        // No finalizer runs in the loss of the whole cluster.
        let is_deleted = self.facts().is_log_finalized
            && matches!(scenario, Scenario::Whole(Loss::Resource | Loss::Namespace));
        has_base && has_log && !is_deleted
    }

    /// Returns for how long before a deletion the acknowledged writes may be lost, if a backup of this age is left.
    pub(crate) fn writes_at_stake(self, scenario: Scenario, age: Duration) -> Duration {
        let resource = self.definition().and_then(|definition| definition.resource.as_deref());
        let operator = DatabaseOperator::of(&self.group.api_group);
        let shutdown = operator.and_then(|operator| operator.settings.smart_shutdown.as_ref());
        let shutdown = shutdown.map_or(Duration::ZERO, |shutdown| shutdown.timeout(resource));

        shutdown.saturating_add(match self.data_gone(scenario, age) {
            DataGone::AtMost(span) => span,
            DataGone::Unarchived => LogArchive::timeout(resource).unwrap_or(age),
        })
    }

    /// Returns what is gone if the newest backup that is left has this age. The log may reach further.
    fn data_gone(self, scenario: Scenario, age: Duration) -> DataGone {
        match (self.archive(), self.keeps_log(scenario)) {
            (Archive::Open { until: None, .. }, true) => DataGone::Unarchived,
            (Archive::Open { until: Some(until), .. }, true) => {
                DataGone::AtMost(age_of(until, self.now).map_or(age, |lag| lag.min(age)))
            }
            _ => DataGone::AtMost(age),
        }
    }
}

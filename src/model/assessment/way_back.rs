//! Plans how a deleted database comes back from its volumes.
//!
//! `undelete` plans with what it finds, and a verdict with what a request would leave. So firebreak promises only what
//! `undelete` then does.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::api::history::database_record::DatabaseRecord;
use crate::api::profile::ProfileStartRule;
use crate::base::object::Object;
use crate::model::inventory::{EngineFacts, Need, Purpose, TestedSystem, shipped_profiles};
use crate::operators::{DatabaseOperator, StartRule};

/// What decides the rule by which a database starts.
#[derive(Clone, Copy)]
pub(crate) struct Layout<'l> {
    pub(crate) engine: &'l str,
    pub(crate) kind: &'l str,
    /// Its operator with the spec of its resource, if firebreak knows that operator.
    pub(crate) operator: Option<(&'static DatabaseOperator, &'l Value)>,
    pub(crate) is_operated: bool,
    pub(crate) profile_rule: Option<ProfileStartRule>,
    pub(crate) primary: Option<&'l str>,
}

/// What is left of a database.
pub(crate) struct Remnants<'r> {
    pub(crate) rule: Option<StartRule>,
    /// Each member, and whether all of its volumes are left.
    pub(crate) members: BTreeMap<&'r str, bool>,
    pub(crate) primary: LastPrimary<'r>,
    /// The member that the user wants to start from.
    pub(crate) chosen: Option<&'r str>,
    pub(crate) missing: BTreeSet<Need>,
    /// Whether its system has come back on its volumes in firebreak's tests.
    pub(crate) is_tested: bool,
}

/// What is known of the member that was the primary at the end.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum LastPrimary<'p> {
    Certain(&'p str),
    /// It led when the deletion began, and another member may have taken over before all had stopped.
    Likely(&'p str),
    /// Another member may have taken over, and the volumes will show whether one has.
    InVolumes,
    Unknown,
}

/// The plan.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct WayBack {
    pub(crate) start: Start,
    /// The objects that must exist first.
    pub(crate) missing: Vec<Need>,
    /// The Secrets that the operator will fill with new passwords.
    pub(crate) new_logins: Vec<Need>,
    /// Whether the members that start have all that the database had.
    has_newest_data: bool,
    may_miss_failover: bool,
    is_tested: bool,
}

/// Which members start on their old volumes.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) enum Start {
    All,
    /// All do, and this one has to be named as the primary.
    AllAfter(String),
    /// Only this one does. The others copy it, and their old volumes stay untouched.
    Alone(String),
    /// Only one does, which a comparison of the volumes finds.
    AfterComparison,
    /// All get their claims back, and a person has to decide on the order.
    ByHand,
    /// None can before a person has found the member with the newest data. The primary is named if its volumes are gone.
    Undecided(Option<String>),
    /// No member has all of its volumes.
    Impossible,
}

/// Returns the workload and the ordinal in the name of a member, or in that of its claim.
pub(crate) fn split_ordinal(name: &str) -> Option<(&str, u32)> {
    let (stem, ordinal) = name.rsplit_once('-')?;
    Some((stem, ordinal.parse().ok()?))
}

/// Combines the volumes of each member, given as its name and whether the volume is left.
pub(crate) fn whole_members<'m>(
    volumes: impl IntoIterator<Item = (&'m str, bool)>,
) -> BTreeMap<&'m str, bool> {
    let mut members = BTreeMap::new();
    for (member, is_left) in volumes {
        *members.entry(member).or_insert(true) &= is_left;
    }
    members
}

impl<'l> Layout<'l> {
    /// Takes the resource in the record, if it has one.
    pub(crate) fn of_record(record: &'l DatabaseRecord, resource: Option<&'l Object>) -> Self {
        // The record of a request may lack the API version.
        let operator = DatabaseOperator::of_kind(&record.kind).filter(|operator| {
            record.api_version.is_empty() || operator.group == record.reference().group
        });
        let spec = resource.map_or(&Value::Null, |own| &own.value()["spec"]);
        Self {
            engine: &record.engine,
            kind: &record.kind,
            operator: operator.map(|operator| (operator, spec)),
            is_operated: record.operated_by.is_some(),
            profile_rule: record.start_rule,
            primary: record.primary.as_deref(),
        }
    }

    /// Whether its system has come back on its volumes in firebreak's tests.
    pub(crate) fn is_tested(self) -> bool {
        match self.operator {
            Some((operator, _)) => TestedSystem::of_operator(operator).has_run(),
            None => !self.is_operated && TestedSystem::of_engine(self.engine).has_run(),
        }
    }

    /// Whether the members that run are known to have all that any other member had.
    pub(crate) fn members_are_copies(self, members: &BTreeMap<&str, bool>) -> bool {
        let engine = EngineFacts(self.engine);
        match self.start_rule(members) {
            None => false,
            // A primary that the manifests appoint would go on with an empty volume.
            Some(StartRule::Together) if self.operator.is_none() => {
                members.len() > 1 && !engine.is_sharded() && !engine.has_fixed_primary()
            }
            Some(
                StartRule::Together
                | StartRule::TogetherAfterFirst
                | StartRule::NamedPrimary
                | StartRule::PrimaryAlone
                | StartRule::PrimaryFirst,
            ) => true,
        }
    }

    /// Says how far the primary that was seen last can be trusted. Members that elect their own primary go on doing so
    /// while they are deleted one by one, and clients go on writing to the new one.
    pub(crate) fn last_primary<'p>(
        self,
        members: &BTreeMap<&str, bool>,
        last_seen: Option<&'p str>,
    ) -> LastPrimary<'p> {
        let Some(primary) = last_seen else { return LastPrimary::Unknown };
        if members.len() == 1 || self.start_rule(members) != Some(StartRule::PrimaryFirst) {
            LastPrimary::Certain(primary)
        } else if self.engine == "postgresql" && members.values().all(|is_whole| *is_whole) {
            LastPrimary::InVolumes
        } else {
            LastPrimary::Likely(primary)
        }
    }

    pub(crate) fn start_rule(self, members: &BTreeMap<&str, bool>) -> Option<StartRule> {
        if let Some((operator, spec)) = self.operator {
            return (operator.data.restart.rule)(spec);
        }
        // Nothing says what another operator does with old claims, or which Secrets it has made.
        if self.is_operated {
            return None;
        }
        if members.len() <= 1 || self.kind == "Deployment" {
            return Some(StartRule::Together);
        }
        // The records of earlier releases have no rule, and an engine without an entry is named after its profile.
        let shipped = || shipped_profiles().iter().find(|own| own.name == self.engine)?.start_rule;
        match self.profile_rule.or_else(shipped) {
            Some(ProfileStartRule::Together) => return Some(StartRule::Together),
            Some(ProfileStartRule::PrimaryFirst) => return Some(StartRule::PrimaryFirst),
            None => {}
        }
        let engine = EngineFacts(self.engine);
        // A primary with a workload of its own is the primary again, whichever member starts first.
        let has_own_workload = self.primary.and_then(split_ordinal).is_some_and(|(workload, _)| {
            let stems = members.keys().filter_map(|member| split_ordinal(member));
            stems.filter(|(stem, _)| *stem == workload).count() == 1
        });
        if engine.starts_together() || engine.has_fixed_primary() && has_own_workload {
            return Some(StartRule::Together);
        }
        None
    }
}

impl Remnants<'_> {
    pub(crate) fn plan(self) -> WayBack {
        let start = self.start();
        let has_newest_data = match &start {
            Start::All => self.has_all_volumes(),
            Start::AllAfter(member) | Start::Alone(member) => {
                self.members.len() == 1 || self.primary == LastPrimary::Certain(member)
            }
            Start::AfterComparison => true,
            Start::ByHand | Start::Undecided(_) | Start::Impossible => false,
        };
        let (new_logins, missing) =
            self.missing.into_iter().partition(|need| need.purpose == Purpose::ClientLogin);
        WayBack {
            start,
            missing,
            new_logins,
            has_newest_data: has_newest_data && self.rule.is_some(),
            may_miss_failover: matches!(self.primary, LastPrimary::Likely(_)),
            is_tested: self.is_tested,
        }
    }

    fn has_all_volumes(&self) -> bool {
        self.members.values().all(|is_whole| *is_whole)
    }

    fn is_whole(&self, member: &str) -> bool {
        self.members.get(member) == Some(&true)
    }

    fn last_primary(&self) -> Option<&str> {
        if self.members.len() == 1 {
            return self.members.keys().next().copied();
        }
        match self.primary {
            LastPrimary::Certain(member) | LastPrimary::Likely(member) => Some(member),
            LastPrimary::InVolumes | LastPrimary::Unknown => None,
        }
    }

    fn start(&self) -> Start {
        let Some(any_whole) = self.members.keys().find(|member| self.is_whole(member)) else {
            return Start::Impossible;
        };
        match self.rule {
            Some(StartRule::Together | StartRule::TogetherAfterFirst) if self.has_all_volumes() => {
                Start::All
            }
            // A member that starts empty beside the others could become the one that they copy.
            Some(StartRule::Together) => Start::ByHand,
            Some(StartRule::TogetherAfterFirst) => {
                let has_first = split_ordinal(any_whole).is_some_and(|(_, ordinal)| ordinal == 0);
                match self.chosen {
                    None if has_first => Start::All,
                    chosen => Start::Alone(chosen.unwrap_or(any_whole).to_owned()),
                }
            }
            Some(StartRule::NamedPrimary) => self.start_from_primary(Start::AllAfter),
            Some(StartRule::PrimaryAlone | StartRule::PrimaryFirst) => {
                self.start_from_primary(Start::Alone)
            }
            // One member alone can overwrite no other copy.
            None => self.chosen.map_or(Start::ByHand, |member| Start::Alone(member.to_owned())),
        }
    }

    /// Any other member would become the primary, and nothing would show the rows that it lacks.
    fn start_from_primary(&self, start: fn(String) -> Start) -> Start {
        match self.chosen.or(self.last_primary()) {
            Some(member) if self.is_whole(member) => start(member.to_owned()),
            None if self.primary == LastPrimary::InVolumes => Start::AfterComparison,
            primary => Start::Undecided(primary.map(str::to_owned)),
        }
    }
}

impl WayBack {
    /// Returns the key without which the volumes are unreadable, if that is missing.
    pub(crate) fn lost_key(&self) -> Option<&Need> {
        self.missing.iter().find(|need| need.purpose == Purpose::Key)
    }

    /// Whether the database has every write once the missing objects exist again.
    pub(crate) fn has_every_write(&self) -> bool {
        self.has_newest_data && self.is_tested
    }

    /// Whether it should have every write, but only by what firebreak has read about its system.
    pub(crate) fn is_untested(&self) -> bool {
        self.has_newest_data && !self.is_tested
    }

    /// Whether it starts from the last known primary, although another member may have taken over since.
    pub(crate) fn may_miss_failover(&self) -> bool {
        self.may_miss_failover
    }

    /// Whether firebreak may say without a condition that `undelete` brings the database back.
    pub(crate) fn is_promised(&self) -> bool {
        self.has_every_write() && self.missing.is_empty()
    }
}

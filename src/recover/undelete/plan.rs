//! Turns the way back into the claims to bind and the objects to create.

use std::time::Duration;

use serde_json::{Value, json};

use super::remains::{Remaining, Remains, as_first};
use super::successor::Successor;
use super::{Planner, Refusal, Source};
use crate::api::history::database_record::{DatabaseRecord, RemovedObject, objects};
use crate::backup::record::Record;
use crate::base::advice::{Advice, command};
use crate::base::gitops::Deployer;
use crate::base::object::{Object, short_list};
use crate::model::assessment::{Start, age_of};
use crate::model::inventory::backups::attest::LAST_BACKUP;
use crate::model::inventory::{EngineFacts, Need, Purpose, UNDELETED_FROM};
use crate::operators::{CompanionKinds, StartRule, Undelete};
use crate::recover::fields::merged;
use crate::recover::portable::{is_setting, left_out_of, remove_transient_annotations};

/// An object that went this shortly before its database is taken to have gone by the same mistake.
const SAME_DELETION: Duration = Duration::from_hours(1);

pub(super) const HELM_RELEASE: &str = "meta.helm.sh/release-name";

/// What the command does next.
pub(crate) enum Next<'p> {
    CarryOut(Box<Plan<'p>>),
    /// It compares the volumes, and plans again with the member that has the newest data.
    Compare,
}

pub(crate) struct Plan<'p> {
    pub(super) record: &'p DatabaseRecord,
    pub(super) source: Source,
    pub(super) start: Start,
    pub(super) starter: Starter,
    pub(super) bindings: Vec<Binding<'p>>,
    /// The number of volumes that are left alone.
    pub(super) spare: usize,
    /// What to create after the claims, in order.
    pub(super) objects: Vec<Object>,
    /// The fields that the record lacks of those objects.
    pub(super) left_out: Vec<String>,
    /// The objects that it needs, and that do not exist.
    pub(super) missing: Vec<Need>,
    /// The Secrets that the operator will fill with new passwords.
    pub(super) new_logins: Vec<Need>,
    pub(super) has_rule: bool,
    /// Whether an earlier run has created the database.
    pub(super) is_resumed: bool,
}

/// Who creates the resource of the database.
#[derive(Debug, PartialEq)]
pub(super) enum Starter {
    Firebreak,
    /// Helm, with this release. It would refuse objects that others have created, or conflict with their fields.
    Helm(String),
    Sync(Deployer),
    User,
    /// The user, only because the record lacks some of its settings.
    UserWithValues,
    /// It exists already, and lacks some of its claims.
    AlreadyCreated,
}

/// A volume, and the claim that gets it.
pub(super) struct Binding<'p> {
    pub(super) volume: &'p Remaining<'p>,
    pub(super) claim: String,
}

impl<'p> Binding<'p> {
    fn unchanged(volume: &'p Remaining<'p>) -> Self {
        Self { volume, claim: volume.recorded.claim.clone() }
    }
}

impl<'p> Planner<'p> {
    pub(crate) fn plan(self, remains: &'p Remains<'p>) -> Result<Next<'p>, Refusal> {
        if let Successor::Unfinished(unbound) = self.successor(remains)? {
            return Ok(Next::CarryOut(Box::new(Plan::finishing(remains, unbound)?)));
        }
        self.require_stopped_members(remains.record)?;

        match self.source(remains)? {
            Source::Volumes => self.plan_from_volumes(remains),
            Source::Backup if self.request.primary.is_some() => Err(Refusal::invalid(
                "--primary applies only to volumes, and not to a backup; leave it out",
            )),
            Source::Backup => Ok(Next::CarryOut(Box::new(self.plan_from_backup(remains)?))),
        }
    }

    fn source(self, remains: &Remains<'_>) -> Result<Source, Refusal> {
        let begun = if remains.volumes.iter().any(|volume| volume.is_rebound) {
            Some(Source::Volumes)
        } else if self.is_resumed(remains.record)
            && remains.volumes.iter().all(|volume| !volume.is_claimed)
        {
            Some(Source::Backup)
        } else {
            None
        };
        if begun.zip(self.request.source).is_some_and(|(begun, wanted)| begun != wanted) {
            return Err(Refusal::invalid(
                "an earlier run began with the other source; leave out --from, or first delete what it has created",
            ));
        }

        let best =
            if remains.whole_members().is_empty() { Source::Backup } else { Source::Volumes };
        Ok(self.request.source.or(begun).unwrap_or(best))
    }

    /// Returns the member that the user, or an earlier run, has chosen to start from.
    fn chosen_member(self, remains: &'p Remains<'p>) -> Result<Option<&'p str>, Refusal> {
        let mut rebound = remains
            .volumes
            .iter()
            .filter(|volume| volume.is_rebound && !volume.recorded.member.is_empty());
        let moved = rebound.clone().find(|volume| volume.holder() != volume.recorded.claim);
        // Under the other rules, an earlier run may only have been interrupted after its first member.
        let binds_one =
            matches!(remains.rule(), Some(StartRule::PrimaryAlone | StartRule::PrimaryFirst));
        let earlier = moved
            .or(rebound.next().filter(|_| binds_one))
            .map(|volume| volume.recorded.member.as_str());

        let Some(chosen) = self.request.primary.as_deref() else { return Ok(earlier) };
        let whole = remains.whole_members();
        if !whole.contains(&chosen) {
            return Err(Refusal::invalid(format!(
                "--primary {chosen:?} is no member whose volumes are left, expected one of {}",
                short_list(&whole)
            )));
        }
        if earlier.is_some_and(|earlier| earlier != chosen) {
            return Err(Refusal::invalid(
                "an earlier run has bound another member's claims; leave out --primary, or first delete those claims",
            ));
        }
        Ok(Some(chosen))
    }

    fn plan_from_volumes(self, remains: &'p Remains<'p>) -> Result<Next<'p>, Refusal> {
        let record = remains.record;
        let way = remains.way_back(self.chosen_member(remains)?);
        let mut bindings: Vec<Binding<'p>> =
            remains.volumes.iter().map(Binding::unchanged).collect();
        let starter = starter(record, &way.start, remains.rule());

        match &way.start {
            Start::Impossible => {
                return Err(Refusal::Blocked("No member has all of its volumes left.".into()));
            }
            Start::Undecided(primary) => {
                return Err(self.how_to_find_the_primary(
                    remains,
                    primary.as_deref(),
                    &way.missing,
                ));
            }
            Start::AfterComparison => return Ok(Next::Compare),
            Start::Alone(member) => {
                bindings.retain(|binding| {
                    ["", member].contains(&binding.volume.recorded.member.as_str())
                });
                // A StatefulSet that firebreak does not create starts with its first member.
                if starter != Starter::Firebreak && remains.rule() != Some(StartRule::PrimaryAlone)
                {
                    for binding in bindings
                        .iter_mut()
                        .filter(|binding| !binding.volume.recorded.member.is_empty())
                    {
                        binding.claim = as_first(&binding.claim, record);
                    }
                }
            }
            Start::All | Start::AllAfter(_) | Start::ByHand => {}
        }

        let mut created = Vec::new();
        if starter == Starter::Firebreak {
            created.extend(objects(&record.manifests).filter(|object| !object.is("", "Namespace")));
            created.extend(removed_with_it(record));
        }
        Ok(Next::CarryOut(Box::new(Plan {
            record,
            source: Source::Volumes,
            starter,
            spare: remains.volumes.len() - bindings.len(),
            bindings,
            objects: prepared(created.into_iter(), record, Source::Volumes)?,
            left_out: record.left_out.clone(),
            has_rule: remains.rule().is_some(),
            is_resumed: self.is_resumed(record),
            start: way.start,
            missing: way.missing,
            new_logins: way.new_logins,
        })))
    }

    fn how_to_find_the_primary(
        self,
        remains: &Remains<'_>,
        gone: Option<&str>,
        missing: &[Need],
    ) -> Refusal {
        let record = remains.record;
        let cause = match gone {
            Some(primary) => format!("The volumes of its primary, {primary}, are gone."),
            None => "firebreak did not see which member was the primary at the end.".to_owned(),
        };
        let risk = format!(
            "{cause} Starting from a member that is behind would lose rows without a sign."
        );

        let remedy = if super::compare::can_compare(record) {
            Advice::run(
                "To find out which has the newest data, run this, which mounts the volumes read-only:",
                self.request.command(&record.uid, command!("--inspect")),
            )
        } else {
            let start_from =
                |member| self.request.command(&record.uid, command!("--primary {}", member));
            Advice::from("Find the member with the newest data, as by the last position in the log on each volume, and run its command:")
                .with_commands(remains.whole_members().into_iter().map(start_from))
        };

        let mut advice = Advice::from(risk).next(remedy);
        if !missing.is_empty() {
            let names = short_list(missing.iter().map(Need::to_string));
            advice = advice.next(format!("It will also need {names}."));
        }
        Refusal::Blocked(advice)
    }

    fn plan_from_backup(self, remains: &'p Remains<'p>) -> Result<Plan<'p>, Refusal> {
        let record = remains.record;
        let Some(backup) = &record.backup else {
            return Err(Refusal::Blocked(
                "No backup of it is on record, so firebreak cannot restore it.".into(),
            ));
        };
        if backup.manifests.is_empty() {
            return Err(Refusal::Blocked(Advice::run(
                "firebreak cannot restore this kind of backup by itself. This prints its place and its settings:",
                command!("firebreak backups --deleted {}/{}", record.namespace, record.database),
            )));
        }

        let created = prepared(objects_of_backup(record), record, Source::Backup)?;
        let missing = self.found.missing(record, created.iter().flat_map(Need::all_of).collect());
        let (new_logins, missing) =
            missing.into_iter().partition(|need| need.purpose == Purpose::ClientLogin);
        let of_companions = left_out_of(companions(record), &record.left_out);
        Ok(Plan {
            record,
            source: Source::Backup,
            start: Start::All,
            starter: Starter::Firebreak,
            bindings: Vec::new(),
            spare: remains.volumes.len(),
            objects: created,
            left_out: [backup.left_out.clone(), of_companions].concat(),
            missing,
            new_logins,
            has_rule: true,
            is_resumed: self.is_resumed(record),
        })
    }
}

/// Returns the objects that restore its backup, and their companions.
pub(super) fn objects_of_backup(record: &DatabaseRecord) -> impl Iterator<Item = Object> {
    record.backup.iter().flat_map(|backup| objects(&backup.manifests).chain(companions(record)))
}

fn starter(record: &DatabaseRecord, start: &Start, rule: Option<StartRule>) -> Starter {
    let resource = record.resource();
    // firebreak creates the resources of operators by itself, because their first member needs more than its claim.
    if let Some(workload) = resource
        .filter(|resource| resource.reference().group == "apps" && record.operated_by.is_none())
    {
        if let Some(deployer) = Deployer::of(&workload) {
            return Starter::Sync(deployer);
        }
        if let Some(release) = workload.annotation(HELM_RELEASE) {
            return Starter::Helm(release.to_owned());
        }
    }
    let needs_a_person = *start == Start::ByHand
        || rule.is_none() && EngineFacts(&record.engine).start_step().is_some();
    let lacks_settings = record.left_out.iter().any(|field| is_setting(field));
    if record.operated_by.is_some() || needs_a_person {
        return Starter::User;
    }
    if lacks_settings {
        return Starter::UserWithValues;
    }
    Starter::Firebreak
}

pub(super) fn went_with_it(removed: &RemovedObject, record: &DatabaseRecord) -> bool {
    record.gone_at.is_none_or(|deleted| age_of(removed.time.0, deleted.0) < Some(SAME_DELETION))
}

fn removed_with_it(record: &DatabaseRecord) -> impl Iterator<Item = Object> {
    record
        .removed
        .iter()
        .filter(|removed| went_with_it(removed, record))
        .filter_map(RemovedObject::object)
}

/// Returns its poolers, schedules and the like.
fn companions(record: &DatabaseRecord) -> impl Iterator<Item = Object> {
    let all = objects(&record.manifests).chain(removed_with_it(record));
    all.filter(|object| CompanionKinds::of(object).is_some())
}

/// Marks the objects, and removes what must not apply a second time.
fn prepared(
    objects: impl Iterator<Item = Object>,
    record: &DatabaseRecord,
    source: Source,
) -> Result<Vec<Object>, Refusal> {
    let prepare = |object: Object| {
        // The record of an earlier release may have more of them.
        let mut manifest = object.value().clone();
        remove_transient_annotations(&mut manifest["metadata"]);
        let object = object.with_value(manifest);

        let spec = match object.reference().kind.as_str() {
            "Service" if object.value()["spec"]["clusterIP"] != "None" => {
                json!({"clusterIP": null, "clusterIPs": null})
            }
            "Deployment" | "Service" | "StatefulSet" => json!({}),
            kind => {
                if let Some(spec) = Undelete::all()
                    .find_map(|undelete| (undelete.prepare)(kind, source == Source::Volumes))
                {
                    spec
                } else {
                    let cause =
                        format!("the record has a {kind}, which firebreak does not write there");
                    return Err(Refusal::invalid(cause));
                }
            }
        };
        let mut patch: Value = json!({"metadata": {"namespace": record.namespace, "annotations": {UNDELETED_FROM: record.uid}}, "spec": spec});
        if source == Source::Volumes
            && *object.reference() == record.reference()
            && !gets_new_archive(&object)
            && let Some(backup) = record
                .backup
                .as_ref()
                .filter(|backup| backup.threat.is_none() && !backup.manifests.is_empty())
        {
            // The objects that recorded its backups may have gone with its namespace.
            patch["metadata"]["annotations"][LAST_BACKUP] = json!(backup.time);
        }
        Object::new(merged(object.into_value(), &patch))
            .map_err(|error| Refusal::invalid(error.to_string()))
    };
    objects.map(prepare).collect()
}

/// Whether the mutating webhook gives a resource another backup path, as it does whenever one with its defaults is created
/// again. No earlier backup is in that path.
pub(super) fn gets_new_archive(resource: &Object) -> bool {
    Record::of(resource).is_some_and(|record| record.stamp().is_some())
}

impl<'p> Plan<'p> {
    /// Whether to offer a start from one member. A member of a sharded database has only a part of the data.
    pub(super) fn may_start_from_one_member(&self) -> bool {
        self.start == Start::ByHand
            && !self.has_rule
            && !EngineFacts(&self.record.engine).is_sharded()
    }

    /// Returns the plan for a database that exists again, and lacks the claims of these volumes.
    fn finishing(
        remains: &'p Remains<'p>,
        unbound: Vec<&'p Remaining<'p>>,
    ) -> Result<Self, Refusal> {
        let record = remains.record;

        // Nothing is created without a setting that it had.
        let complete = companions(record).filter(|companion| {
            !left_out_of([companion.clone()], &record.left_out)
                .iter()
                .any(|field| is_setting(field))
        });
        Ok(Self {
            record,
            source: Source::Volumes,
            start: Start::All,
            starter: Starter::AlreadyCreated,
            spare: remains.volumes.iter().filter(|volume| !volume.is_claimed).count()
                - unbound.len(),
            bindings: unbound.into_iter().map(Binding::unchanged).collect(),
            objects: prepared(complete, record, Source::Volumes)?,
            left_out: left_out_of(companions(record), &record.left_out),
            missing: remains.way_back(None).missing,
            new_logins: Vec::new(),
            has_rule: true,
            is_resumed: false,
        })
    }

    pub(super) fn resource(&self) -> Option<&Object> {
        self.objects.iter().find(|object| *object.reference() == self.record.reference())
    }
}

//! Turns the way back into the claims to bind and the objects to create.

use std::time::Duration;

use anyhow::{bail, ensure};
use serde_json::{Value, json};

use super::remains::{Remaining, Remains, as_first};
use super::{Source, Stop, Undeleter};
use crate::api::history::database_record::{DatabaseRecord, RemovedObject, objects};
use crate::backup::record::Record;
use crate::base::advice::command;
use crate::base::gitops::Deployer;
use crate::base::object::Object;
use crate::cli::terminal::columns::short_list;
use crate::model::assessment::{Start, age_of};
use crate::model::inventory::backups::attest::LAST_BACKUP;
use crate::model::inventory::{EngineFacts, Need, Purpose, UNDELETED_FROM};
use crate::operators::{CompanionKinds, StartRule, Undelete};
use crate::run::restore::fields::merged;
use crate::run::restore::portable::{is_setting, left_out_of};

/// An object that went this shortly before its database is taken to have gone by the same mistake.
const SAME_DELETION: Duration = Duration::from_hours(1);

pub(super) const HELM_RELEASE: &str = "meta.helm.sh/release-name";

pub(super) struct Plan<'p> {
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
    pub(super) own: &'p Remaining<'p>,
    pub(super) claim: String,
}

impl<'p> Binding<'p> {
    fn unchanged(own: &'p Remaining<'p>) -> Self {
        Self { own, claim: own.recorded.claim.clone() }
    }
}

impl Undeleter<'_, '_> {
    pub(super) async fn plan<'p>(&self, remains: &'p Remains<'p>) -> anyhow::Result<Plan<'p>> {
        match self.source(remains).await? {
            Source::Volumes => self.plan_from_volumes(remains),
            Source::Backup => {
                ensure!(
                    self.args.primary.is_none(),
                    "--primary applies only to volumes, and not to a backup; leave it out"
                );
                self.plan_from_backup(remains).await
            }
        }
    }

    async fn source(&self, remains: &Remains<'_>) -> anyhow::Result<Source> {
        // `successor` has made sure that a resource which exists is that of an earlier run.
        let exists = self.get(&remains.record.reference()).await?.is_some();
        let begun = if remains.volumes.iter().any(|own| own.is_rebound) {
            Some(Source::Volumes)
        } else if exists && remains.volumes.iter().all(|own| !own.is_claimed) {
            Some(Source::Backup)
        } else {
            None
        };
        if let (Some(begun), Some(wanted)) = (begun, self.args.from) {
            ensure!(
                begun == wanted,
                "an earlier run began with the other source; leave out --from, or first delete what it has created"
            );
        }
        let best =
            if remains.whole_members().is_empty() { Source::Backup } else { Source::Volumes };
        Ok(self.args.from.or(begun).unwrap_or(best))
    }

    /// Returns the member that the user, or an earlier run, has chosen to start from.
    fn chosen_member<'p>(&'p self, remains: &'p Remains<'p>) -> anyhow::Result<Option<&'p str>> {
        let mut rebound =
            remains.volumes.iter().filter(|own| own.is_rebound && !own.recorded.member.is_empty());
        let moved = rebound.clone().find(|own| own.holder() != own.recorded.claim);
        // Under the other rules, an earlier run may only have been interrupted after its first member.
        let binds_one =
            matches!(remains.rule(), Some(StartRule::PrimaryAlone | StartRule::PrimaryFirst));
        let earlier =
            moved.or(rebound.next().filter(|_| binds_one)).map(|own| own.recorded.member.as_str());
        let Some(chosen) = self.args.primary.as_deref() else { return Ok(earlier) };
        let whole = remains.whole_members();
        ensure!(
            whole.contains(&chosen),
            "--primary {chosen:?} is no member whose volumes are left, expected one of {}",
            short_list(&whole)
        );
        ensure!(
            earlier.is_none_or(|earlier| earlier == chosen),
            "an earlier run has bound another member's claims; leave out --primary, or first delete those claims"
        );
        Ok(Some(chosen))
    }

    fn plan_from_volumes<'p>(&self, remains: &'p Remains<'p>) -> anyhow::Result<Plan<'p>> {
        let record = remains.record;
        let way = remains.way_back(self.chosen_member(remains)?);
        let mut bindings: Vec<Binding<'p>> =
            remains.volumes.iter().map(Binding::unchanged).collect();
        let starter = starter(record, &way.start, remains.rule());
        match &way.start {
            Start::Impossible => {
                bail!(Stop(vec!["No member has all of its volumes left.".to_owned()]))
            }
            Start::Undecided(primary) => {
                bail!(self.how_to_find_the_primary(remains, primary.as_deref(), &way.missing))
            }
            Start::Alone(member) => {
                bindings
                    .retain(|binding| ["", member].contains(&binding.own.recorded.member.as_str()));
                // A StatefulSet that firebreak does not create starts with its first member.
                if starter != Starter::Firebreak && remains.rule() != Some(StartRule::PrimaryAlone)
                {
                    for binding in
                        bindings.iter_mut().filter(|own| !own.own.recorded.member.is_empty())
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
        Ok(Plan {
            record,
            source: Source::Volumes,
            starter,
            spare: remains.volumes.len() - bindings.len(),
            bindings,
            objects: prepared(created.into_iter(), record, Source::Volumes)?,
            left_out: record.left_out.clone(),
            has_rule: remains.rule().is_some(),
            start: way.start,
            missing: way.missing,
            new_logins: way.new_logins,
        })
    }

    fn how_to_find_the_primary(
        &self,
        remains: &Remains<'_>,
        gone: Option<&str>,
        missing: &[Need],
    ) -> Stop {
        let record = remains.record;
        let cause = match gone {
            Some(primary) => format!("The volumes of its primary, {primary}, are gone."),
            None => "firebreak did not see which member was the primary at the end.".to_owned(),
        };
        let mut lines = vec![format!(
            "{cause} Starting from a member that is behind would lose rows without a sign."
        )];
        if super::inspect::can_inspect(record) {
            lines.push("To find out which has the newest data, run this, which mounts the volumes read-only:".to_owned());
            lines.push(self.command(&record.uid, command!("--inspect")));
        } else {
            lines.push("Find the member with the newest data, as by the last position in the log on each volume, and run its command:".to_owned());
            for member in remains.whole_members() {
                lines.push(self.command(&record.uid, command!("--primary {}", member)));
            }
        }
        if !missing.is_empty() {
            lines.push(format!(
                "It will also need {}.",
                short_list(missing.iter().map(Need::to_string))
            ));
        }
        Stop(lines)
    }

    async fn plan_from_backup<'p>(&self, remains: &'p Remains<'p>) -> anyhow::Result<Plan<'p>> {
        let record = remains.record;
        let Some(backup) = &record.backup else {
            bail!(Stop(vec![
                "No backup of it is on record, so firebreak cannot restore it.".to_owned()
            ]));
        };
        if backup.manifests.is_empty() {
            bail!(Stop(vec![
                "firebreak cannot restore this kind of backup by itself. This prints its place and its settings:".to_owned(),
                self.session.line(&command!("firebreak backups --deleted {}/{}", record.namespace, record.database)),
            ]));
        }
        let created =
            prepared(objects(&backup.manifests).chain(companions(record)), record, Source::Backup)?;
        let missing = self.missing(record, created.iter().flat_map(Need::all_of).collect()).await?;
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
        })
    }
}

fn starter(record: &DatabaseRecord, start: &Start, rule: Option<StartRule>) -> Starter {
    let resource = record.resource();
    // firebreak creates the resources of operators by itself, because their first member needs more than its claim.
    if let Some(workload) =
        resource.filter(|own| own.reference().group == "apps" && record.operated_by.is_none())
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
    record.removed.iter().filter(|own| went_with_it(own, record)).filter_map(RemovedObject::object)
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
) -> anyhow::Result<Vec<Object>> {
    let prepare = |object: Object| {
        let spec = match object.reference().kind.as_str() {
            "Service" if object.value()["spec"]["clusterIP"] != "None" => {
                json!({"clusterIP": null, "clusterIPs": null})
            }
            "Deployment" | "Service" | "StatefulSet" => json!({}),
            kind => match Undelete::all()
                .find_map(|own| (own.prepare)(kind, source == Source::Volumes))
            {
                Some(spec) => spec,
                None => bail!("the record has a {kind}, which firebreak does not write there"),
            },
        };
        let mut patch: Value = json!({"metadata": {"namespace": record.namespace, "annotations": {UNDELETED_FROM: record.uid}}, "spec": spec});
        if source == Source::Volumes
            && *object.reference() == record.reference()
            && !gets_new_archive(&object)
            && let Some(backup) = record
                .backup
                .as_ref()
                .filter(|own| own.threat.is_none() && !own.manifests.is_empty())
        {
            // The objects that recorded its backups may have gone with its namespace.
            patch["metadata"]["annotations"][LAST_BACKUP] = json!(backup.time);
        }
        Ok(Object::new(merged(object.into_value(), &patch))?)
    };
    objects.map(prepare).collect()
}

/// Whether the mutating webhook gives a resource another backup path, as it does whenever one with its defaults is created
/// again. No earlier backup is in that path.
pub(super) fn gets_new_archive(resource: &Object) -> bool {
    Record::of(resource).is_some_and(|record| record.stamp().is_some())
}

impl<'p> Plan<'p> {
    /// Returns the plan for a database that exists again, and lacks the claims of these volumes.
    pub(super) fn finishing(
        remains: &'p Remains<'p>,
        unbound: Vec<&'p Remaining<'p>>,
    ) -> anyhow::Result<Self> {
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
            spare: remains.volumes.iter().filter(|own| !own.is_claimed).count() - unbound.len(),
            bindings: unbound.into_iter().map(Binding::unchanged).collect(),
            objects: prepared(complete, record, Source::Volumes)?,
            left_out: left_out_of(companions(record), &record.left_out),
            missing: remains.way_back(None).missing,
            new_logins: Vec::new(),
            has_rule: true,
        })
    }

    pub(super) fn resource(&self) -> Option<&Object> {
        self.objects.iter().find(|object| *object.reference() == self.record.reference())
    }
}

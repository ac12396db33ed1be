//! Finds what the change of a StatefulSet or a Deployment does to databases.

use super::change::{Affected, Change};
use super::fields::{Fields, meets_operation};
use super::harm::Harm;
use super::restart::Restart;
use super::rollout::{rolled_ordinals, rolls_by_itself};
use super::version::Upgrade;
use super::{clients, image, scale, support};
use crate::base::advice::{Advice, advice, command};
use crate::base::object::Object;
use crate::guard::deletion;
use crate::guard::policy::Reason;
use crate::model::assessment::{ephemeral_engine, is_cache};
use crate::model::inventory::{
    ClaimState, DataLayout, EngineFacts, Group, GroupId, Image, Meaning, PodId, UpdateTable,
    by_image,
};

pub(super) fn harms(change: &Change<'_>) -> Vec<Harm> {
    let mut harms = Vec::new();
    let databases = change.databases();
    for affected in &databases {
        harms.extend(second_replica(change, *affected));
        harms.extend(of_update(change, *affected).into_iter().map(|harm| harm.to(affected.id)));
        harms.extend(orphaned_pods(change, *affected));
    }
    if databases.is_empty() {
        harms.extend(of_ephemeral(change));
        harms.extend(support::of_operator(change));
    }
    harms.extend(second_workload(change, &databases));
    harms
}

fn of_update<'c>(change: &Change<'c>, affected: Affected<'c>) -> Vec<Harm> {
    let Some((old, new)) = change.versions() else {
        // A Scale and a deletion have no fields, and take members all the same.
        return Vec::from_iter(change.old.and_then(|_| meets_operation(affected)));
    };
    let mut fields = Fields::compare(old, new, UpdateTable::of_workloads());

    let mut harms =
        Rollout::of(change, affected).map(|rollout| rollout.harms(&mut fields)).unwrap_or_default();
    harms.extend(fields.finish(Some(affected)));
    harms
}

fn orphaned_pods(change: &Change<'_>, affected: Affected<'_>) -> Option<Harm> {
    let is_orphaning = change.new.is_none() && deletion::orphans(change.request, change.old?);
    let effect = format!(
        "leaves the pods of {} running, and nothing replaces one until that is created again",
        affected.database.group
    );
    is_orphaning.then(|| Harm::intent(effect).to(affected.id))
}

fn changes_template(old: &Object, new: &Object) -> bool {
    ["template", "volumeClaimTemplates"]
        .iter()
        .any(|field| old.at(&["spec", field]) != new.at(&["spec", field]))
}

/// A new pod template for the members of a database.
struct Rollout<'r, 'c> {
    change: &'r Change<'c>,
    affected: Affected<'c>,
    members: Vec<PodId>,
    old: &'c Object,
    new: &'c Object,
    before: DataLayout<'c>,
    after: DataLayout<'c>,
}

impl<'r, 'c> Rollout<'r, 'c> {
    fn of(change: &'r Change<'c>, affected: Affected<'c>) -> Option<Self> {
        let (old, new) = change.versions().filter(|(old, new)| changes_template(old, new))?;
        let (before, after) = DataLayout::of(old).zip(DataLayout::of(new))?;
        let members = change.members_of(affected.database.group);
        Some(Self { change, affected, members, old, new, before, after })
    }

    fn harms(&self, fields: &mut Fields<'_>) -> Vec<Harm> {
        let has_data = !is_cache(self.affected.database.engine());
        let mut harms = Vec::new();

        // A cache that has been given a claim may hold queues or streams, so it must keep that too.
        if let Some(harm) = self.of_volume() {
            harms.push(harm);
            fields.replace(Meaning::Mount, Meaning::Judged);
        } else if !has_data {
            fields.replace(Meaning::Mount, Meaning::Judged);
        } else {
            harms.extend(self.of_image());
            if self.before.is_kept_in(self.after) || self.is_way_back() {
                fields.replace(Meaning::Mount, Meaning::Setting);
            } else if self.affected.is_down() {
                fields.replace(Meaning::Mount, Meaning::Unchecked);
            }
        }
        if self.affected.is_down() {
            fields.sort_versions_of_a_repair();
        } else {
            fields.replace(Meaning::Version, Meaning::Judged);
        }

        if rolls_by_itself(self.new) && scale::replicas(self.change).1 > 0 {
            if has_data {
                harms.extend(self.of_overlap());
            }
            harms.extend(self.of_restart());

            for field in fields
                .with(Meaning::Placement)
                .filter(|field| Restart::is_predicted(field, self.change.inventory))
            {
                field.meaning = Meaning::Judged;
            }
        }

        harms.extend(clients::of_labels(self.change, self.affected));
        harms
    }

    fn is_way_back(&self) -> bool {
        self.before.claims().is_disjoint(&self.after.claims()) && self.returns_to_earlier_claim()
    }

    fn of_volume(&self) -> Option<Harm> {
        let engine = self.affected.database.engine();
        let (before, after) = (self.before.claims(), self.after.claims());
        let data = self.change.inventory.data(self.affected.id)?;
        // A claim that has never had a volume holds nothing, as after an update that is being rolled back.
        let is_empty = !data.volumes.is_empty()
            && data.volumes.iter().all(|own| own.state == ClaimState::Empty);
        if before.is_empty() || is_empty {
            return None;
        }
        if after.is_empty() {
            return Some(Harm::lost_volume("takes the volume from", engine));
        }
        if self.affected.is_down() {
            return None;
        }
        if before.is_disjoint(&after) {
            return (!self.returns_to_earlier_claim())
                .then(|| Harm::lost_volume("gives other claims to", engine));
        }
        // Another major version has its own directory, and is reported as what it is.
        let major =
            |layout: DataLayout<'_>| Image(layout.image()).version().map(|version| version.major);
        let is_upgrade =
            by_image(self.before.image()).is_some() && major(self.before) != major(self.after);
        if is_upgrade || !self.before.is_moved_in(self.after) {
            return None;
        }
        let mut harm = Harm::lost_volume("moves the data directory of", engine);
        if let Some((from, to)) = self.before.describe_place().zip(self.after.describe_place()) {
            harm.effect = format!("{} from {from} to {to}", harm.effect);
        }
        Some(harm.doubtful_if(self.before.may_hide_directory_in(self.after)))
    }

    /// Whether the new claims are those that a healthy member still runs on, or have older volumes than the present ones.
    fn returns_to_earlier_claim(&self) -> bool {
        let inventory = self.change.inventory;
        let namespace = &self.change.subject.namespace;
        let oldest = |layout: DataLayout<'_>| {
            let claims = layout.claims().into_iter();
            claims.filter_map(|claim| inventory.bound_volume(namespace, claim)?.created).min()
        };
        let claims = self.after.claims();
        let mut healthy =
            self.affected.database.health().members_up().map(|member| inventory.pod(member));
        healthy.any(|pod| pod.claims.iter().any(|claim| claims.contains(claim.as_str())))
            || oldest(self.after)
                .zip(oldest(self.before))
                .is_some_and(|(new, present)| new < present)
    }

    fn of_image(&self) -> Vec<Harm> {
        let (from, to) = (self.before.image(), self.after.image());
        let inventory = self.change.inventory;
        let mut healthy =
            self.affected.database.health().members_up().map(|member| inventory.pod(member));
        // A member that runs the image shows that it reads the data, as when a rollout that got stuck is undone.
        let is_proven = healthy.any(|pod| pod.server().is_some_and(|(_, image)| image == to));
        if from == to || is_proven || self.affected.is_down() || self.before.claims().is_empty() {
            return Vec::new();
        }

        let upgrade = Upgrade {
            charts: [None, None],
            engine: self.affected.database.engine(),
            from: None,
            to: None,
            old: self.old,
            new: self.new,
        };
        image::of_workload(upgrade, Image(from), Image(to))
    }

    /// A Deployment starts the new pod before it stops the old one, unless its strategy says otherwise.
    fn of_overlap(&self) -> Option<Harm> {
        let strategy = &self.new.value()["spec"]["strategy"];
        let surge = &strategy["rollingUpdate"]["maxSurge"];
        let overlaps = self.new.is("apps", "Deployment")
            && strategy["type"] != "Recreate"
            && surge != 0
            && surge != "0%";
        // With no member up there is no first server.
        if !overlaps
            || self.after.has_own_directory()
            || self.affected.database.health().count_up() == 0
        {
            return None;
        }
        // A rollout that is stuck on the lock has two pods, and going back to the template of the healthy one ends it.
        if self.members.iter().any(|member| !self.affected.database.health().is_up(*member)) {
            return None;
        }
        let claim =
            *self.before.shared_claims().intersection(&self.after.shared_claims()).next()?;
        Some(Harm::surprise(
            Reason::VolumeShared,
            format!(
                "starts a second server on the claim {claim} while the first one runs, which can corrupt the data"
            ),
            Advice::run(
                advice![
                    "have it stop the old pod first, with ",
                    Advice::edit("strategy", "{type: Recreate}"),
                    " in its manifest, or with this, which restarts nothing"
                ],
                command!(
                    "kubectl patch --namespace {} deployment/{} --patch {}",
                    self.change.subject.namespace,
                    self.change.subject.name,
                    r#"{"spec":{"strategy":{"type":"Recreate","rollingUpdate":null}}}"#
                ),
            ),
        ))
    }

    fn of_restart(&self) -> Option<Harm> {
        let [old, new] = [self.old, self.new].map(|workload| &workload.value()["spec"]["template"]);
        let rolled = rolled_ordinals(self.new);
        let is_replaced = |member: &PodId| {
            let ordinal = self.change.inventory.pod(*member).ordinal();
            !self.new.is("apps", "StatefulSet")
                || ordinal.is_none_or(|ordinal| ordinal >= rolled.start)
        };
        let replaced: Vec<PodId> = self.members.iter().copied().filter(is_replaced).collect();
        Restart::of_workload(old, new).harm(self.affected, &replaced, self.change.inventory)
    }
}

/// Returns the harm of a second pod for a database whose pods all get the same claim.
fn second_replica(change: &Change<'_>, affected: Affected<'_>) -> Option<Harm> {
    let (before, after) = scale::replicas(change);
    if before > 1 || after < 2 || change.old.is_none() || is_cache(affected.database.engine()) {
        return None;
    }
    let data = change
        .inventory
        .data(affected.id)
        .filter(|data| data.has_resource && data.resource == change.owner())?;
    // A Scale has no template, so the claims of the running database decide for both.
    let claim = &data
        .volumes
        .first()
        .filter(|_| data.volumes.iter().all(|volume| volume.template.is_none()))?
        .claim;
    let layout = change.versions().and_then(|(_, new)| DataLayout::of(new));
    let drops_claim = |(old, new): (&Object, &Object)| {
        changes_template(old, new) && layout.is_some_and(|own| own.shared_claims().is_empty())
    };
    if layout.is_some_and(DataLayout::has_own_directory)
        || change.versions().is_some_and(drops_claim)
    {
        return None;
    }
    let harm = Harm::surprise(
        Reason::VolumeShared,
        format!("runs {after} servers on the one claim {claim}, which can corrupt the data"),
        "more pods do not replicate by themselves; give each its own claim, with a StatefulSet or an operator",
    );
    Some(harm.to(affected.id))
}

/// Returns the harm of a workload that starts a server on the claim of another database.
fn second_workload(change: &Change<'_>, own: &[Affected<'_>]) -> Option<Harm> {
    let inventory = change.inventory;
    // Most workloads have no claim, and finding their server is what costs.
    let volumes = change.new?.at(&["spec", "template", "spec", "volumes"])?.as_array()?;
    volumes.iter().find(|volume| volume.get("persistentVolumeClaim").is_some())?;
    let layout = DataLayout::of(change.new?)?;
    let engine = EngineFacts(by_image(layout.image())?).base_name();
    let earlier = change.old.and_then(DataLayout::of).filter(|_| scale::replicas(change).0 > 0);
    if scale::replicas(change).1 == 0 || layout.has_sub_path() || is_cache(engine) {
        return None;
    }
    let is_new = |claim: &&str| earlier.is_none_or(|earlier| !earlier.claims().contains(claim));
    layout.shared_claims().into_iter().filter(is_new).find_map(|claim| {
        let id = inventory.database_with_claim(&change.subject.namespace, claim)?;
        let database =
            Affected::of(id, inventory).filter(|_| own.iter().all(|own| own.id != id))?.database;
        let volume = inventory.data(id)?.volumes.iter().find(|volume| volume.claim == claim)?;
        let server = volume.member.filter(|member| database.health().is_up(*member))?;
        if EngineFacts(database.engine()).base_name() != engine {
            return None;
        }
        let harm = Harm::surprise(
            Reason::VolumeShared,
            format!(
                "starts a second server on the claim {claim}, which can corrupt the data of {}",
                database.group
            ),
            format!(
                "first stop {}, or give this workload a claim of its own",
                inventory.pod(server).name
            ),
        );
        // A commit may also remove the first one, and its sync then stops that a moment later.
        Some(harm.doubtful_if(inventory.is_from_manifests()).to(id))
    })
}

/// Returns the warning for a restart or a stop of a database that has no claim.
fn of_ephemeral(change: &Change<'_>) -> Option<Harm> {
    let inventory = change.inventory;
    let is_subject =
        |(_, group): &(GroupId, &Group)| group.size == 1 && group.is_resource(&change.subject);
    let (id, group) = inventory.groups_in(&change.subject.namespace).find(is_subject)?;
    let engine = ephemeral_engine(inventory, group)?;
    let replaces_pods = change
        .versions()
        .is_some_and(|(old, new)| changes_template(old, new) && rolls_by_itself(new));
    if change.old.is_none()
        || change.new.is_none()
        || !replaces_pods && scale::replicas(change).1 > 0
    {
        return None;
    }
    let is_accepted = inventory
        .definition(id)
        .is_some_and(|own| own.accepted_risks.contains_key("DataNotPersistent"));
    let layout = change.new.and_then(DataLayout::of);
    let mut claims = layout.into_iter().flat_map(DataLayout::claims);
    let returns_to_claim =
        claims.any(|claim| inventory.volume_of(&group.namespace, claim).is_some());
    let is_running = group.members.iter().any(|member| inventory.pod(*member).healthy);
    (is_running && !is_accepted && !returns_to_claim).then(|| {
        Harm::intent(format!("erases its {engine} database, whose data goes with its pod")).to(id)
    })
}

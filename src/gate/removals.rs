//! Judges the requests with which a sync would destroy data, or take from a backup what it needs.

use std::collections::BTreeSet;

use super::causes::with_cause;
use super::changes::{Change, Removal, is_same_file};
use super::comparison::{Comparison, Declared, sync_request};
use super::fallback::judge_with_fallback;
use super::live_objects::{advise_sync, claims_of_chart, resource_of, with_live_annotations};
use super::placed::{Deployer, Placed, Pruning};
use super::updates::weigh_in;
use super::world::verdict_with;
use super::{Commit, Finding, Judgement};
use crate::base::object::Object;
use crate::base::request::Request;
use crate::guard::deletion;
use crate::guard::deletion::confirmation::{CONFIRM, names};
use crate::guard::judge::{Decision, Guard, Verdict};
use crate::guard::policy::{Enforcement, Reason, Violation};
use crate::guard::update::{self, declared_engine, is_release};
use crate::model::inventory::{Inventory, chart_engine, declared_secret_name, is_rendered};

fn is_confirmed_for(object: &Object, database: &str) -> bool {
    names(object.annotation(CONFIRM)).any(|listed| listed.rsplit('/').next() == Some(database))
}

impl Comparison<'_> {
    pub(super) fn of_removal(&self, old: &Placed, removal: &Removal) -> Vec<Verdict> {
        // The objects of its chart are judged themselves.
        if is_rendered(&old.object) {
            return Vec::new();
        }

        // No single request shows what the values of a chart declare, so that is judged too, and the stricter counts.
        let mut verdicts = self.of_deletion(old, removal);
        let is_denied = verdicts.iter().any(|verdict| verdict.decision == Decision::Deny);
        if let Some(of_declared) = self.of_declared_database(&old.object, removal)
            && (verdicts.is_empty() || !is_denied && of_declared.decision == Decision::Deny)
        {
            return vec![of_declared];
        }

        if verdicts.is_empty() {
            verdicts.extend(self.of_claim_with_dumps(&old.object, removal));
        }
        if verdicts.is_empty() && removal.pruning != Pruning::Never && update::may_harm(&old.object)
        {
            verdicts.extend(self.judge_harms(&sync_request(
                &old.object,
                None,
                old.deployer.as_ref(),
            )));
        }
        verdicts
    }

    /// Judges a request, unless it concerns no data.
    pub(super) fn judge_data(&self, request: &Request, inventory: &Inventory) -> Option<Verdict> {
        let now = self.after.now;
        let verdict = self.by_both_policies(|policies| {
            Some(judge_with_fallback(request, inventory, policies, now))
        })?;
        verdict.is_by(Guard::Data).then_some(verdict)
    }

    /// Reports the removal of an object that declares a database. A cluster shows what that does, and so decides instead.
    fn of_declared_database(&self, old: &Object, removal: &Removal) -> Option<Verdict> {
        let name = &old.reference().name;
        let is_confirmed = is_confirmed_for(old, name);
        if self.commit.has_cluster || removal.pruning == Pruning::Never || is_confirmed {
            return None;
        }

        // The values of a release can be in other objects of its cluster.
        let in_cluster = match self.before {
            Some(before) if is_release(old) => declared_engine(old, Some(before.inventory)),
            Some(_) | None => None,
        };
        let engine = in_cluster.or_else(|| declared_engine(old, None))?;

        let waits_for_prune = removal.pruning == Pruning::Manual && !is_release(old);
        let violation = Violation {
            message: format!("{}; it holds a {engine} database", removal.cause()),
            remedy: format!(
                "if its data may be lost or has been moved, first merge a commit that gives it the annotation `{CONFIRM}: {name}`"
            ).into(),
            enforcement: if waits_for_prune { Enforcement::Warn } else { Enforcement::Deny },
            ..Violation::new(Reason::DatabaseRemoved)
        };
        Some(verdict_with(old, violation))
    }

    /// Reports the removal of the claim that a database's dumps go to. Manifests do not show whether a dump has been taken,
    /// so without a cluster the claim must be taken to hold some.
    fn of_claim_with_dumps(&self, claim: &Object, removal: &Removal) -> Option<Verdict> {
        if self.commit.has_cluster || removal.pruning == Pruning::Never {
            return None;
        }

        let group = self.declared.dumped_to(claim)?;
        if is_confirmed_for(claim, &group.name) {
            return None;
        }

        let violation = Violation {
            message: format!("{}; it holds the dumps of {group}", removal.cause()),
            remedy: format!(
                "if they may be lost or have been copied, first merge a commit that gives it the annotation `{CONFIRM}: {}`",
                group.name
            ).into(),
            enforcement: Enforcement::Deny,
            ..Violation::new(Reason::DeletionUnconfirmed)
        };
        Some(verdict_with(claim, violation))
    }

    /// A confirmation in a file that overlays share would also admit the removal from those that keep the object.
    fn warn_of_shared_file(&self, verdict: &mut Verdict, old: &Placed) {
        let mut violations = verdict.violations.iter_mut();
        let Some(denial) = violations.find(|found| found.is_about_deletion()) else {
            return;
        };

        let is_kept_elsewhere = self.commit.after.objects.iter().any(|other| {
            other.is_applied
                && other.part != old.part
                && other.object.reference() == old.object.reference()
                && is_same_file(&other.source.file, &old.source.file)
        });
        if is_kept_elsewhere {
            let advice = format!(
                "other overlays deploy this file too, so add any annotation with a patch for only what {} deploys",
                old.part.display()
            );
            denial.remedy = std::mem::take(&mut denial.remedy).next(advice);
        }
    }

    fn of_deletion(&self, old: &Placed, removal: &Removal) -> Vec<Verdict> {
        if let Some(release) = Deployer::from_placed(old) {
            return self.uninstallation(old, &release, removal);
        }
        if !deletion::may_hold_data(&old.object) {
            return Vec::new();
        }

        let object = match self.cluster() {
            Some(cluster) => with_live_annotations(&old.object, cluster),
            None => old.object.clone(),
        };
        let deletion = sync_request(&object, None, old.deployer.as_ref());
        let Some(mut verdict) = self.judge_data(&deletion, self.inventory()) else {
            return Vec::new();
        };
        if let Some(cluster) = self.cluster() {
            advise_sync(&mut verdict, &old.object, cluster);
        }
        let mut verdict = Self::pruned(verdict, removal, old.deployer.as_ref());
        self.warn_of_shared_file(&mut verdict, old);
        vec![verdict]
    }

    /// Judges the removal of a release whose chart is not in the repository.
    fn uninstallation(&self, old: &Placed, release: &Deployer, removal: &Removal) -> Vec<Verdict> {
        if removal.pruning == Pruning::Never {
            return Vec::new();
        }
        let Some((chart, values)) = release.remote_chart() else {
            return Vec::new();
        };

        let suspicion = |remedy: &str| {
            if release.pruning(&old.object, None) == Pruning::Never {
                return Vec::new();
            }

            let violation = chart_engine(chart, values).map(|engine| Violation {
                message: format!(
                    "{}; that uninstalls the chart {chart}, and may destroy its {engine} database",
                    removal.cause()
                ),
                remedy: remedy.into(),
                enforcement: Enforcement::Warn,
                ..Violation::new(Reason::DeletionWithoutBackup)
            });
            Vec::from_iter(violation.map(|violation| verdict_with(&old.object, violation)))
        };
        let Some(cluster) = self.cluster() else {
            return suspicion(
                "specify --context or --world, to see which volumes would go and whether a backup would remain",
            );
        };
        let installed = cluster
            .groups()
            .filter(|(_, group)| release.tracks(|key| group.labels.get(key).map(str::to_owned)));
        let mut objects: Vec<Object> = Vec::new();
        for (id, group) in installed {
            objects.extend(resource_of(id, group, cluster));
            objects.extend(claims_of_chart(id, values, cluster));
        }
        objects.dedup();
        if objects.is_empty() {
            return suspicion(
                "no database of this release was found in the cluster, so verify that it is the right cluster",
            );
        }
        objects
            .iter()
            .filter(|object| release.pruning(object, None) != Pruning::Never)
            .filter_map(|object| {
                self.judge_data(&sync_request(object, None, Some(release)), cluster)
            })
            .map(|verdict| {
                Self::pruned(
                    verdict,
                    &Removal { subject: release.to_string(), ..removal.clone() },
                    Some(release),
                )
            })
            .collect()
    }

    /// Adapts the verdict on a deletion to what the deployer does.
    fn pruned(mut verdict: Verdict, removal: &Removal, deployer: Option<&Deployer>) -> Verdict {
        if removal.pruning == Pruning::Never {
            verdict.set_violations(Vec::new());
            return Verdict {
                headline: vec![removal.cause().as_str().into()],
                warnings: Vec::new(),
                ..verdict
            };
        }
        let open =
            verdict.violations.iter_mut().filter(|violation| violation.exempted_by.is_none());
        if let Some((last, deployer)) =
            open.max_by_key(|violation| violation.enforcement).zip(deployer)
        {
            let annotation = deployer.keeping_annotation();
            let keep = format!(
                "to keep it in the cluster, first merge a commit that gives it the annotation `{annotation}`, and likewise its Secrets and backups"
            );
            last.remedy = std::mem::take(&mut last.remedy).next(keep);
        }
        let strictest = match (removal.pruning, deployer) {
            (Pruning::Manual, None) => Enforcement::Warn,
            // A later prune deletes it without review, because it is no longer in Git.
            (Pruning::Manual, Some(_)) | (Pruning::Automatic | Pruning::Never, _) => {
                Enforcement::Deny
            }
        };
        with_cause(verdict, &removal.cause(), strictest)
    }
}

/// Returns the objects whose Secret a sync deletes, each with the name of that.
pub(super) fn removed_secrets<'p>(
    changes: &[(&'p Placed, Change<'_>)],
) -> Vec<(&'p Placed, &'p str)> {
    let mut removed = Vec::new();
    for (old, change) in changes {
        let Some(secret) = declared_secret_name(&old.object) else { continue };
        let is_gone = match change {
            Change::Removed(removal) => removal.pruning != Pruning::Never,
            Change::Kept(new) => declared_secret_name(&new.object) != Some(secret),
            Change::TakenOver(..) => false,
        };
        if is_gone {
            removed.push((*old, secret));
        }
    }
    removed
}

/// Reports each database of a cluster whose backups need a Secret that the commit removes.
pub(super) fn find_lost_secrets(
    commit: &Commit<'_>,
    cluster: usize,
    declared: &Declared<'_>,
    removed_secrets: &[(&Placed, &str)],
    judgement: &mut Judgement,
) {
    // The Secret may be in the input that can no longer be read.
    if commit.broken.is_some() {
        return;
    }
    let Some(world) = commit.world_after(cluster) else { return };

    let mut seen = BTreeSet::new();
    for &(old, secret) in removed_secrets {
        if !commit.was_in(old, world) {
            continue;
        }

        let namespace = &old.object.reference().namespace;
        let inventory = declared.inventory();
        if inventory.declared_secret(namespace, secret).is_some() {
            continue;
        }

        for (group, engine) in inventory.backed_up_with(namespace, secret) {
            let mut objects = declared.objects.iter();
            let Some(database) = objects.find(|new| group.is_resource(new.object.reference()))
            else {
                continue;
            };
            if !seen.insert((group.resource(), secret)) {
                continue;
            }

            let harm = update::backups_without_secret(engine, secret, old.object.reference());
            let request = sync_request(&database.object, Some(&database.object), None);
            let verdict = weigh_in(world, world.policies, &request, &[harm], inventory);
            judgement
                .findings
                .extend(verdict.map(|verdict| Finding::at(database.source.clone(), verdict)));
        }
    }
}

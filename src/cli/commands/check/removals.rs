//! `check --base`: judges the requests with which a sync would destroy data, before the commit is merged.

use jiff::Timestamp;

use super::causes::with_cause;
use super::commit_harms::CommitHarms;
use super::live_objects::{advise_sync, claims_of_chart, resource_of, with_live_annotations};
use super::removal_fallback::{fallback_policy, judge_with_fallback};
use super::removed_databases::Databases;
use super::removed_objects::{Change, Removal, changes};
use super::verdicts::{ClusterVerdicts, LocatedVerdict};
use crate::base::object::Object;
use crate::base::request::{Operation, Request, User};
use crate::cli::inputs::cluster::is_cluster_state;
use crate::cli::inputs::location::InputFailure;
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::inputs::repository::pruning::{Deployer, EVERY_SYNC, Placed, Pruning};
use crate::guard::deletion;
use crate::guard::judge::{Decision, Guard, Verdict};
use crate::guard::policy::{Enforcement, PolicySet, Reason, Violation};
use crate::model::inventory::{Inventory, Origin, chart_engine};

/// The two revisions of a repository.
pub(super) struct Revisions {
    /// The base revision, as the user named it.
    pub(in crate::cli) name: String,
    pub(in crate::cli::commands) base: RepositoryObjects,
    pub(super) head: Vec<Placed>,
    pub(in crate::cli::commands) profiles: Vec<Object>,
    /// An input that the change has made unreadable. Its objects are missing, but a sync that fails deletes nothing.
    pub(in crate::cli::commands) broken: Option<String>,
}

pub(super) struct Comparison<'c> {
    pub(super) revisions: &'c Revisions,
    /// The cluster, if one was given.
    pub(super) cluster: Option<&'c Inventory>,
    policies: &'c PolicySet,
    /// The policies of the base.
    earlier_policies: &'c PolicySet,
    fallback: &'c PolicySet,
    pub(super) now: Timestamp,
}

impl Revisions {
    pub(super) fn removes_anything(&self) -> bool {
        changes(&self.base.placed, &self.head)
            .iter()
            .any(|(_, change)| matches!(change, Change::Removed(_)))
    }

    /// Returns the verdicts and what prevents others, and adds what they rest on to `remarks`. Unless a cluster was given, the clusters `before`
    /// and `after` the change are those of the repository.
    pub(in crate::cli::commands) fn judge(
        &self,
        before: &[ClusterVerdicts],
        after: &[ClusterVerdicts],
        has_cluster: bool,
        remarks: &mut Vec<String>,
    ) -> (Vec<LocatedVerdict>, Option<InputFailure>) {
        let guarding = guarding_policies(after);
        let fallback = fallback_policy();
        let comparison = Comparison {
            revisions: self,
            cluster: has_cluster.then_some(&after[0].loaded.inventory),
            policies: guarding.unwrap_or(&fallback),
            earlier_policies: guarding_policies(before).unwrap_or(&fallback),
            fallback: &fallback,
            now: after[0].loaded.now,
        };
        let mut judged: Vec<LocatedVerdict> = Vec::new();
        let mut add = |placed: &Placed, verdicts: Vec<Verdict>| {
            for verdict in verdicts {
                if !judged.iter().any(|other| {
                    other.source.file == placed.source.file && other.verdict == verdict
                }) {
                    judged.push(LocatedVerdict::at(placed.source.clone(), verdict));
                }
            }
        };
        let harms = CommitHarms::new(&comparison, before, after);
        let databases = Databases::new(before, after, has_cluster);
        let mut failure = None;
        for (old, change) in changes(&self.base.placed, &self.head) {
            match change {
                Change::Kept(new) => {
                    add(new, Vec::from_iter(comparison.update(old, new)));
                    add(new, harms.of_update(old, new, &databases));
                }
                Change::Removed(removal) => {
                    let mut verdicts = comparison.strictest(old, &removal, &databases);
                    if verdicts.is_empty() && removal.pruning != Pruning::Never {
                        verdicts.extend(harms.of_removal(old));
                    }
                    if self.broken.is_none() {
                        add(old, verdicts);
                    } else if verdicts.iter().any(|verdict| verdict.decision == Decision::Deny) {
                        failure = self.failure(old);
                    }
                }
            }
        }
        let was_replaceable = |new: &Placed| {
            let mut earlier = self.base.placed.iter().filter(|old| old.object == new.object);
            earlier.any(|old| comparison.replacement(old).is_some())
        };
        for new in &self.head {
            add(new, Vec::from_iter(comparison.replacement(new).filter(|_| !was_replaceable(new))));
        }
        self.add_remarks(remarks);
        (judged, failure)
    }

    fn failure(&self, missing: &Placed) -> Option<InputFailure> {
        let mut source = missing.source.clone();
        source.file = self.broken.clone()?;
        source.line = 1;
        let message = format!(
            "this can no longer be read or rendered, so it is unknown whether the change removes {}; correct it first",
            missing.object.reference()
        );
        Some(InputFailure::at(source, message))
    }

    fn add_remarks(&self, remarks: &mut Vec<String>) {
        let name = &self.name;
        let compared = self.base.placed.len();
        remarks.push(format!("compared with {name} (objects: {compared})"));
        if self.base.untouched == 0 && !self.base.placed.iter().any(may_deploy_data) {
            remarks.push(format!(
                "warning: the checked paths hold no database at {name}, so the removal of one cannot be found; check the paths of your databases too"
            ));
        }
        let failed = self.base.set.failures.iter().map(|failure| &failure.file);
        let mut unread: Vec<&String> =
            failed.chain(self.base.unrendered.iter().map(|input| &input.file)).collect();
        unread.dedup();
        remarks.extend(unread.iter().map(|file| {
            format!("warning: {file} could not be read or rendered at {name}, so removals from it may be missed")
        }));
    }
}

fn guarding_policies(clusters: &[ClusterVerdicts]) -> Option<&PolicySet> {
    clusters.iter().map(|cluster| &cluster.rules.set).find(|policies| policies.guards_deletions())
}

fn may_deploy_data(placed: &Placed) -> bool {
    let kind = placed.object.reference().kind.as_str();
    let is_container = ["Namespace", "CustomResourceDefinition"].contains(&kind);
    !is_container && deletion::may_hold_data(&placed.object)
        || Deployer::from_placed(placed).is_some_and(|deployer| deployer.remote_chart().is_some())
}

pub(super) fn request(
    operation: Operation,
    old: &Object,
    new: Option<&Object>,
    deployer: Option<&Deployer>,
) -> Request {
    // Without a known deployer, any sync stands for it.
    let user = deployer.map_or_else(
        || User::service_account("flux-system", "kustomize-controller"),
        Deployer::user,
    );
    Request {
        operation,
        object: new.cloned(),
        old_object: Some(old.clone()),
        ..Request::create(old.clone(), user)
    }
}

impl Comparison<'_> {
    /// Returns the cluster, or else the objects of a revision that are around `placed`.
    fn inventory(&self, placed: &Placed, revision: &[Placed]) -> Inventory {
        self.cluster.map_or_else(|| self.around(placed, revision), Inventory::clone)
    }

    /// Returns the objects of a revision that are around `placed`. Its own version takes precedence over those of other
    /// overlays.
    pub(super) fn around(&self, placed: &Placed, revision: &[Placed]) -> Inventory {
        let reference = placed.object.reference();
        let namespace =
            if reference.kind == "Namespace" { &reference.name } else { &reference.namespace };
        let is_near = |object: &&Object| {
            let own = &object.reference().namespace;
            is_cluster_state(object) && (namespace.is_empty() || own.is_empty() || own == namespace)
        };
        let all = revision
            .iter()
            .filter(|other| other.is_applied)
            .chain([placed])
            .map(|other| &other.object)
            .filter(is_near);
        let objects: Vec<Object> = all.chain(&self.revisions.profiles).cloned().collect();
        Inventory::from_objects(&objects, Origin::Manifests)
    }

    /// Judges a request, unless it concerns no data.
    fn judge(&self, request: &Request, inventory: &Inventory) -> Option<Verdict> {
        let by =
            |policies| judge_with_fallback(request, inventory, policies, self.fallback, self.now);
        let mut verdict = by(self.policies);
        // A change cannot allow itself.
        if verdict.decision != Decision::Deny {
            let earlier = by(self.earlier_policies);
            if earlier.decision == Decision::Deny {
                verdict = earlier;
            }
        }
        verdict.is_by(Guard::Data).then_some(verdict)
    }

    fn update(&self, old: &Placed, new: &Placed) -> Option<Verdict> {
        (old.object != new.object && deletion::may_hold_data(&old.object)).then_some(())?;
        let request =
            request(Operation::Update, &old.object, Some(&new.object), new.deployer.as_ref());
        let verdict = self.judge(&request, &self.inventory(old, &self.revisions.base.placed))?;
        Some(with_cause(verdict, "the commit changes it", Enforcement::Deny))
    }

    /// Judges a removal as a request, or as the loss of a declared database if that is stricter.
    fn strictest(
        &self,
        old: &Placed,
        removal: &Removal,
        databases: &Databases<'_>,
    ) -> Vec<Verdict> {
        let verdicts = self.removal(old, removal);
        let is_denied = verdicts.iter().any(|verdict| verdict.decision == Decision::Deny);
        let removed = databases
            .removed(&old.object, removal)
            .filter(|own| verdicts.is_empty() || !is_denied && own.decision == Decision::Deny);
        removed.map_or(verdicts, |verdict| vec![verdict])
    }

    fn removal(&self, old: &Placed, removal: &Removal) -> Vec<Verdict> {
        if let Some(release) = Deployer::from_placed(old) {
            return self.uninstallation(old, &release, removal);
        }
        let judge = || {
            deletion::may_hold_data(&old.object).then_some(())?;
            let inventory = self.inventory(old, &self.revisions.base.placed);
            let object = self
                .cluster
                .map_or(old.object.clone(), |cluster| with_live_annotations(&old.object, cluster));
            let deletion = request(Operation::Delete, &object, None, old.deployer.as_ref());
            let mut verdict = self.judge(&deletion, &inventory)?;
            if let Some(cluster) = self.cluster {
                advise_sync(&mut verdict, &old.object, cluster);
            }
            Some(verdict)
        };
        Vec::from_iter(judge().map(|verdict| Self::pruned(verdict, removal, old.deployer.as_ref())))
    }

    /// Judges the removal of a release whose chart is not in the repository.
    fn uninstallation(&self, old: &Placed, release: &Deployer, removal: &Removal) -> Vec<Verdict> {
        let chart = release.remote_chart().filter(|_| removal.pruning != Pruning::Never);
        let Some((chart, values)) = chart else {
            return Vec::new();
        };
        let suspicion = |remedy: &str| {
            let engine = chart_engine(chart, values)
                .filter(|_| release.pruning(&old.object, None) != Pruning::Never);
            let violation = engine.map(|engine| Violation {
                message: format!(
                    "{}; that uninstalls the chart {chart}, and may destroy its {engine} database",
                    removal.cause()
                ),
                remedy: remedy.into(),
                enforcement: Enforcement::Warn,
                ..Violation::new(Reason::DeletionWithoutBackup)
            });
            Vec::from_iter(violation.map(|violation| finding(&old.object, violation)))
        };
        let Some(cluster) = self.cluster else {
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
                self.judge(&request(Operation::Delete, object, None, Some(release)), cluster)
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
                "to keep it in the cluster, first merge a commit that gives it the annotation `{annotation}`"
            );
            last.remedy = std::mem::take(&mut last.remedy).next(keep);
        }
        let strictest = match (removal.pruning, deployer) {
            (Pruning::Manual, None) => Enforcement::Warn,
            // Whoever prunes later, or turns pruning on, sees no more of the database in Git.
            (Pruning::Manual, Some(_)) | (Pruning::Automatic | Pruning::Never, _) => {
                Enforcement::Deny
            }
        };
        with_cause(verdict, &removal.cause(), strictest)
    }

    /// Reports a database that its deployer may delete and recreate, if that would destroy its data.
    fn replacement(&self, new: &Placed) -> Option<Verdict> {
        let deployer = new.deployer.as_ref()?;
        let (setting, when) = deployer.replacement(&new.object)?;
        let is_replaced =
            !new.object.reference().namespace.is_empty() && deletion::may_hold_data(&new.object);
        let inventory = is_replaced.then(|| self.inventory(new, &self.revisions.head))?;
        let deletion = request(Operation::Delete, &new.object, None, Some(deployer));
        let inventory = deletion::inventory_for(&deletion, &inventory);
        let losses = deletion::losses(&deletion, &inventory);
        let loss = losses.iter().find(|loss| loss.is_destructive())?;
        let violation = Violation {
            message: format!(
                "with {setting}, {deployer} deletes and recreates it {when}; that {}",
                loss.describe()
            ),
            remedy:
                "remove that setting, or give it only to the objects that need it, such as Jobs"
                    .into(),
            // The others need a mistake or a user's decision first.
            enforcement: if when == EVERY_SYNC { Enforcement::Deny } else { Enforcement::Warn },
            ..Violation::new(Reason::DatabaseReplaceable)
        };
        Some(finding(&new.object, violation))
    }
}

/// Returns a verdict with one violation that depends on no policy.
pub(in crate::cli::commands) fn finding(object: &Object, violation: Violation) -> Verdict {
    Verdict::of(&Request::create(object.clone(), User::default()), vec![violation])
}

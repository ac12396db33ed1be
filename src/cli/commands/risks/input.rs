//! Reads a live cluster, a snapshot or a repository for `risks`.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::sync::Arc;

use anyhow::bail;
use jiff::Timestamp;

use super::RisksArgs;
use super::report::{Selected, runs_of};
use crate::api::history::ReportedRun;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::advice::Destination;
use crate::base::object::{Object, ObjectRef, namespace_or_default};
use crate::base::source::SourceLocation;
use crate::cli::commands::databases::select;
use crate::cli::inputs::cluster::{read_world, split_with_profiles};
use crate::cli::inputs::databases::apply_backup_defaults;
use crate::cli::inputs::manifest::{Manifest, ManifestReader, ManifestSet};
use crate::cli::inputs::policies::{PolicyOverride, WorldPolicies};
use crate::cli::inputs::policy_selection::PolicySelection;
use crate::cli::inputs::records::{RecordParser, Records};
use crate::cli::inputs::repository::RepositoryObjects;
use crate::cli::inputs::repository::clusters::Cluster;
use crate::cli::inputs::repository::revision::Checkout;
use crate::cli::inputs::team;
use crate::cli::inputs::time::recorded_at;
use crate::cli::terminal::sanitize::print_diagnostic;
use crate::cluster::k8s::watch::ServedKind;
use crate::gate::ClusterIdentity;
use crate::guard::policy::PolicySet;
use crate::model::inventory::{Group, Inventory, Origin, PROFILE};
use crate::risk::{Drains, as_assessed};
use crate::run::history::HISTORY_PAGE;
use crate::run::sanctioned::RUN_KIND;

/// API group, kind, namespace and name.
type ResourceKey = [String; 4];

/// The state of one cluster.
#[derive(Default)]
pub(crate) struct RiskInput {
    pub(super) inventory: Inventory,
    records: Records,
    pub(super) destination: Destination,
    /// The policies and Exemptions of the cluster. Of a live one, they are read only for drains.
    found_policies: Vec<Object>,
    /// The policies that judge evictions.
    policies: PolicySet,
    /// A message for each part that was not read.
    pub(super) gaps: Vec<String>,
    /// Number of those that are errors.
    pub(super) failures: usize,
    locations: BTreeMap<ResourceKey, SourceLocation>,
    /// Which cluster of a repository it is.
    pub(super) identity: ClusterIdentity,
    /// The file of each of the first gaps.
    pub(super) unread_files: Vec<String>,
    pub(super) undeployed: Option<String>,
}

impl RisksArgs {
    /// Reads the world, or else the live cluster.
    pub(crate) fn read(&self) -> anyhow::Result<RiskInput> {
        let overrides = PolicyOverride::read(&self.policy)?;
        let is_world = !self.cluster.is_live()? && !self.cluster.world.is_empty();
        let mut input = if is_world {
            let world = self.cluster.read_world()?;
            let input = RiskInput::of_manifests(world, Origin::Recorded, overrides.profiles())?;
            // Nodes without workloads are a valid question for maintenance.
            if !self.is_maintenance() || input.inventory.nodes().len() == 0 {
                self.cluster.require_workloads(&input.inventory)?;
            }
            input
        } else {
            self.read_live(&overrides)?
        };
        if self.is_drain() {
            if !is_world {
                self.read_policies(&mut input)?;
            }
            input.policies = Self::drain_policies(&overrides, &input)?;
        }
        let destination = self.cluster.destination();
        Ok(RiskInput { destination, ..input })
    }

    fn drain_policies(given: &PolicyOverride, input: &RiskInput) -> anyhow::Result<PolicySet> {
        let world =
            WorldPolicies { found: input.found_policies.clone(), ..WorldPolicies::default() };
        PolicySelection::of(given, world).in_force()
    }

    /// Adds the cluster's policies. `--drain-order` has never needed the permission to list them, and
    /// each of its waves begins with `--may-drain`.
    fn read_policies(&self, input: &mut RiskInput) -> anyhow::Result<()> {
        let is_wanted = |served: &ServedKind| {
            served.group == GROUP && [POLICY, EXEMPTION].contains(&&*served.kind)
        };
        for listed in self.cluster.live.lists(is_wanted, Vec::push)? {
            match listed.objects {
                Ok(list) => input.found_policies.extend(list),
                Err(error) if self.drain_order => print_diagnostic(&error),
                Err(error) => input.gaps.push(error),
            }
        }
        Ok(())
    }

    fn read_live(&self, overrides: &PolicyOverride) -> anyhow::Result<RiskInput> {
        if !self.lose.is_empty() {
            let inventory = as_assessed(self.cluster.read_permitted(overrides.profiles())?);
            return Ok(RiskInput {
                gaps: Vec::from_iter(unlisted_kinds(&inventory)),
                inventory,
                ..RiskInput::default()
            });
        }
        if self.is_maintenance() {
            // A node has pods of every namespace, so a team's view is not enough.
            let inventory = as_assessed(self.cluster.read_inventory(overrides.profiles())?);
            return Ok(RiskInput { inventory, ..RiskInput::default() });
        }
        let prefix = self.database.as_deref().and_then(|name| Some(name.split_once('/')?.0));
        let cluster = self.cluster.for_team(prefix.or(self.namespace.as_deref()))?;
        let team = cluster.live.team();
        let inventory = as_assessed(cluster.read_permitted(overrides.profiles())?);
        Ok(RiskInput {
            records: Records::read(&cluster, &[RUN_KIND, HISTORY_PAGE], team.unwrap_or_default())?,
            gaps: team.map(team::gap).into_iter().chain(unlisted_kinds(&inventory)).collect(),
            inventory,
            ..RiskInput::default()
        })
    }

    /// Returns the parts of the project's world that are no manifests.
    pub(super) fn dumps(&self) -> Vec<String> {
        let reader = ManifestReader::default();
        // A world can also be the manifests themselves. A dump has nodes.
        let mut world = self.repository.project_world.clone();
        world.retain(|path| {
            let canonical = |path: &String| Path::new(path).canonicalize().unwrap_or_default();
            !self.paths.iter().any(|named| canonical(named).starts_with(canonical(path)))
                && read_world(&reader, std::slice::from_ref(path)).is_ok_and(|set| {
                    set.manifests.iter().any(|manifest| {
                        manifest.object.is("", "Node")
                            && recorded_at(Path::new(&manifest.file)).is_none()
                    })
                })
        });
        world
    }

    /// Reads the paths in the working tree or at a `base` revision, and returns an input for each deployed cluster.
    pub(super) fn read_repository(
        &self,
        base: Option<&Checkout>,
    ) -> anyhow::Result<Vec<RiskInput>> {
        let reader = ManifestReader::default();
        let world = self.dumps();
        let (objects, overrides) = match base {
            Some(base) => (
                base.read(&self.repository, &reader, &self.paths, &world)?,
                PolicyOverride::read(&base.versions_of(&self.policy)).unwrap_or_default(),
            ),
            None => (
                self.repository.read(&reader, &self.paths, &world)?,
                PolicyOverride::read(&self.policy)?,
            ),
        };
        self.inputs_of(objects, &overrides)
    }

    /// Returns an input for each cluster that a repository deploys.
    pub(super) fn inputs_of(
        &self,
        mut objects: RepositoryObjects,
        overrides: &PolicyOverride,
    ) -> anyhow::Result<Vec<RiskInput>> {
        let mut inputs = Vec::new();
        for Cluster { identity, mut manifests } in
            objects.clusters.drain(..).filter(|cluster| !cluster.identity.is_manual)
        {
            leave_out_snapshots(&mut manifests);
            // A repository may have dumps of a few pods, which say nothing about its other workloads.
            let is_snapshot = self.paths.iter().all(|path| !Path::new(path).is_dir())
                || manifests.iter().any(|manifest| manifest.object.is("", "Node"));
            if !is_snapshot || !manifests.iter().any(|manifest| manifest.object.is("", "Pod")) {
                apply_backup_defaults(&mut manifests, overrides.defaults());
            }
            let origin = if is_snapshot { Origin::Recorded } else { Origin::Manifests };
            let set = ManifestSet { manifests, ..ManifestSet::default() };
            let mut input = RiskInput::of_manifests(set, origin, overrides.profiles())?;
            if self.is_drain() {
                input.policies = Self::drain_policies(overrides, &input)?;
            }
            inputs.push(RiskInput { identity, ..input });
        }
        let is_empty = inputs.iter().all(|input| {
            input.inventory.groups().len() == 0
                && input.inventory.declared().is_empty()
                && input.inventory.unread_charts().is_empty()
        });
        let first = &mut inputs[0];
        first.undeployed = objects.undeployed_line();
        first.failures = objects.set.failures.len();
        let failed =
            objects.set.failures.iter().map(|failure| (failure.file.clone(), failure.to_string()));
        let unrendered = objects
            .unrendered
            .iter()
            .map(|part| (part.file.clone(), format!("{}: {}", part.file, part.problem)));
        (first.unread_files, first.gaps) = failed.chain(unrendered).unzip();
        if first.failures == 0 && is_empty && self.base.is_none() {
            first.failures = 1;
            first.gaps.push(format!("{} has no workload or database", self.paths.join(", ")));
        }
        Ok(inputs)
    }
}

/// Removes the objects of a snapshot that is committed beside manifests. With its nodes, the manifests
/// would be taken for a cluster, in which a database that is only declared has no pods.
fn leave_out_snapshots(manifests: &mut Vec<Manifest>) {
    let files: BTreeSet<&String> = manifests.iter().map(|manifest| &manifest.file).collect();
    let recorded: BTreeSet<String> = files
        .iter()
        .filter(|file| recorded_at(Path::new(file)).is_some())
        .map(|file| (*file).clone())
        .collect();
    let is_own_setting = |manifest: &Manifest| manifest.object.reference().group == GROUP;
    let has_others = manifests
        .iter()
        .any(|manifest| !recorded.contains(&manifest.file) && !is_own_setting(manifest));
    if let Some(first) = recorded.first().filter(|_| has_others) {
        print_diagnostic(&format!(
            "note: the snapshot in {first} and beside it is left out; assess it with --world"
        ));
        manifests.retain(|manifest| !recorded.contains(&manifest.file));
    }
}

/// Describes in one line the kinds that could not be listed, and that a finding may depend on.
fn unlisted_kinds(inventory: &Inventory) -> Option<String> {
    const MAX_NAMED: usize = 6;
    let matters = |(group, kind): &(String, String)| {
        group != "rbac.authorization.k8s.io" && (group != GROUP || kind == PROFILE)
    };
    let errors: Vec<_> = inventory.list_errors().iter().filter(|(kind, _)| matters(kind)).collect();
    let mut names: Vec<&str> = errors
        .iter()
        .map(|((group, kind), _)| {
            if group.contains('.') && group != GROUP { group } else { kind }.as_str()
        })
        .collect();
    names.dedup();
    let (shown, others) = names.split_at(names.len().min(MAX_NAMED));
    let more =
        if others.is_empty() { String::new() } else { format!(" and {} more", others.len()) };
    let other_error = errors.iter().find(|(_, error)| !error.to_lowercase().contains("forbidden"));
    let cause =
        other_error.map_or("the role firebreak-viewer may list them", |(_, error)| error.as_str());
    errors.first().map(|_| {
        format!(
            "{}{more} could not be listed, so findings may be missing; {cause}",
            shown.join(", ")
        )
    })
}

fn key(object: &Object) -> ResourceKey {
    key_of(object.reference())
}

fn key_of(reference: &ObjectRef) -> ResourceKey {
    [&reference.group, &reference.kind, namespace_or_default(&reference.namespace), &reference.name]
        .map(str::to_owned)
}

impl RiskInput {
    /// Makes it a cluster of a repository, which shows a finding once for all that have it.
    pub(crate) fn name_in_repository(&mut self, name: String) {
        self.identity.name = name;
    }

    fn of_manifests(
        mut set: ManifestSet,
        origin: Origin,
        profiles: &[Object],
    ) -> anyhow::Result<Self> {
        let own = set
            .manifests
            .iter()
            .map(|manifest| &manifest.object)
            .filter(|object| object.reference().group == GROUP);
        let mut records = RecordParser::default().parse(own.cloned().map(Arc::new));
        if records.runs.is_empty() && records.pages.is_empty() {
            records.gaps.push("the files contain no ExperimentRuns or HistoryPages".to_owned());
        }
        let (inventory, policies) = split_with_profiles(&mut set, origin, profiles);
        if let Some(cause) = inventory.invalid_profiles().first() {
            bail!("failed to read the databases: {cause}");
        }
        Ok(Self {
            inventory: as_assessed(policies.isolate(&inventory)),
            found_policies: policies.found,
            records,
            locations: set
                .manifests
                .iter()
                .filter(|manifest| {
                    manifest.object.controller().is_none() || !manifest.object.is("", "Pod")
                })
                .map(|manifest| (key(&manifest.object), manifest.into()))
                .collect(),
            ..Self::default()
        })
    }

    pub(super) fn drains(&self, args: &RisksArgs) -> Drains<'_> {
        let now = args.now.unwrap_or_else(Timestamp::now);
        Drains::new(&self.inventory, &self.policies, now)
    }

    pub(super) fn runs(&self) -> Result<Vec<&ReportedRun>, &str> {
        runs_of(&self.records)
    }

    /// Returns the groups to report, and fails if the namespace or the name does not exist.
    pub(super) fn select(
        &self,
        namespace: Option<&str>,
        name: Option<&str>,
    ) -> anyhow::Result<Selected<'_>> {
        let (namespace, short_name) = match name.and_then(|name| name.split_once('/')) {
            Some((namespace, name)) => (Some(namespace), Some(name)),
            None => (namespace, name),
        };
        let is_in_namespace =
            |group: &Group| namespace.is_none_or(|namespace| group.namespace == namespace);
        let is_called = |group: &Group| {
            is_in_namespace(group) && short_name.is_none_or(|name| group.name == name)
        };
        let inventory = &self.inventory;
        let declared = inventory.declared().iter().filter(|declared| {
            // Other commands show a chart's database under the name of its workload.
            let is_its_workload = |(id, group): (_, &Group)| {
                let mut members = group.members.iter().map(|member| inventory.pod(*member));
                inventory.is_implied(id)
                    && is_called(group)
                    && (group.name.starts_with(declared.group.name.as_str())
                        || members.any(|member| {
                            declared.group.name == member.label("app.kubernetes.io/instance")
                        }))
            };
            is_called(&declared.group)
                || inventory.groups_in(&declared.group.namespace).any(is_its_workload)
        });
        // These have findings too, although they are not recognized as databases.
        let is_other = |id| {
            inventory.is_unrecognized(id)
                || inventory.is_other_store(id)
                || inventory.engine_without_volume(id).is_some()
        };
        let has_others = declared.clone().next().is_some()
            || inventory.groups().any(|(id, group)| is_other(id) && is_called(group));
        let named = select(inventory, namespace, short_name)
            .or_else(|error| if has_others { Ok(Vec::new()) } else { Err(error) })?;
        let is_selected = |id, group: &Group| match name {
            Some(_) => named.contains(&group) || is_other(id) && is_called(group),
            None => is_in_namespace(group),
        };
        Ok(Selected {
            groups: inventory
                .groups()
                .filter(|(id, group)| is_selected(*id, group) && !inventory.is_implied(*id))
                .map(|(id, group)| (id, self.locations.get(&group.resource().map(str::to_owned))))
                .collect(),
            declared: declared
                .map(|declared| (declared, self.locations.get(&key_of(&declared.object))))
                .collect(),
        })
    }
}

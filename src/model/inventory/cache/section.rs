//! The parts of an inventory. Each section holds a range of namespaces, and has its own range of IDs, so that it can be
//! built again while the others are shared. An inventory that is built at once has a single section.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Bound;
use std::sync::{Arc, OnceLock, Weak};

use super::index::{PodIndex, PodRange};
use super::store::ByNamespace;
use crate::base::object::Object;
use crate::chaos::NetworkPolicy;
use crate::model::inventory::data::index::DataIndex;
use crate::model::inventory::objects::owners::OwnerFacts;
use crate::model::inventory::objects::scaled::Scalable;
use crate::model::inventory::objects::service::Service;
use crate::model::inventory::{
    Definition, DisruptionBudget, EmptyWorkload, Group, GroupId, Inventory, PdbSpec, Pod, PodId,
    SharedStr, to_u32,
};

/// The low bits of an ID are a position in a section, and the others are the number of that section.
const POSITION_BITS: u32 = 22;

pub(super) const MAX_SECTIONS: usize = 1000;

pub(in crate::model::inventory) const fn section_number(id: u32) -> usize {
    (id >> POSITION_BITS) as usize
}

const fn position(id: u32) -> usize {
    (id % (1 << POSITION_BITS)) as usize
}

impl PodId {
    pub(crate) const fn position(self) -> usize {
        position(self.0)
    }
}

impl GroupId {
    pub(crate) const fn position(self) -> usize {
        position(self.0)
    }
}

/// The namespaces of a section. The default has all.
#[derive(Debug, Clone, Default)]
pub(crate) struct Scope {
    pub(crate) number: usize,
    start: SharedStr,
    end: Option<SharedStr>,
}

impl Scope {
    pub(in crate::model::inventory) fn first_id(&self) -> u32 {
        to_u32(self.number) << POSITION_BITS
    }

    pub(super) fn is_everything(&self) -> bool {
        self.number == 0 && self.end.is_none()
    }

    pub(crate) fn contains(&self, namespace: &str) -> bool {
        self.start.as_str() <= namespace && self.end.as_deref().is_none_or(|end| namespace < end)
    }

    /// Returns the part of a map that is in these namespaces.
    pub(crate) fn namespaces<'m, T>(
        &self,
        all: &'m BTreeMap<SharedStr, T>,
    ) -> std::collections::btree_map::Range<'m, SharedStr, T> {
        let end = self.end.as_deref().map_or(Bound::Unbounded, Bound::Excluded);
        all.range::<str, _>((Bound::Included(self.start.as_str()), end))
    }

    /// Returns the entries in these namespaces, sorted by namespace and name.
    pub(in crate::model::inventory) fn entries<'m, T>(
        &self,
        all: Option<&'m ByNamespace<T>>,
    ) -> impl Iterator<Item = &'m T> + use<'m, T> {
        all.map(|all| self.namespaces(all))
            .into_iter()
            .flatten()
            .flat_map(|(_, names)| names.values())
    }
}

#[derive(Debug, Clone, Default)]
pub(in crate::model::inventory) struct Section {
    pub(in crate::model::inventory) first_id: u32,
    /// They are shared separately, because verdicts change their health.
    pub(crate) pods: Arc<Vec<Pod>>,
    pub(in crate::model::inventory) contents: Arc<Contents>,
}

/// The state of a section other than its pods.
#[derive(Debug, Clone, Default)]
pub(crate) struct Contents {
    pub(in crate::model::inventory) groups: Vec<Group>,
    pub(in crate::model::inventory) empty: Vec<EmptyWorkload>,
    pub(crate) paused: Vec<(GroupId, EmptyWorkload)>,
    pub(in crate::model::inventory) budgets: Vec<DisruptionBudget>,
    /// The spec of each of the `budgets`.
    pub(in crate::model::inventory) budget_specs: Vec<PdbSpec>,
    pub(in crate::model::inventory) services: Vec<Service>,
    pub(in crate::model::inventory) network_policies: BTreeMap<String, Vec<NetworkPolicy>>,
    pub(in crate::model::inventory) owners: OwnerFacts,
    pub(in crate::model::inventory) definitions: BTreeMap<GroupId, Definition>,
    /// The stores and schedules of operators that are objects of their own.
    pub(in crate::model::inventory) backup_settings: Vec<Arc<Object>>,
    pub(crate) data: DataIndex,
    /// The groups that may be a part of a database's dependency.
    pub(in crate::model::inventory) supporting: OnceLock<BTreeSet<GroupId>>,
    /// Namespace and name of the CronJobs that are labelled as chaos.
    pub(in crate::model::inventory) chaos_cron_jobs: BTreeSet<(String, String)>,
    pub(in crate::model::inventory) scalable: Vec<Scalable>,
    /// Job names by namespace.
    pub(crate) jobs: BTreeMap<SharedStr, BTreeSet<SharedStr>>,
    /// Namespaces that contain a pod with `hostNetwork`.
    pub(in crate::model::inventory) host_network_namespaces: BTreeSet<SharedStr>,
    pub(crate) index: PodIndex,
}

impl Section {
    pub(in crate::model::inventory) fn pod_range(&self) -> PodRange {
        self.first_id..self.first_id + to_u32(self.pods.len())
    }

    pub(crate) fn pods(&self) -> impl Iterator<Item = (PodId, &Pod)> {
        self.pod_range().map(PodId).zip(self.pods.iter())
    }

    pub(in crate::model::inventory) fn groups(&self) -> impl Iterator<Item = (GroupId, &Group)> {
        (self.first_id..).map(GroupId).zip(&self.contents.groups)
    }
}

/// All sections, in the order of their namespaces. There is at least one.
#[derive(Debug, Clone)]
pub(in crate::model::inventory) struct Sections {
    /// The first namespace of each section but the first.
    bounds: Arc<[SharedStr]>,
    pub(crate) all: Vec<Section>,
}

impl Default for Sections {
    fn default() -> Self {
        Self::empty(Vec::new())
    }
}

impl Sections {
    pub(in crate::model::inventory) fn empty(bounds: Vec<SharedStr>) -> Self {
        Self { all: vec![Section::default(); bounds.len() + 1], bounds: bounds.into() }
    }

    pub(in crate::model::inventory) fn number_of(&self, namespace: &str) -> usize {
        self.bounds.partition_point(|bound| bound.as_str() <= namespace)
    }

    pub(crate) fn scope(&self, number: usize) -> Scope {
        let start = number.checked_sub(1).map(|previous| self.bounds[previous].clone());
        Scope { number, start: start.unwrap_or_default(), end: self.bounds.get(number).cloned() }
    }
}

/// Lists that span all sections. Each is put together when it is first needed.
#[derive(Debug, Default)]
pub(in crate::model::inventory) struct Joined {
    pub(in crate::model::inventory) budgets: OnceLock<Vec<DisruptionBudget>>,
    /// The position in `budgets` of each section's first one.
    pub(in crate::model::inventory) budget_starts: OnceLock<Vec<usize>>,
    pub(in crate::model::inventory) empty: OnceLock<Vec<EmptyWorkload>>,
    pub(crate) paused: OnceLock<Vec<(GroupId, EmptyWorkload)>>,
}

/// An iterator whose length is known.
pub(in crate::model::inventory) struct Counted<I> {
    pub(in crate::model::inventory) items: I,
    pub(in crate::model::inventory) left: usize,
}

impl<I: Iterator> Iterator for Counted<I> {
    type Item = I::Item;

    fn next(&mut self) -> Option<I::Item> {
        self.left = self.left.saturating_sub(1);
        self.items.next()
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.left, Some(self.left))
    }
}

impl<I: Iterator> ExactSizeIterator for Counted<I> {}

/// Identifies the state of an inventory without keeping it in memory. Everything differs from the default.
#[derive(Default)]
pub(crate) struct Revision(Vec<Weak<Contents>>);

impl Inventory {
    /// Returns the section that has the pod or group with this ID.
    pub(in crate::model::inventory) fn section_of(&self, id: u32) -> &Section {
        &self.sections.all[section_number(id)]
    }

    pub(in crate::model::inventory) fn section_in(&self, namespace: &str) -> &Section {
        &self.sections.all[self.sections.number_of(namespace)]
    }

    pub(in crate::model::inventory) fn contents_of(&self, id: GroupId) -> &Contents {
        &self.section_of(id.0).contents
    }

    pub(in crate::model::inventory) fn contents_in(&self, namespace: &str) -> &Contents {
        &self.section_in(namespace).contents
    }

    pub(in crate::model::inventory) fn contents(&self) -> impl Iterator<Item = &Contents> + Clone {
        self.sections.all.iter().map(|section| &*section.contents)
    }

    pub(super) fn sections_mut(&mut self) -> &mut [Section] {
        &mut Arc::make_mut(&mut self.sections).all
    }

    pub(in crate::model::inventory) fn contents_of_mut(&mut self, id: GroupId) -> &mut Contents {
        Arc::make_mut(&mut self.sections_mut()[section_number(id.0)].contents)
    }

    pub(in crate::model::inventory) fn contents_mut(
        &mut self,
    ) -> impl Iterator<Item = &mut Contents> {
        self.joined = Arc::default();
        self.sections_mut().iter_mut().map(|section| Arc::make_mut(&mut section.contents))
    }

    /// Returns the ID range of a namespace's pods.
    pub(in crate::model::inventory) fn span(&self, namespace: &str) -> PodRange {
        self.contents_in(namespace).index.span(namespace)
    }

    /// Returns the lists of all sections as one.
    pub(crate) fn join<'i, T: Clone>(
        &'i self,
        joined: &'i OnceLock<Vec<T>>,
        list: fn(&Contents) -> &[T],
    ) -> &'i [T] {
        match self.sections.all.as_slice() {
            [only] => list(&only.contents),
            _ => joined.get_or_init(|| self.contents().flat_map(list).cloned().collect()),
        }
    }

    pub(crate) fn revision(&self) -> Revision {
        Revision(
            self.sections.all.iter().map(|section| Arc::downgrade(&section.contents)).collect(),
        )
    }

    /// Whether the databases and workloads of a namespace may have changed.
    pub(crate) fn has_changed(&self, namespace: &str, since: &Revision) -> bool {
        self.is_rebuilt(self.sections.number_of(namespace), since)
    }

    /// Returns the groups of the namespaces that may have changed.
    pub(crate) fn changed_groups<'i>(
        &'i self,
        since: &Revision,
    ) -> impl Iterator<Item = (GroupId, &'i Group)> {
        self.sections
            .all
            .iter()
            .enumerate()
            .filter(|(number, _)| self.is_rebuilt(*number, since))
            .flat_map(|(_, section)| section.groups())
    }

    fn is_rebuilt(&self, number: usize, since: &Revision) -> bool {
        since.0.get(number).map(Weak::as_ptr)
            != Some(Arc::as_ptr(&self.sections.all[number].contents))
    }
}

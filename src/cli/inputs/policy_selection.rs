//! The one source of the policies that a command judges with: which apply, where each is from, and
//! which are set aside.
//!
//! Under an edition they only add up. Without one, named policies replace those of the cluster, and
//! those replace the built-in ones.

use std::collections::BTreeMap;

use anyhow::Context as _;

use super::location::PolicyOrigin;
use super::policies::{
    ActivePolicies, PolicyOverride, WorldPolicies, backup_defaults, built_in_policies, compile,
    with_added,
};
use super::policy_candidates::{
    Candidate, PolicySource, RELAXED_BECAUSE, SetAside, as_enforced, covers, is_namesake, is_same,
    reason_of,
};
use super::policy_files::PolicyFiles;
use crate::api::policy::edition::Edition;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::backup;
use crate::base::object::Object;
use crate::cli::terminal::columns::short_list;
use crate::guard::policy::PolicySet;
use crate::guard::policy::weakening::{self, KEEP_VOLUMES, Weakening};

/// Everything that was found, and what became of it.
pub(crate) struct PolicySelection {
    pub(crate) candidates: Vec<Candidate>,
    /// Why the policies of the cluster are unknown, if they count. No chaos is then allowed.
    pub(crate) list_error: Option<String>,
    pub(crate) origin: PolicyOrigin,
    /// Whether the policies only add up.
    pub(crate) adds_up: bool,
    backup_defaults: Vec<Object>,
    /// The names of the built-in policies that apply although a policy of their name tries to relax them.
    pub(crate) unrelaxed: Vec<String>,
}

impl PolicySelection {
    /// # Errors
    /// Fails if two policies of the repository would apply under one name.
    pub(crate) fn of(given: &PolicyOverride, world: WorldPolicies) -> anyhow::Result<Self> {
        let is_unknown = world.is_unknown();
        let WorldPolicies { found, untold } = world;
        let has_own = is_unknown || found.iter().any(|object| object.is(GROUP, POLICY));
        let defaults = given.defaults().map_or_else(|| backup_defaults(&found), <[Object]>::to_vec);
        let mut selection = Self {
            candidates: Vec::new(),
            list_error: untold.filter(|_| !given.replaces_cluster()),
            origin: match (given.has_policies(), has_own) {
                (true, _) => PolicyOrigin::Given,
                (false, true) => PolicyOrigin::World,
                (false, false) => PolicyOrigin::Shipped,
            },
            adds_up: given.baseline.is_some(),
            backup_defaults: with_added(defaults, &backup_defaults(&given.added)),
            unrelaxed: Vec::new(),
        };
        let of_world =
            if given.is_own_world { PolicySource::Repository } else { PolicySource::Cluster };
        if let Some(edition) = given.baseline {
            let mut others: Vec<(Object, PolicySource)> =
                found.into_iter().map(|object| (object, of_world)).collect();
            let named = given.named.iter().chain(&given.added);
            others.extend(named.map(|object| (object.clone(), PolicySource::Named)));
            selection.add_up(edition, others, given, has_own)?;
        } else {
            selection.replace_in_turn(given, found, of_world, has_own)?;
        }
        Ok(selection)
    }

    fn push(&mut self, object: Object, source: PolicySource, set_aside: Option<SetAside>) {
        if !object.is(GROUP, backup::KIND) {
            self.candidates.push(Candidate { object, source, set_aside, is_besides: false });
        }
    }

    /// Adds a policy that applies together with those of its name.
    fn push_besides(&mut self, object: Object, source: PolicySource) {
        let is_besides = self.namesakes(&object).next().is_some();
        self.candidates.push(Candidate { object, source, set_aside: None, is_besides });
    }

    /// Adds an object in the place of those of its name from other sources.
    fn push_instead(&mut self, object: Object, source: PolicySource) {
        for other in &mut self.candidates {
            if other.set_aside.is_none() && is_namesake(&other.object, &object) {
                other.set_aside = Some(SetAside::ReplacedByNamesake(source));
            }
        }
        self.push(object, source, None);
    }

    pub(crate) fn applied(&self) -> impl Iterator<Item = &Candidate> {
        self.candidates.iter().filter(|candidate| candidate.set_aside.is_none())
    }

    fn namesakes<'s>(&'s self, object: &'s Object) -> impl Iterator<Item = &'s Candidate> {
        self.applied().filter(|other| is_namesake(&other.object, object))
    }

    /// Returns the objects of the repository that are not yet among the candidates, and can apply. Records the others.
    /// Exemptions apply only if the cluster has no policy, as in a snapshot from before the installation.
    fn unsynced<'g>(
        &mut self,
        given: &'g PolicyOverride,
        cluster_has_policy: bool,
    ) -> Vec<&'g Object> {
        let mut unsynced = Vec::new();
        for object in given.repository.objects().filter(|_| !given.is_own_world) {
            let is_known = self.candidates.iter().any(|other| {
                other.source != PolicySource::BuiltIn && is_same(&other.object, object)
            });
            if is_known || !object.is(GROUP, POLICY) && !object.is(GROUP, EXEMPTION) {
                continue;
            }
            let set_aside = if given.replaces_cluster() {
                SetAside::ReplacedByAll(PolicySource::Named)
            } else if !given.expects_sync {
                SetAside::NotInCluster
            } else if PolicySet::compile([object]).is_err() {
                SetAside::Invalid
            } else if object.is(GROUP, EXEMPTION) && cluster_has_policy {
                SetAside::ExemptionNotSynced
            } else {
                unsynced.push(object);
                continue;
            };
            self.push(object.clone(), PolicySource::Repository, Some(set_aside));
        }
        unsynced
    }

    /// Selects as the releases before the first edition do.
    fn replace_in_turn(
        &mut self,
        given: &PolicyOverride,
        found: Vec<Object>,
        of_world: PolicySource,
        has_own: bool,
    ) -> anyhow::Result<()> {
        let by_named = given.has_policies().then_some(SetAside::ReplacedByAll(PolicySource::Named));
        let by_any = by_named.or(has_own.then_some(SetAside::ReplacedByAll(of_world)));
        for object in built_in_policies(None)? {
            self.push(object, PolicySource::BuiltIn, by_any);
        }
        for object in
            found.into_iter().filter(|object| by_named.is_none() || !given.named.contains(object))
        {
            self.push(object, of_world, by_named);
        }
        for object in given.named.iter().filter(|_| given.has_policies()) {
            self.push(object.clone(), PolicySource::Named, None);
        }
        for object in &given.added {
            self.push_instead(object.clone(), PolicySource::Named);
        }

        // Nothing shows that the policies of the repository will reach the cluster, so they remove none of its limits.
        let mut replacing = PolicyFiles::default();
        let mut besides = Vec::new();
        for object in self.unsynced(given, has_own) {
            let in_force: Vec<&Object> =
                self.namesakes(object).map(|other| &other.object).collect();
            if given.added.iter().any(|added| is_namesake(added, object)) {
                let replaced = SetAside::ReplacedByNamesake(PolicySource::Named);
                self.push(object.clone(), PolicySource::Repository, Some(replaced));
            } else if weakening::find(&in_force, &[object]).is_empty() {
                replacing.merge(given.repository.only(object));
            } else {
                besides.push(object);
            }
        }
        replacing.validate().context(
            "the policies of the repository cannot apply together; correct them, or check only the paths of this cluster",
        )?;
        for object in replacing.objects() {
            self.push_instead(object.clone(), PolicySource::Repository);
        }
        for object in besides {
            self.push_besides(object.clone(), PolicySource::Repository);
        }
        Ok(())
    }

    /// Applies everything. Only a policy that gives a reason takes the place of the built-in one of its name.
    fn add_up(
        &mut self,
        edition: Edition,
        others: Vec<(Object, PolicySource)>,
        given: &PolicyOverride,
        cluster_has_policy: bool,
    ) -> anyhow::Result<()> {
        let built_in = built_in_policies(Some(edition))?;
        for object in &built_in {
            self.push(object.clone(), PolicySource::BuiltIn, None);
        }
        for (object, source) in others {
            self.add(object, source, &built_in)?;
        }
        for object in self.unsynced(given, cluster_has_policy) {
            self.add(object.clone(), PolicySource::Repository, &built_in)?;
        }
        Ok(())
    }

    fn add(
        &mut self,
        mut object: Object,
        source: PolicySource,
        built_in: &[Object],
    ) -> anyhow::Result<()> {
        // A file can be both named and among the checked ones.
        if self
            .candidates
            .iter()
            .any(|other| other.source != PolicySource::BuiltIn && other.object == object)
        {
            return Ok(());
        }
        // An invalid object must reach the compiler, which reports it.
        if !object.is(GROUP, POLICY) || PolicySet::compile([&object]).is_err() {
            let same = self.applied().find(|other| is_same(&other.object, &object));
            let set_aside = same.map(|other| SetAside::Covered(other.source));
            self.push(object, source, set_aside);
            return Ok(());
        }
        let position = built_in.iter().position(|own| is_namesake(own, &object));
        if let Some(position) = position.filter(|_| Edition::of(&object).is_some()) {
            // It stands for an enforced policy, so its Audit mode, which is for the cluster, must not open the gate.
            let enforced = as_enforced(&object)?;
            // No command keeps volumes, so that setting makes no difference here.
            let is_laxer = |lost: &Weakening<'_>| lost.parts != [KEEP_VOLUMES];
            if reason_of(&object).is_some() {
                self.candidates[position].set_aside = Some(SetAside::ReplacedByNamesake(source));
                object = enforced;
            } else if weakening::find(&[&built_in[position]], &[&enforced]).iter().any(is_laxer) {
                self.unrelaxed.push(object.reference().name.clone());
            }
        }
        let mut stricter = None;
        for other in self.namesakes(&object) {
            if covers(&other.object, &object)? {
                stricter = Some(other.source);
            }
        }
        match stricter {
            Some(other) => self.push(object, source, Some(SetAside::Covered(other))),
            None => self.push_besides(object, source),
        }
        Ok(())
    }

    /// Returns the objects that apply, and the real names of those that got another to compile beside their namesakes.
    fn with_unique_names(&self) -> anyhow::Result<(Vec<Object>, BTreeMap<String, String>)> {
        let mut objects = Vec::new();
        let mut real_names = BTreeMap::new();
        for (position, candidate) in self.applied().enumerate() {
            if !candidate.is_besides {
                objects.push(candidate.object.clone());
                continue;
            }
            let name = format!("{} {position}", candidate.name());
            let mut value = candidate.object.value().clone();
            value["metadata"]["name"] = name.as_str().into();
            objects.push(Object::new(value)?);
            real_names.insert(name, candidate.name().to_owned());
        }
        Ok((objects, real_names))
    }

    /// # Errors
    /// Fails if an object that applies does not compile, listing every problem.
    pub(crate) fn compile(&self) -> anyhow::Result<ActivePolicies> {
        let (objects, real_names) = self.with_unique_names()?;
        let set = match &self.list_error {
            Some(cause) => PolicySet::unknown(cause),
            None => compile(&objects)?.with_names(&real_names),
        };
        Ok(ActivePolicies { set, origin: self.origin, defaults: self.backup_defaults.clone() })
    }

    /// Like [`Self::compile`], but treats an invalid object as the webhook does.
    pub(crate) fn in_force(&self) -> anyhow::Result<PolicySet> {
        let (objects, real_names) = self.with_unique_names()?;
        Ok(PolicySet::in_force(&objects).with_names(&real_names))
    }

    /// Returns the names of the objects that were found in a cluster or a file, and that others of any name replace.
    pub(crate) fn replaced_names(&self) -> impl Iterator<Item = &str> {
        let is_replaced = |candidate: &&Candidate| {
            candidate.source != PolicySource::BuiltIn
                && matches!(
                    candidate.set_aside,
                    Some(SetAside::ReplacedByAll(_) | SetAside::NotInCluster)
                )
        };
        self.candidates.iter().filter(is_replaced).map(Candidate::name)
    }

    /// Whether a policy or an Exemption applies that is only among the checked files.
    pub(crate) fn uses_repository(&self) -> bool {
        self.applied().any(|candidate| candidate.source == PolicySource::Repository)
    }

    /// Says where the result differs from what the cluster or the files alone would give.
    pub(crate) fn remarks(&self, has_cluster: bool) -> Vec<String> {
        let mut remarks = Vec::new();
        let own = self.applied().filter(|candidate| candidate.source == PolicySource::Repository);
        let own = short_list(own.map(Candidate::name));
        if has_cluster && !own.is_empty() && !self.adds_up {
            remarks.push(format!(
                "note: these of the repository apply too, because the cluster lacks them or has another version: {own}"
            ));
        }
        let unsynced = self
            .candidates
            .iter()
            .filter(|candidate| candidate.set_aside == Some(SetAside::ExemptionNotSynced));
        let unsynced = short_list(unsynced.map(Candidate::name));
        if !unsynced.is_empty() {
            remarks.push(format!(
                "note: these Exemptions apply once they have synced, and you have replaced the snapshot if you use one: {unsynced}"
            ));
        }
        for built_in in self.applied().filter(|candidate| candidate.source == PolicySource::BuiltIn)
        {
            if self.unrelaxed.iter().any(|name| name == built_in.name()) {
                remarks.push(format!(
                    "note: your policy {} allows more than the built-in one, which still applies; to replace that, give yours the annotation `{RELAXED_BECAUSE}` with a reason",
                    built_in.name()
                ));
            }
        }
        remarks
    }
}

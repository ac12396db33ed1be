//! The one source of the policies that a command judges with: which apply, where each is from, and
//! which are set aside.
//!
//! They add up. Only a policy that starts from the baseline and gives a reason replaces a built-in one.

use std::collections::BTreeMap;

use super::location::PolicyOrigin;
use super::policies::{ActivePolicies, PolicyOverride, WorldPolicies, backup_defaults, compile};
use super::policy_candidates::{Candidate, SetAside, covers, is_namesake, is_same};
use crate::api::policy::edition::Edition;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::backup;
use crate::base::object::{Object, short_list};
use crate::base::source::PolicySource;
use crate::gate::weakened_policies::{RELAXED_BECAUSE, as_enforced, reason_of};
use crate::guard::policy::weakening::{self, KEEP_VOLUMES, Weakening};
use crate::guard::policy::{PolicySet, built_in_policies};

/// Everything that was found, and what became of it.
pub(crate) struct PolicySelection {
    pub(crate) candidates: Vec<Candidate>,
    /// Why the policies of the cluster are unknown, if they count. No chaos is then allowed.
    pub(crate) list_error: Option<String>,
    pub(crate) origin: PolicyOrigin,
    backup_defaults: Vec<Object>,
    /// The names of the built-in policies that apply although a policy of their name tries to relax them.
    unrelaxed: Vec<String>,
}

/// Whether a policy is meant to relax a built-in one, but does not start from its limits.
fn is_replacement_without_edition(object: &Object) -> bool {
    built_in_policies().iter().any(|built_in| is_namesake(built_in, object))
        && reason_of(object).is_some()
        && Edition::of(object).is_none()
}

impl PolicySelection {
    pub(crate) fn of(given: &PolicyOverride, world: WorldPolicies) -> Self {
        let is_unknown = world.is_unknown();
        let WorldPolicies { found, untold } = world;
        let has_own = is_unknown || found.iter().any(|object| object.is(GROUP, POLICY));
        let defaults = given.defaults().map_or_else(|| backup_defaults(&found), <[Object]>::to_vec);
        let mut selection = Self {
            candidates: Vec::new(),
            list_error: untold,
            origin: match (given.has_policies(), has_own) {
                (true, _) => PolicyOrigin::Given,
                (false, true) => PolicyOrigin::World,
                (false, false) => PolicyOrigin::Shipped,
            },
            backup_defaults: defaults,
            unrelaxed: Vec::new(),
        };

        for object in built_in_policies() {
            selection.push(object.clone(), PolicySource::BuiltIn, None);
        }

        let of_world =
            if given.is_own_world { PolicySource::Repository } else { PolicySource::Cluster };
        for object in found {
            selection.add(object, of_world);
        }
        for object in &given.named {
            selection.add(object.clone(), PolicySource::Named);
        }
        for object in selection.unsynced(given, has_own) {
            selection.add(object.clone(), PolicySource::Repository);
        }
        selection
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
            let set_aside = if !given.expects_sync {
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

    fn add(&mut self, mut object: Object, source: PolicySource) {
        // A file can be both named and among the checked ones.
        if self
            .candidates
            .iter()
            .any(|other| other.source != PolicySource::BuiltIn && other.object == object)
        {
            return;
        }
        // An invalid object must reach the compiler, which reports it.
        if !object.is(GROUP, POLICY) || PolicySet::compile([&object]).is_err() {
            let same = self.applied().find(|other| is_same(&other.object, &object));
            let set_aside = same.map(|other| SetAside::Covered(other.source));
            self.push(object, source, set_aside);
            return;
        }

        // The built-in policies are the first candidates.
        let built_in = built_in_policies();
        let position = built_in.iter().position(|own| is_namesake(own, &object));
        if let Some(position) = position.filter(|_| Edition::of(&object).is_some()) {
            // It stands for an enforced policy, so its Audit mode, which is for the cluster, must not open the gate.
            let enforced = as_enforced(&object);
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
            if covers(&other.object, &object) {
                stricter = Some(other.source);
            }
        }
        match stricter {
            Some(other) => self.push(object, source, Some(SetAside::Covered(other))),
            None => self.push_besides(object, source),
        }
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

    /// Whether a policy or an Exemption applies that is only among the checked files.
    pub(crate) fn uses_repository(&self) -> bool {
        self.applied().any(|candidate| candidate.source == PolicySource::Repository)
    }

    /// Says where the result differs from what the cluster or the files alone would give.
    pub(crate) fn remarks(&self) -> Vec<String> {
        let mut remarks = Vec::new();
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
        for policy in
            self.candidates.iter().filter(|policy| is_replacement_without_edition(&policy.object))
        {
            remarks.push(format!(
                "warning: your policy {} lacks `edition: 2027`, so the built-in one still applies here; in a cluster yours replaces it, and keeps none of its limits",
                policy.name()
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

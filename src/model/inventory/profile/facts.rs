//! Evaluates a DatabaseProfile for one database. A fact that cannot be determined takes its worst
//! value.

use std::sync::Arc;
use std::time::Duration;

use super::groups::ProfileMatch;
use super::quorum::Quorums;
use crate::base::object::Object;
use crate::model::inventory::backups::records::CompletedOperation;
use crate::model::inventory::cache::world::World;
use crate::model::inventory::database::release::{DatabaseRelease, ReleaseMember};
use crate::model::inventory::database::role::annotated_primaries;
use crate::model::inventory::profile::{
    Bindings, Evaluator, Expression, MemberSelector, MemberView, Profile, ProfileFacts, Related,
    Resource, ResourceKind,
};
use crate::model::inventory::{BackupFacts, BackupSource, Database, PodId, Unseen, Writer, to_u32};

/// Assumption of a database whose size is only the number of its pods.
const NONE_MISSING: &str = "no member is missing, because its desired size is unknown";

/// The inputs of a profile's expressions for one database.
pub(in crate::model::inventory) struct ProfileContext<'c> {
    pub(crate) profile: &'c Arc<Profile>,
    name: &'c str,
    pub(crate) release: &'c DatabaseRelease<'c>,
    pub(in crate::model::inventory) evaluator: &'c Evaluator,
    /// The members, sorted by ID. `views` and `resources` are in the same order.
    pub(crate) members: Vec<ReleaseMember<'c>>,
    views: Vec<MemberView<'c>>,
    resources: Vec<Resource<'c>>,
    /// The different values in `resources`. There is at least one.
    distinct: Vec<Resource<'c>>,
    related: Result<Related<'c>, String>,
    /// The leaders, once they are determined.
    leaders: Vec<MemberView<'c>>,
}

impl<'c> ProfileContext<'c> {
    pub(crate) fn new(
        world: &World<'c>,
        release: &'c DatabaseRelease<'c>,
        matched: &'c ProfileMatch<'c>,
        evaluator: &'c Evaluator,
    ) -> Self {
        let mut members: Vec<ReleaseMember<'c>> = release.members().collect();
        members.sort_by_key(|it| it.id);
        let nodes = &world.store.nodes;
        let view = |member: &ReleaseMember<'c>| MemberView { pod: member.pod, nodes };
        let resource = |member: &ReleaseMember<'c>| match &matched.profile.resource {
            Some(kind) => {
                let name = resource_name(matched.profile, kind, member, view(member), evaluator)?;
                world.custom_resource(kind, release.namespace(), &name)
            }
            None => Ok(None),
        };
        let resources: Vec<Resource<'c>> = members.iter().map(resource).collect();
        let mut distinct = resources.clone();
        distinct.sort_by_key(name_of);
        distinct.dedup_by_key(|it| name_of(it));
        if distinct.is_empty() {
            let kind = matched.profile.resource.as_ref();
            let named = |kind| world.custom_resource(kind, release.namespace(), &matched.name);
            distinct.push(kind.map_or(Ok(None), named));
        }
        Self {
            profile: matched.profile,
            name: &matched.name,
            release,
            evaluator,
            views: members.iter().map(view).collect(),
            related: world.related(&matched.profile.related, release.namespace()),
            leaders: Vec::new(),
            members,
            resources,
            distinct,
        }
    }

    /// Returns the state of the database and its desired size.
    pub(crate) fn database(&mut self, world: &World<'_>, mut backups: Database) -> (Database, u32) {
        let mut errors = Vec::new();
        let writer = record(self.writer(world), &mut errors);
        let writer = writer.unwrap_or_else(|| self.unknown_writer());
        self.leaders = self.leader_views(&writer);
        let standbys = record(self.standbys(&writer), &mut errors).unwrap_or_default();
        let quorums = self.quorums(&mut errors);
        let size = quorums.size;
        let doubt = errors.first().map(|it| self.describe(it));
        let mut or_error = |result: Result<Option<String>, String>| {
            let described = result.as_ref().err().map(|it| self.describe(it));
            record(result, &mut errors).flatten().or(described)
        };
        let unhealthy = or_error(self.unhealthy());
        let busy = or_error(self.busy());
        let lag = record(self.lag(), &mut errors).flatten();
        self.add_backup(&mut backups.backup_facts, &mut errors);
        let workloads = &self.release.workloads;
        let database = Database {
            engine: self.profile.engine.clone(),
            recognised_by: format!("the profile {}", self.profile.name),
            doubt,
            writer,
            standbys,
            quorum: quorums.quorum,
            unhealthy,
            operation: busy.or(backups.operation),
            warning: quorums.warning().map(|warning| self.describe(&warning)),
            paused: workloads.iter().all(|it| it.set.is_scaled_to_zero()),
            lag,
            profile: Some(Box::new(self.facts(quorums, errors))),
            ..backups
        };
        (database, size)
    }

    /// Returns the custom resource of the database, if it has exactly one.
    pub(in crate::model::inventory) fn sole_resource(&self) -> Option<&'c Object> {
        let mut found = self.distinct.iter().flatten().flatten();
        found.next().filter(|_| found.next().is_none()).copied()
    }

    /// Returns the name of the database that this one is a part of.
    pub(in crate::model::inventory) fn part_of(&self) -> Result<Option<String>, String> {
        let names = self.each(self.profile.part_of.as_ref(), Evaluator::text)?;
        Ok(names.into_iter().find(|name| !name.is_empty()))
    }

    fn facts(&self, quorums: Quorums, mut errors: Vec<String>) -> ProfileFacts {
        let synchronous = self.counts(self.profile.synchronous.as_ref(), quorums.size);
        let synchronous = record(synchronous, &mut errors).unwrap_or_default();
        let assumptions = self.profile.assumptions.iter().filter(|assumption| {
            record(self.applies(assumption.when.as_ref()), &mut errors).unwrap_or(true)
        });
        let mut assumptions: Vec<String> =
            assumptions.map(|assumption| assumption.text.clone()).collect();
        if quorums.is_size_assumed {
            assumptions.push(NONE_MISSING.to_owned());
        }
        let owners = self.release.workloads.iter().map(|it| &it.set.owner);
        let kinds = owners.map(|it| (it.api_group.clone(), it.kind.clone()));
        let mut workload_kinds: Vec<_> = kinds.collect();
        workload_kinds.dedup();
        let resources = self.distinct.iter().flatten().flatten();
        ProfileFacts {
            profile: Arc::clone(self.profile),
            name: self.name.to_owned(),
            workload_kinds,
            voter_sets: quorums.voter_sets,
            down: quorums.down,
            is_multi_primary: self.is_multi_primary() == Ok(true),
            synchronous: synchronous.into_iter().flatten().max(),
            assumptions,
            resources: resources.map(|it| it.reference().name.clone()).collect(),
            errors,
        }
    }

    fn describe(&self, error: &str) -> String {
        format!("in the profile {}, {error}", self.profile.name)
    }

    /// Evaluates an expression once for each custom resource of the database.
    fn each<'a, T>(
        &'a self,
        expression: Option<&'a Expression>,
        evaluate: impl Fn(&Evaluator, &'a Expression, Bindings<'a>) -> Result<T, String>,
    ) -> Result<Vec<T>, String> {
        let Some(expression) = expression else {
            return Ok(Vec::new());
        };
        let bindings = self.distinct.iter().map(|resource| self.bindings(resource));
        let results = bindings.map(|it| evaluate(self.evaluator, expression, it));
        // A scan of `related` can be long, and has the same result for every resource.
        if expression.reads_related() && !expression.reads_resource() {
            return results.take(1).collect();
        }
        results.collect()
    }

    /// Evaluates an expression that reads `voters`, once for each custom resource.
    pub(crate) fn counts(
        &self,
        expression: Option<&Expression>,
        voters: u32,
    ) -> Result<Vec<Option<u32>>, String> {
        self.each(expression, |evaluator, expression, bindings| {
            evaluator.count(expression, Bindings { voters, ..bindings })
        })
    }

    /// Whether a condition is absent, or holds for any custom resource of the database.
    pub(super) fn applies(&self, when: Option<&Expression>) -> Result<bool, String> {
        Ok(when.is_none() || self.each(when, Evaluator::boolean)?.contains(&true))
    }

    fn bindings<'a>(&'a self, resource: &'a Resource<'a>) -> Bindings<'a> {
        Bindings {
            members: Some(&self.views),
            resource: Some(resource),
            related: Some(&self.related),
            leaders: Some(&self.leaders),
            database: self.name,
            ..Bindings::default()
        }
    }

    /// Returns the variables for an expression about each member, in the order of `members`.
    pub(super) fn member_bindings(&self) -> impl Iterator<Item = Bindings<'_>> {
        self.views
            .iter()
            .zip(&self.resources)
            .map(|(view, resource)| Bindings { pod: Some(view), ..self.bindings(resource) })
    }

    fn leader_views(&self, writer: &Writer) -> Vec<MemberView<'c>> {
        let leads = |id| matches!(writer, Writer::Known(leaders) if leaders.contains(&id));
        let members = self.members.iter().zip(&self.views);
        members.filter(|(member, _)| leads(member.id)).map(|(_, view)| *view).collect()
    }

    pub(in crate::model::inventory) fn select(
        &self,
        selector: &MemberSelector,
    ) -> Result<Vec<PodId>, String> {
        let mut selected = Vec::new();
        for (member, bindings) in self.members.iter().zip(self.member_bindings()) {
            let holds = |it| self.evaluator.boolean(it, bindings);
            if selector.labels.matches(&member.pod.labels)
                && selector.expression.as_ref().map_or(Ok(true), holds)?
            {
                selected.push(member.id);
            }
        }
        Ok(selected)
    }

    fn probable_writer(&self) -> Option<PodId> {
        let first =
            self.members.iter().min_by_key(|it| crate::model::inventory::database::ordinal(it.pod));
        first.map(|it| it.id)
    }

    fn unknown_writer(&self) -> Writer {
        Writer::Unknown { probable: self.probable_writer() }
    }

    fn is_multi_primary(&self) -> Result<bool, String> {
        let all_write = self.each(self.profile.multi_primary.as_ref(), Evaluator::boolean)?;
        Ok(!all_write.is_empty() && !all_write.contains(&false))
    }

    fn writer(&self, world: &World<'_>) -> Result<Writer, String> {
        let selector = if self.is_multi_primary()? { None } else { self.profile.leader.as_ref() };
        let mut leaders = selector.map_or(Ok(Vec::new()), |it| self.select(it))?;
        let is_required = selector.is_some() && !self.profile.leader_is_optional;
        if let ([only], true) = (self.members.as_slice(), self.release.size <= 1) {
            return Ok(Writer::Known(vec![only.id]));
        }
        if leaders.is_empty() && is_required {
            return Ok(self.unknown_writer());
        }
        leaders.extend(annotated_primaries(self.release, world));
        leaders.sort_unstable();
        leaders.dedup();
        Ok(if leaders.is_empty() {
            Writer::Any { probable: self.probable_writer() }
        } else {
            Writer::Known(leaders)
        })
    }

    fn standbys(&self, writer: &Writer) -> Result<Vec<PodId>, String> {
        let mut standbys = match &self.profile.standbys {
            Some(selector) => self.select(selector)?,
            None => self.members.iter().map(|it| it.id).collect(),
        };
        if let Writer::Known(leaders) = writer {
            standbys.retain(|it| !leaders.contains(it));
        }
        Ok(standbys)
    }

    /// Returns the desired number of members, or `None` if the profile does not give it.
    pub(super) fn declared_size(&self) -> Result<Option<u32>, String> {
        let expression = self.profile.size.as_ref();
        let sizes = self.each(expression, Evaluator::count)?;
        let largest = sizes.iter().copied().flatten().max();
        if largest.is_none() || expression.is_some_and(Expression::reads_related) {
            return Ok(largest);
        }
        // A resource that is absent or understates its size still has the members that exist.
        let size = |(declared, resource): (Option<u32>, &Resource<'_>)| {
            let present = self.resources.iter().filter(|it| name_of(it) == name_of(resource));
            declared.unwrap_or(0).max(to_u32(present.count()))
        };
        let sizes = sizes.into_iter().zip(&self.distinct).map(size);
        Ok(Some(sizes.fold(0, u32::saturating_add)))
    }

    fn unhealthy(&self) -> Result<Option<String>, String> {
        let expression = self.profile.healthy.as_ref();
        let is_unhealthy = self.each(expression, Evaluator::boolean)?.contains(&false);
        let failed = expression.filter(|_| is_unhealthy);
        Ok(failed.map(|it| self.describe(&format!("{it} is false"))))
    }

    fn busy(&self) -> Result<Option<String>, String> {
        let reasons = self.each(self.profile.busy.as_ref(), Evaluator::text)?;
        Ok(reasons.into_iter().find(|it| !it.is_empty()))
    }

    fn lag(&self) -> Result<Option<Duration>, String> {
        let lags = self.each(self.profile.lag.as_ref(), Evaluator::duration)?;
        let lags: Option<Vec<Duration>> = lags.into_iter().collect();
        Ok(lags.and_then(|it| it.into_iter().max()))
    }

    /// Adds the backup that the profile reads.
    fn add_backup(&self, facts: &mut BackupFacts, errors: &mut Vec<String>) {
        let times = self.each(self.profile.last_backup.as_ref(), Evaluator::time);
        match times.map(|times| times.into_iter().min()) {
            Ok(None) => {}
            Ok(Some(None)) => facts.unseen = None,
            Ok(Some(finished_at)) => {
                let description =
                    format!("the backup that the profile {} reads", self.profile.name);
                facts.add(CompletedOperation { description, finished_at }, BackupSource::Declared);
            }
            Err(error) => {
                facts.unseen = Some(Unseen::Other(self.describe(&error)));
                errors.push(error);
            }
        }
    }
}

fn name_of<'w>(resource: &Resource<'w>) -> Result<Option<&'w str>, String> {
    let object = resource.clone()?;
    Ok(object.map(|it| it.reference().name.as_str()))
}

/// Returns the value, or adds the error to `errors`.
pub(in crate::model::inventory) fn record<T>(
    result: Result<T, String>,
    errors: &mut Vec<String>,
) -> Option<T> {
    result.map_err(|error| errors.push(error)).ok()
}

/// Returns the name of a member's custom resource.
fn resource_name(
    profile: &Profile,
    kind: &ResourceKind,
    member: &ReleaseMember<'_>,
    view: MemberView<'_>,
    evaluator: &Evaluator,
) -> Result<String, String> {
    if let Some(expression) = &kind.name {
        let bindings = Bindings { pod: Some(&view), ..Bindings::default() };
        return evaluator.text(expression, bindings);
    }
    let set = &member.workload.set;
    let mut owners = [Some(&set.owner), set.controller()].into_iter().flatten();
    let owner = owners.find(|it| it.resource() == (kind.group.as_str(), kind.kind.as_str()));
    let labelled = || member.pod.labels.get(profile.group_by.first()?);
    let name = owner.map(|it| it.name.as_str()).or_else(labelled);
    Ok(name.unwrap_or(&set.owner.name).to_owned())
}

//! Validates a DatabaseProfile, and reports how it fits a cluster.

use super::schema_errors;
use crate::base::object::{Object, Unreadable};
use crate::model::inventory::{Group, Inventory, Profile, ProfileFacts, Writer};

/// Maximum number of databases that a message names.
const MAX_LISTED: usize = 3;

/// Returns every error in a profile. Those that the schema finds come first and alone, because
/// others may follow from them.
pub(crate) fn profile_errors(object: &Object) -> Vec<Unreadable> {
    let errors = schema_errors(object);
    if !errors.is_empty() {
        return errors;
    }
    Profile::compile(object).err().unwrap_or_default()
}

/// The state of a profile that is in force.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct ProfileState {
    pub(crate) databases: usize,
    pub(crate) is_ready: bool,
    pub(crate) reason: &'static str,
    pub(crate) message: String,
}

/// Returns the state of a profile in an inventory that was built with it.
pub(crate) fn profile_state(object: &Object, inventory: &Inventory) -> ProfileState {
    let name = &object.reference().name;
    let groups = inventory.groups().map(|(_, group)| group);
    let groups = groups.filter_map(|group| Some((group, group.profile()?)));
    let matched: Vec<_> = groups.filter(|it| it.1.profile.name == *name).collect();
    let state = |is_ready, reason, message| ProfileState {
        databases: matched.len(),
        is_ready,
        reason,
        message,
    };
    let profile = match Profile::compile(object) {
        Ok(profile) => profile,
        Err(errors) => {
            let errors: Vec<String> = errors.iter().map(ToString::to_string).collect();
            return state(false, "ProfileInvalid", errors.join("; "));
        }
    };
    if profile.disabled {
        return state(true, "Disabled", "the profile is disabled".to_owned());
    }
    if let Some(message) = list_error(&profile, inventory) {
        return state(false, "ResourceUnreadable", message);
    }
    let problems: Vec<String> = matched.iter().filter_map(|it| problem(it.0, it.1)).collect();
    match (problems.split_at_checked(MAX_LISTED), &*problems) {
        (_, []) if matched.is_empty() => state(false, "NoMatch", no_match(&profile, inventory)),
        (_, []) => match matched.iter().find_map(|(group, _)| unmatched_rule(group)) {
            Some(message) => state(true, "RuleUnmatched", message),
            None => state(true, "Matched", "every fact was determined".to_owned()),
        },
        (Some((first, rest @ [_, ..])), _) => {
            let message = format!("{}; and {} more", first.join("; "), rest.len());
            state(false, "FactUnknown", message)
        }
        _ => state(false, "FactUnknown", problems.join("; ")),
    }
}

/// Explains why a custom resource cannot be read, and which RBAC rule that needs.
fn list_error(profile: &Profile, inventory: &Inventory) -> Option<String> {
    let (resource, reason) = profile.kinds().find_map(|resource| {
        Some((resource, inventory.list_error(&resource.group, &resource.kind)?))
    })?;
    let suffix = format!(".{}", resource.group);
    let mut tokens = reason.split([' ', ':', ',']);
    let plural = tokens.find_map(|it| it.strip_suffix(&suffix));
    let Some(plural) = resource.plural.as_deref().or(plural.filter(|name| *name != resource.kind))
    else {
        return Some(reason.to_owned());
    };
    Some(format!(
        "{reason}; firebreak needs the RBAC rule {{apiGroups: [{}], resources: [{plural}], verbs: [list, watch]}}",
        resource.group
    ))
}

fn problem(group: &Group, facts: &ProfileFacts) -> Option<String> {
    let database = group.database.as_ref()?;
    let has_no_leader = matches!(database.writer, Writer::Unknown { .. }) && !database.paused;
    let no_leader = has_no_leader.then_some("no healthy member matches spec.leader");
    let problem = facts.errors.first().map(String::as_str).or(no_leader)?;
    Some(format!("{group}: {problem}"))
}

fn unmatched_rule(group: &Group) -> Option<String> {
    let warning = group.database.as_ref()?.warning.as_ref()?;
    Some(format!("{group}: {warning}"))
}

/// Explains why a profile has no databases.
fn no_match(profile: &Profile, inventory: &Inventory) -> String {
    let mut pods = inventory.pods().map(|(_, pod)| pod);
    let Some(pod) = pods.find(|it| profile.members.matches(&it.labels)) else {
        return format!("no pod matches {}", profile.members);
    };
    let group = inventory.group(pod.group);
    match &group.database {
        _ if !profile.require_one_of.is_empty() && group.profile().is_none() => format!(
            "the matching pods belong to {group}; check that it meets an entry of spec.requireOneOf"
        ),
        Some(database) => format!(
            "the matching pods belong to {group}, which is recognized first by {}",
            database.recognised_by
        ),
        None => format!("the matching pods belong to {group}, and are finished or part of a Job"),
    }
}

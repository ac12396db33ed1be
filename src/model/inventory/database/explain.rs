//! Describes how the facts about a database were derived, and how many members it can lose.

use super::role::{ROLE_LABEL, is_primary_label};
use crate::model::inventory::profile::{
    Expression, Profile, ProfileFacts, QuorumCount, QuorumRule,
};
use crate::model::inventory::{Database, Group, Inventory, Writer};
use crate::operators::{BackupTool, DatabaseOperator};

/// The source of each fact about a database, as a phrase.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Sources {
    pub(crate) members: String,
    pub(crate) leader: String,
    pub(crate) standbys: String,
    pub(crate) quorum: String,
    pub(crate) health: String,
    pub(crate) lag: String,
    pub(crate) backup: String,
}

/// Names the sources of backups that need no operator.
fn other_backups() -> String {
    let tools: Vec<&str> = BackupTool::all().map(|tool| tool.name).collect();
    format!(
        "annotated CronJobs, VolumeSnapshots, {} and the annotation firebreak.dev/last-backup-time",
        tools.join(", ")
    )
}

impl Inventory {
    /// Returns the sources of the facts about a database.
    pub(crate) fn sources(&self, group: &Group, database: &Database) -> Sources {
        match (&database.profile, DatabaseOperator::of_database(group)) {
            (Some(facts), _) => profile_sources(facts),
            (None, Some(DatabaseOperator { kind, sources, .. })) => Sources {
                members: database.recognised_by.clone(),
                leader: sources.leader.to_owned(),
                standbys: "the members that the operator can promote".to_owned(),
                quorum: sources.quorum.to_owned(),
                health: format!("the status of the {kind}, and its backups and restores"),
                lag: format!("the status of the {kind}, if it reports one"),
                backup: sources.backup.to_owned(),
            },
            (None, None) => Sources {
                members: database.recognised_by.clone(),
                leader: self.plain_leader_source(group, database),
                standbys: "the other members with data, if the primary can fail over".to_owned(),
                quorum: format!("the replication model of {}", database.engine),
                health: "its workloads, and running backups and restores".to_owned(),
                lag: "not reported without a profile".to_owned(),
                backup: other_backups(),
            },
        }
    }

    fn plain_leader_source(&self, group: &Group, database: &Database) -> String {
        match &database.writer {
            Writer::Known(_) if group.members.len() == 1 => "it is the only member".to_owned(),
            Writer::Known(primaries) => {
                let mut labels = primaries.iter().flat_map(|id| self.pod(*id).labels.iter());
                match labels.find(|(key, value)| is_primary_label(key, value)) {
                    Some((key, value)) => format!("the label {key}={value}"),
                    None => format!("the annotation {ROLE_LABEL}, or its component in the chart"),
                }
            }
            Writer::Any { .. } => "its members elect one, and no label marks it".to_owned(),
            Writer::Unknown { .. } => format!(
                "no label marks a healthy primary; set {ROLE_LABEL}, or write a DatabaseProfile"
            ),
        }
    }
}

fn profile_sources(facts: &ProfileFacts) -> Sources {
    let profile = &*facts.profile;
    let or = |expression: Option<&Expression>, default: &str| {
        expression.map_or_else(|| default.to_owned(), ToString::to_string)
    };
    let rules: Vec<String> = profile.quorum.iter().map(rule_source).collect();
    Sources {
        members: members_source(profile, &facts.resources),
        leader: match &profile.leader {
            Some(selector) => format!(
                "members that match {selector}{}",
                clause(", unless", profile.multi_primary.as_ref())
            ),
            None => "the profile names no leader".to_owned(),
        },
        standbys: match &profile.standbys {
            Some(selector) => format!("other members that match {selector}"),
            None => "all other members".to_owned(),
        },
        quorum: if rules.is_empty() { "a majority".to_owned() } else { rules.join("; ") },
        health: or(profile.healthy.as_ref(), "the profile has no `healthy`")
            + &clause("; busy if", profile.busy.as_ref()),
        lag: or(profile.lag.as_ref(), "the profile has no `lag`"),
        backup: match &profile.last_backup {
            Some(expression) => format!("{expression}, {}", other_backups()),
            None => other_backups(),
        },
    }
}

fn members_source(profile: &Profile, resources: &[String]) -> String {
    let origin = if profile.is_shipped { "shipped " } else { "" };
    let keys = [profile.group_by.as_slice(), &profile.shard_by].concat();
    let grouping = match (profile.group_by.as_slice(), keys.as_slice()) {
        ([], []) => "workload".to_owned(),
        ([], keys) => format!("workload, {}", keys.join(", ")),
        (_, keys) => keys.join(", "),
    };
    let resource = profile.resource.iter().map(|it| match resources {
        [] => format!("; no {} was found", it.kind),
        names => format!("; with {} {}", it.kind, names.join(", ")),
    });
    let required = profile.require_one_of.iter().map(ToString::to_string);
    [
        format!("the {origin}profile {}: pods that match {}", profile.name, profile.members),
        clause(" or are from the chart", profile.chart.as_ref()),
        clause(", with", required.reduce(|all, next| format!("{all} or {next}"))),
        format!(", grouped by {grouping}"),
        clause(" and joined to", profile.part_of.as_ref()),
        resource.collect(),
        clause("; not ready if", profile.down.as_ref()),
    ]
    .concat()
}

/// Returns the value after its introduction, or an empty string if there is none.
fn clause(introduction: &str, value: Option<impl std::fmt::Display>) -> String {
    value.map_or_else(String::new, |value| format!("{introduction} {value}"))
}

fn rule_source(rule: &QuorumRule) -> String {
    let count = match &rule.count {
        QuorumCount::Majority => "a majority".to_owned(),
        QuorumCount::AllBut(count) => format!("all but {count}"),
        QuorumCount::AtLeast(count) => format!("at least {count}"),
        QuorumCount::Expression(expression) => expression.to_string(),
    };
    count
        + &clause(" of those that match", rule.voters.as_ref())
        + &clause(", counted by", rule.count_by.as_ref())
        + &clause(", if", rule.when.as_ref())
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_operator_has_sources() {
        for operator in super::DatabaseOperator::all() {
            let sources = &operator.sources;
            assert!(
                ![sources.leader, sources.quorum, sources.backup].contains(&""),
                "{}",
                operator.name
            );
        }
    }
}

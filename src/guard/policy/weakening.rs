//! Finds what a new version of the policies may allow that the old one denied, whether or not any request shows it.
//!
//! Unknown is weaker: each part of an old policy must be held up by one new policy that is known to
//! be as strict about it, for as many pods. So policies can be renamed, split and merged.

use serde_json::Value;

use super::strictness::{describe, entries, quote, relaxations};
use super::{Enforcement, Policy, PolicySet};
use crate::api::policy::edition::effective_spec;
use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::base::object::Object;

/// An old policy that the new ones do not hold up.
pub(crate) struct Weakening<'o> {
    pub(crate) policy: &'o Object,
    /// The new policy of its name.
    pub(crate) successor: Option<&'o Object>,
    /// What may allow more, each as a clause such as "it changes limits.maxPods from 1 to 2".
    pub(crate) changes: Vec<String>,
    /// The paths of the parts that are not held up, such as `deletions` or `limits.maxPods`.
    pub(crate) parts: Vec<String>,
}

/// A valid policy, with every default filled in.
struct Terms<'o> {
    object: &'o Object,
    policy: Policy,
    spec: Value,
}

/// The part of a policy that holds in Audit mode too.
pub(crate) const KEEP_VOLUMES: &str = "deletions.keepVolumes";
const RULE: &str = "rule ";

/// Two versions of the policies.
struct Comparison<'o> {
    before: Vec<Terms<'o>>,
    after: Vec<Terms<'o>>,
    /// The names of the policies from which a new Exemption lifts something.
    exempted: Vec<&'o str>,
}

/// Compares the policies among these objects. An invalid one neither has nor holds up any part.
pub(crate) fn find<'o>(before: &[&'o Object], after: &[&'o Object]) -> Vec<Weakening<'o>> {
    if before == after {
        return Vec::new();
    }
    let policies = |all: &[&'o Object]| all.iter().filter_map(|object| Terms::of(object)).collect();
    let exemptions = after.iter().filter(|object| object.is(GROUP, EXEMPTION));
    let exempted = exemptions.flat_map(|object| entries(&object.value()["spec"]["policies"]));
    let comparison = Comparison {
        before: policies(before),
        after: policies(after),
        exempted: exempted.filter_map(Value::as_str).collect(),
    };
    comparison.before.iter().filter_map(|old| comparison.weakening(old)).collect()
}

impl<'o> Terms<'o> {
    fn of(object: &'o Object) -> Option<Self> {
        if !object.is(GROUP, POLICY) {
            return None;
        }
        let policy = PolicySet::compile([object]).ok()?.policies().first()?.clone();
        Some(Self { object, policy, spec: effective_spec(object) })
    }

    fn at(&self, path: &str) -> &Value {
        path.split('.').fold(&self.spec, |value, name| &value[name])
    }

    /// Returns the parts that can deny or warn, or that keep volumes.
    fn parts(&self) -> Vec<String> {
        let limits = self.spec["limits"].as_object().into_iter().flat_map(|limits| limits.keys());
        let rules = entries(&self.spec["rules"]).iter().filter_map(|rule| rule["name"].as_str());
        let teams = &self.policy.teams;
        let others = [
            ("windows", true),
            ("drains", true),
            ("suspectedChaos", self.spec["suspectedChaos"] != "Audit"),
            ("onBreach", self.spec["onBreach"] == "Abort" && self.spec["enforcement"] == "Deny"),
            ("teams", teams.isolate || teams.require_consent || !teams.second_person.is_empty()),
            ("deletions", true),
            ("updates", self.spec["updates"]["whenHarmful"] == "Deny"),
            (KEEP_VOLUMES, true),
        ];
        let others =
            others.into_iter().filter(|(_, is_set)| *is_set).map(|(path, _)| path.to_owned());
        let mut parts: Vec<String> =
            limits.map(|name| format!("limits.{name}")).chain(others).collect();
        parts.retain(|path| !matches!(self.at(path), Value::Null | Value::Bool(false)));
        parts.extend(rules.map(|name| format!("{RULE}{name}")));
        parts.retain(|part| part == KEEP_VOLUMES || self.enforcement(part) != Enforcement::Audit);
        parts
    }

    /// `deletions` and `teams` can have an enforcement of their own.
    fn enforcement(&self, part: &str) -> Enforcement {
        match self.spec[part]["enforcement"].as_str() {
            Some("Deny") => Enforcement::Deny,
            Some("Warn") => Enforcement::Warn,
            Some(_) => Enforcement::Audit,
            None => self.policy.enforcement,
        }
    }

    fn conditions(&self) -> impl Iterator<Item = &Value> {
        entries(&self.spec["matchConditions"]).iter().map(|condition| &condition["expression"])
    }

    /// Whether it is known to apply to every request that `other` applies to.
    fn includes(&self, other: &Self) -> bool {
        self.policy.protects.includes(&other.policy.protects)
            && self.conditions().all(|own| other.conditions().any(|given| given == own))
    }

    fn variable(&self, name: &str) -> &Value {
        let found =
            entries(&self.spec["variables"]).iter().find(|variable| variable["name"] == name);
        found.map_or(&Value::Null, |variable| &variable["expression"])
    }

    /// Returns the names of the variables that an expression may read, directly or not.
    fn variables_read_by(&self, expression: &Value) -> Vec<&str> {
        let mut text = expression.as_str().unwrap_or_default().to_owned();
        let mut read = Vec::new();
        // A variable can read only those before it.
        for variable in entries(&self.spec["variables"]).iter().rev() {
            let name = variable["name"].as_str().unwrap_or_default();
            let is_named = |rest: &str| {
                rest.strip_prefix('.').is_none_or(|field| field.trim_start().starts_with(name))
            };
            if text.split("variables").skip(1).any(is_named) {
                read.push(name);
                text = format!("{text} {}", variable["expression"].as_str().unwrap_or_default());
            }
        }
        read
    }

    /// Counts who may hit a primary: no chaos, the runs of sanctioned experiments, or all chaos.
    fn failovers(&self) -> usize {
        let is_allowed = |path: &str| self.at(path) == "WithHealthyStandby";
        if is_allowed("limits.database.primary") {
            2
        } else {
            usize::from(is_allowed("limits.database.primaryInRuns"))
        }
    }

    /// Returns the policies that decide whether it respects the budget of a primary.
    fn failover_judges<'t>(&'t self, all: &'t [Self]) -> Vec<&'t Self> {
        if self.policy.has_database_limits() {
            return vec![self];
        }
        all.iter().filter(|other| other.policy.enforcement >= self.policy.enforcement).collect()
    }
}

impl<'o> Comparison<'o> {
    fn weakening(&self, old: &Terms<'o>) -> Option<Weakening<'o>> {
        let is_namesake = |new: &Terms<'_>| new.policy.name == old.policy.name;
        let is_eligible = |new: &&Terms<'o>| {
            if is_namesake(new) {
                // Another copy that was there before says nothing about the one that is being changed.
                new.object == old.object
                    || self.before.iter().all(|other| other.object != new.object)
            } else {
                !self.is_exempted(new) || self.is_exempted(old)
            }
        };
        let successors: Vec<&Terms<'o>> = self.after.iter().filter(is_eligible).collect();
        let mut parts = old.parts();
        parts.retain(|part| successors.iter().all(|new| !self.changes(old, new, part).is_empty()));
        if parts.is_empty() {
            return None;
        }
        let successor = successors.into_iter().find(|new| is_namesake(new));
        let mut changes = Vec::new();
        for part in &parts {
            for change in successor.iter().flat_map(|new| self.changes(old, new, part)) {
                if !changes.contains(&change) {
                    changes.push(change);
                }
            }
        }
        Some(Weakening {
            policy: old.object,
            successor: successor.map(|new| new.object),
            changes,
            parts,
        })
    }

    fn is_exempted(&self, terms: &Terms<'_>) -> bool {
        self.exempted.contains(&terms.policy.name.as_str())
    }

    /// Describes why a new policy does not hold up a part of an old one. Returns nothing if it does.
    fn changes(&self, old: &Terms<'o>, new: &Terms<'o>, part: &str) -> Vec<String> {
        let mut changes = Vec::new();
        if !new.policy.protects.includes(&old.policy.protects) {
            let difference = describe("protects", &old.spec["protects"], &new.spec["protects"]);
            changes.push(format!("it narrows or changes protects: {difference}"));
        }
        if depends_on_conditions(new, part) {
            for added in new.conditions().filter(|own| old.conditions().all(|given| given != *own))
            {
                changes.push(format!("it now applies only if {}", quote(added)));
            }
        }
        if part == KEEP_VOLUMES {
            if new.at(part) != true {
                changes.push(describe(part, old.at(part), new.at(part)));
            }
            return changes;
        }
        let [from, to] = [old, new].map(|terms| terms.enforcement(part));
        if to < from {
            let is_own = from != old.policy.enforcement || to != new.policy.enforcement;
            let section = if is_own { format!("{part}.") } else { String::new() };
            changes.push(format!("it lowers {section}enforcement from {from:?} to {to:?}"));
        }
        match part.strip_prefix(RULE) {
            Some(name) => changes.extend(self.rule_changes(old, new, name)),
            None => changes.extend(relaxations(part, old.at(part), new.at(part))),
        }
        match part {
            "teams" => changes.extend(self.new_trust(old)),
            "limits.respectBudgets" => changes.extend(self.new_failovers(old, new)),
            _ => {}
        }
        // Another policy stops live chaos only for its own limits, so it cannot stand in here.
        if from == Enforcement::Deny && can_be_breached(part) {
            changes.extend(relaxations("onBreach", &old.spec["onBreach"], &new.spec["onBreach"]));
        }
        if binds_evictions(old, part) {
            changes.extend(relaxations("drains", &old.spec["drains"], &new.spec["drains"]));
        }
        changes
    }

    /// Whether an expression allows less is unknown, so a rule must stay as it is, with the variables that it reads.
    fn rule_changes(&self, old: &Terms<'o>, new: &Terms<'o>, name: &str) -> Vec<String> {
        let named = |terms: &Terms<'_>| {
            entries(&terms.spec["rules"]).iter().find(|rule| rule["name"] == name).cloned()
        };
        let rule = named(old).unwrap_or_default();
        // An Exemption selects a rule by its name or its reason.
        let is_same = |other: &Value| {
            other["expression"] == rule["expression"]
                && (!self.is_exempted(new)
                    || other["name"] == name && other["reason"] == rule["reason"])
        };
        if !entries(&new.spec["rules"]).iter().any(is_same) {
            let edited = named(new).unwrap_or_default();
            let field =
                if edited["expression"] == rule["expression"] { "reason" } else { "expression" };
            return vec![describe(
                &format!("the {field} of rule {name}"),
                &rule[field],
                &edited[field],
            )];
        }
        let read = old.variables_read_by(&rule["expression"]).into_iter();
        read.filter(|name| old.variable(name) != new.variable(name))
            .map(|name| {
                describe(&format!("variable {name}"), old.variable(name), new.variable(name))
            })
            .collect()
    }

    /// A namespace that any policy trusts is trusted under all of them.
    fn new_trust(&self, old: &Terms<'o>) -> Vec<String> {
        let mut changes = Vec::new();
        for trusting in &self.after {
            for namespace in &trusting.policy.teams.trusted_namespaces {
                let was_trusted = self.before.iter().any(|earlier| {
                    let protects = &earlier.policy.protects;
                    earlier.policy.teams.trusted_namespaces.contains(namespace)
                        && (protects.includes(&trusting.policy.protects)
                            || protects.includes(&old.policy.protects))
                });
                if !was_trusted {
                    let name = &trusting.policy.name;
                    changes.push(format!(
                        "policy {name} now has {namespace} in teams.trustedNamespaces"
                    ));
                }
            }
        }
        changes
    }

    /// A policy that allows a failover also waives the PodDisruptionBudget of the primary.
    fn new_failovers(&self, old: &Terms<'o>, new: &Terms<'o>) -> Vec<String> {
        let earlier = old.failover_judges(&self.before);
        let is_new = |judge: &&Terms<'o>| {
            let was_allowed = |other: &&Terms<'o>| {
                other.failovers() >= judge.failovers()
                    && (other.includes(judge) || other.includes(old))
            };
            judge.failovers() > 0 && !earlier.iter().any(was_allowed)
        };
        let judges = new.failover_judges(&self.after).into_iter().filter(is_new);
        judges
            .map(|judge| {
                format!(
                    "policy {} now allows a failover, which waives the budget of a primary",
                    judge.policy.name
                )
            })
            .collect()
    }
}

/// Whether a policy's match conditions limit the requests to which a part applies.
fn depends_on_conditions(terms: &Terms<'_>, part: &str) -> bool {
    match part {
        "deletions" | "updates" | KEEP_VOLUMES => false,
        "drains" => terms.policy.judges_maintenance_as_chaos(),
        _ => true,
    }
}

/// Whether live chaos can come to violate a part.
fn can_be_breached(part: &str) -> bool {
    part == "windows" || part.starts_with("limits.") || part.starts_with(RULE)
}

/// Whether `drains` decides what a part means for evictions.
fn binds_evictions(terms: &Terms<'_>, part: &str) -> bool {
    match part {
        "deletions" | "updates" | "teams" | "onBreach" | "suspectedChaos" => false,
        // These say whether maintenance may take the primary.
        "limits.database" | "limits.protected" => true,
        // Every policy has this part, also one that is only about deletions.
        "limits.effects" if entries(terms.at(part)).iter().any(|effect| effect == "Down") => false,
        _ => terms.policy.judges_maintenance_as_chaos(),
    }
}

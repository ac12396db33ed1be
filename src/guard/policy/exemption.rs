//! Exemptions: time-limited permissions, with a stated reason, to exceed specific limits.

use std::time::Duration;

use jiff::{SignedDuration, Timestamp};

use super::account::{matches_glob, matches_user};
use super::closed_windows::ClosedWindow;
use super::context::starts_later;
use super::{Policy, PolicyCase, PolicySet, Reason, Requester, Violation};
use crate::api::common::values::ActionName;
use crate::api::policy::GROUP;
use crate::api::policy::exemption::ExemptionScope;
use crate::api::policy::exemption::ExemptionSpec;
use crate::api::policy::permit;
use crate::base::advice::{Advice, advice, command};
use crate::base::identity::{self, APPROVER, AUTHOR};
use crate::base::object::{Object, ObjectRef, Unreadable};
use crate::base::request::User;
use crate::chaos::{Experiment, Lifetime};
use crate::guard::blast::BlastRadius;
use crate::model::inventory::{Group, GroupId, Inventory};

/// Maximum validity period of an exemption.
pub(crate) const MAX_VALIDITY: Duration = Duration::from_hours(30 * 24);

/// Value of `approvedBy` that `firebreak exempt` writes without `--approved-by`.
pub(crate) const NOT_APPROVED: &str = "not yet approved";

/// Annotation of a run's chaos object that names its SanctionedExperiment.
pub(crate) const EXPERIMENT_ANNOTATION: &str = "firebreak.dev/experiment";

/// Explanation and remedy for an experiment that keeps injecting faults on its own.
const KEEPS_INJECTING: &str = "the experiment would keep injecting faults after it expires; use a Schedule or a \
 SanctionedExperiment, whose runs are judged one by one";

/// Explanation and remedy for a fault that never ends.
const ENDLESS: &str = "the fault never ends; set a duration, or also permit DurationMissing";

/// Explanation and remedy for a fault that ends after the exemption does.
const OUTLASTS: &str =
    "the fault would still be active when it expires; extend the Exemption or shorten the duration";

/// A compiled Exemption.
#[derive(Debug, Clone, PartialEq)]
pub struct Exemption {
    /// Name of the exemption.
    pub(crate) name: String,
    spec: ExemptionSpec,
    only: ExemptionScope,
    pub(crate) created: Option<Timestamp>,
    pub(crate) author: Option<String>,
    pub(crate) approver: Option<String>,
    /// Whether a user other than its author has approved it.
    pub(super) has_second_person: bool,
}

impl Exemption {
    pub(super) fn compile(object: &Object, spec: ExemptionSpec) -> Result<Self, Vec<Unreadable>> {
        let mut errors = validate(object, &spec);
        if spec.overrides.is_some() {
            errors.extend(super::overrides::validate(object, &spec));
        }
        if !errors.is_empty() {
            return Err(errors);
        }
        Ok(Self {
            name: object.reference().name.clone(),
            only: spec.only.clone().unwrap_or_default(),
            spec,
            created: object
                .at(&["metadata", "creationTimestamp"])
                .and_then(|time| time.as_str()?.parse().ok()),
            author: object.annotation(AUTHOR).map(str::to_owned),
            approver: object.annotation(APPROVER).map(str::to_owned),
            has_second_person: identity::has_second_person(object, AUTHOR),
        })
    }

    pub(crate) fn spec(&self) -> &ExemptionSpec {
        &self.spec
    }

    /// Returns a copy that applies regardless of the user and, once it has started, also to chaos
    /// that started earlier.
    pub(super) fn for_live_chaos(&self, now: Timestamp) -> Self {
        let mut copy = self.clone();
        copy.spec.accounts = None;
        if self.is_active(now) {
            copy.spec.from.0 = Timestamp::MIN;
        }
        copy
    }

    /// Returns true if the exemption has started and has not expired.
    #[must_use]
    pub(crate) fn is_active(&self, now: Timestamp) -> bool {
        self.spec.from.0 <= now && now < self.spec.until.0
    }

    /// Returns true if the exemption lifts this violation. An exemption for a schedule or workflow
    /// also covers the runs and steps that it creates, which have other names and kinds.
    #[must_use]
    pub(crate) fn lifts(
        &self,
        violation: &Violation,
        case: &PolicyCase<'_>,
        parent: Option<&ObjectRef>,
    ) -> bool {
        let matches = |object: &ObjectRef| self.matches_object(object);
        self.covers_violation(violation, case.now)
            && self.matches_user(&case.request.user)
            && (matches(&named(case)) || ancestors(case, parent).any(matches))
            && self.is_in_scope(violation, case)
    }

    /// Whether the exemption lifts the violation of a request on `object` that destroys data of `group`.
    pub(super) fn lifts_deletion(
        &self,
        violation: &Violation,
        group: &Group,
        object: &ObjectRef,
        user: &User,
        now: Timestamp,
    ) -> bool {
        if self.spec.overrides.is_some() {
            return self.overrides_violation(violation, group, user, now);
        }
        let ExemptionScope { experiment, targets, actions } = &self.only;
        self.covers_violation(violation, now)
            && self.matches_user(user)
            && self.matches_object(object)
            && experiment.is_none()
            && actions.is_none()
            && targets.as_ref().is_none_or(|listed| listed.contains(&target_name(group)))
    }

    fn is_in_scope(&self, violation: &Violation, case: &PolicyCase<'_>) -> bool {
        let experiment = case.request.object.as_ref().and_then(experiment_of);
        self.only.experiment.as_deref().is_none_or(|name| Some(name) == experiment)
            && self.only.actions.as_ref().is_none_or(|listed| {
                let mut faults = case.experiment.faults.iter();
                faults.all(|fault| listed.contains(&ActionName(fault.action)))
            })
            && self.only.targets.as_ref().is_none_or(|listed| {
                let targets = exemption_targets(violation, case.blast, case.inventory);
                targets.iter().all(|target| listed.contains(target))
            })
    }

    /// Whether the exemption counts for nothing under this policy and for these targets, until a second
    /// person approves it.
    pub(super) fn awaits_approval(
        &self,
        policy: &str,
        targets: &[GroupId],
        policies: &PolicySet,
        inventory: &Inventory,
    ) -> bool {
        let covers = |guard: &Policy| {
            let mut groups = targets.iter().map(|id| inventory.group(*id));
            // Unknown targets may be anything.
            targets.is_empty() || groups.any(|group| guard.protects.covers(group, &[], inventory))
        };
        !self.has_second_person
            && policies.guarding_exemptions().any(|guard| guard.name == policy || covers(guard))
    }

    /// Returns a copy that starts and ends later by `shift`.
    pub(super) fn shifted(&self, shift: SignedDuration) -> Self {
        let mut copy = self.clone();
        for time in [&mut copy.spec.from.0, &mut copy.spec.until.0] {
            *time = time.checked_add(shift).unwrap_or(*time);
        }
        copy
    }

    pub(super) fn approval_hint(&self) -> Advice {
        approval_hint(&self.name)
    }

    /// Returns true if the exemption admits a requester although this window is closed.
    #[must_use]
    pub(super) fn opens_window(
        &self,
        window: &ClosedWindow,
        requester: Requester<'_>,
        now: Timestamp,
    ) -> bool {
        let ClosedWindow { policy, reason, blackouts, .. } = window;
        let limit = if *reason == Reason::Blackout { "windows.blackouts" } else { "windows.allow" };
        self.covers(policy, (reason.name(), limit), blackouts, now)
            && self.matches_object(requester.object)
            && self.matches_user(requester.user)
    }

    fn covers_violation(&self, violation: &Violation, now: Timestamp) -> bool {
        let Violation { policy, limit, blackouts, .. } = violation;
        self.covers(policy, (violation.reason_name(), limit), blackouts, now)
    }

    /// Returns true if the exemption is active under this policy, and permits the reason, the limit, or each of the
    /// blackouts by its name.
    fn covers(
        &self,
        policy: &str,
        (reason, limit): (&str, &str),
        blackouts: &[String],
        now: Timestamp,
    ) -> bool {
        if !self.is_active(now) || self.spec.policies.iter().all(|listed| listed != policy) {
            return false;
        }

        let permits = || self.spec.permits.iter().map(|listed| listed.0.as_str());
        let is_named = |blackout: &String| {
            let wanted = permit::of_blackout(blackout);
            permits().any(|listed| listed == wanted)
        };
        permits().any(|listed| permit::covers(listed, reason, limit))
            || !blackouts.is_empty() && blackouts.iter().all(is_named)
    }

    /// Returns an explanation if the experiment would outlast the exemption, unless
    /// `DurationMissing` is permitted. An experiment that keeps injecting faults on its own is
    /// never exempted, because it would never be judged again.
    fn outlived_by(&self, experiment: &Experiment, now: Timestamp) -> Option<&'static str> {
        if experiment.repeats_unchecked() {
            return Some(KEEPS_INJECTING);
        }
        let mut permits = self.spec.permits.iter();
        if permits.any(|it| it.0 == Reason::DurationMissing.name()) {
            return None;
        }
        let mut faults = experiment.faults.iter();
        faults.find_map(|it| match it.lifetime {
            Lifetime::Forever => Some(ENDLESS),
            // Each run of a schedule is judged when it is created.
            Lifetime::For(lasts) if !starts_later(experiment) => {
                let end = now.saturating_add(lasts).unwrap_or(Timestamp::MAX);
                (end > self.spec.until.0).then_some(OUTLASTS)
            }
            Lifetime::For(_) | Lifetime::Instant | Lifetime::Never => None,
        })
    }

    fn matches_object(&self, object: &ObjectRef) -> bool {
        let objects = &self.spec.objects;
        let any = |list: &Option<Vec<String>>, fits: &dyn Fn(&String) -> bool| {
            list.as_ref().is_none_or(|list| list.iter().any(fits))
        };
        any(&objects.kinds, &|kind| *kind == object.kind)
            && any(&objects.namespaces, &|name| *name == object.namespace)
            && any(&objects.names, &|pattern| matches_glob(pattern, &object.name))
    }

    fn matches_user(&self, user: &User) -> bool {
        let accounts = self.spec.accounts.as_ref();
        accounts.is_none_or(|accounts| matches_user(&accounts.allow, user))
    }
}

/// Marks a violation as lifted by the first exemption that applies. If an exemption nearly applies,
/// for example because the experiment would outlast it, adds that to the remedy.
pub(super) fn lift(
    violation: &mut Violation,
    policies: &PolicySet,
    case: &PolicyCase<'_>,
    parent: Option<&ObjectRef>,
) {
    let exemptions = policies.exemptions();
    let lifts = |it: &&Exemption| it.lifts(violation, case, parent);
    let matching = exemptions.iter().filter(lifts);
    let matching: Vec<&Exemption> = matching.collect();
    let mut obstacle = None;
    for exemption in matching {
        let reached = || case.blast.impacts.iter().map(|impact| impact.group).collect();
        let targets: Vec<GroupId> = violation.group.map_or_else(reached, |group| vec![group]);
        if exemption.awaits_approval(&violation.policy, &targets, policies, case.inventory) {
            obstacle = obstacle.or(Some((&exemption.name, exemption.approval_hint())));
            continue;
        }
        let Some(explanation) = exemption.outlived_by(case.experiment, case.now) else {
            violation.exempted_by = Some(exemption.name.clone());
            return;
        };
        obstacle = obstacle.or(Some((&exemption.name, explanation.into())));
    }
    let hint = match obstacle {
        Some((name, explanation)) => {
            Some(advice![format!("Exemption {name} does not apply because "), explanation])
        }
        None => ancestors(case, parent)
            .find_map(|it| missing_account_hint(violation, exemptions, case, it))
            .map(Advice::from),
    };
    if let Some(hint) = hint {
        violation.remedy = std::mem::take(&mut violation.remedy).and(hint);
    }
}

/// Returns the SanctionedExperiment that a run or its chaos object belongs to.
fn experiment_of(object: &Object) -> Option<&str> {
    if object.is(GROUP, "ExperimentRun") {
        return object.at(&["spec", "experiment"])?.as_str();
    }
    object.annotation(EXPERIMENT_ANNOTATION)
}

/// Returns the entries that `only.targets` needs to lift a violation. One that concerns no single
/// target, such as a long duration, needs every database in reach, or else every workload.
pub(crate) fn exemption_targets(
    violation: &Violation,
    blast: &BlastRadius,
    inventory: &Inventory,
) -> Vec<String> {
    let (databases, workloads): (Vec<GroupId>, Vec<GroupId>) = blast
        .impacts
        .iter()
        .map(|impact| impact.group)
        .partition(|id| inventory.group(*id).database.is_some());
    let groups = match violation.group {
        Some(group) => vec![group],
        None if databases.is_empty() => workloads,
        None => databases,
    };
    groups.into_iter().map(|id| target_name(inventory.group(id))).collect()
}

fn target_name(group: &Group) -> String {
    format!("{}/{}/{}", group.kind, group.namespace, group.name)
}

/// Returns the object of a case. In a file, `generateName` has not been resolved, so it serves as
/// the name.
fn named(case: &PolicyCase<'_>) -> ObjectRef {
    let mut object = case.experiment.object.clone();
    let written = case.request.object.as_ref();
    let prefix = written.and_then(|it| it.at(&["metadata", "generateName"])?.as_str());
    if object.name.is_empty() {
        object.name += prefix.unwrap_or_default();
    }
    object
}

/// Returns the ancestors of an object: its schedule or workflow, and the workflow that the schedule
/// is a step of.
fn ancestors<'a>(
    case: &PolicyCase<'a>,
    parent: Option<&'a ObjectRef>,
) -> impl Iterator<Item = &'a ObjectRef> + use<'a> {
    let inventory = case.inventory;
    let workflow = parent.map(|it| inventory.root_parent(it));
    parent.into_iter().chain(workflow)
}

/// Returns a hint if an exemption matches the object's parent but not the account that creates the
/// object. The author of the parent is no longer known at that point.
fn missing_account_hint(
    violation: &Violation,
    exemptions: &[Exemption],
    case: &PolicyCase<'_>,
    parent: &ObjectRef,
) -> Option<String> {
    let user = &case.request.user;
    let matching =
        |it: &&Exemption| it.covers_violation(violation, case.now) && it.matches_object(parent);
    let mut others = exemptions.iter().filter(matching);
    let other = others.find(|it| !user.name.is_empty() && !it.matches_user(user))?;
    Some(format!(
        "Exemption {} covers the parent {parent}, but this object is created by {}; add that user to the Exemption's accounts",
        other.name, user.name
    ))
}

/// Validates the constraints on an exemption that its types do not express.
fn validate(object: &Object, spec: &ExemptionSpec) -> Vec<Unreadable> {
    let field = object.spec();
    let mut errors = Vec::new();
    let mut reject_if = |invalid: bool, name: &'static str, accepted: &str| {
        errors.extend(invalid.then(|| field.get(name).unreadable(accepted)));
    };
    let length = spec.until.0.duration_since(spec.from.0);
    let bounded = Duration::try_from(length).is_ok_and(|it| !it.is_zero() && it <= MAX_VALIDITY);
    let objects = &spec.objects;
    let lists = [&objects.kinds, &objects.namespaces, &objects.names];
    let mut given = lists.iter().filter_map(|list| list.as_ref());
    let has_objects = given.clone().next().is_some() && given.all(|list| !list.is_empty());
    let permits_primary = spec.permits.iter().any(|it| permit::risks_primary(&it.0));
    reject_if(spec.reason.trim().is_empty(), "reason", "a non-empty justification");
    reject_if(spec.approved_by.trim().is_empty(), "approvedBy", "the name of the approver");
    reject_if(spec.policies.is_empty(), "policies", "at least one policy name");
    reject_if(spec.permits.is_empty(), "permits", "at least one reason");
    reject_if(!bounded, "until", "a time after spec.from and at most 30 days later");
    reject_if(!has_objects, "objects", "at least one kind, namespace or name, and no empty lists");
    reject_if(
        spec.primary.is_some() && !permits_primary,
        "primary",
        "it to be set only if spec.permits includes PrimaryAtRisk or database.primary",
    );
    reject_if(
        spec.primary.is_none() && permits_primary,
        "primary",
        "\"Allowed\", because spec.permits includes PrimaryAtRisk or database.primary",
    );
    let targets = field.get("only").get("targets").items().unwrap_or_default();
    let is_target = |text: &str| text.split('/').map(str::is_empty).eq([false; 3]);
    errors.extend(
        targets
            .iter()
            .filter(|target| target.required_string().is_ok_and(|text| !is_target(text)))
            .map(|target| target.unreadable("KIND/NAMESPACE/NAME")),
    );
    errors
}

pub(super) fn approval_hint(name: &str) -> Advice {
    advice![
        "a user other than its author must run ",
        command!("firebreak approve --exemption {}", name)
    ]
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::{Value, json};

    use super::super::fixture::{Fixture, every_ten_minutes, object, policy};
    use super::super::{PolicySet, evaluate};
    use crate::chaos::{Fault, Lifetime, Tool};

    fn exemption() -> Value {
        json!({
            "apiVersion": "firebreak.dev/v1alpha1", "kind": "Exemption",
            "metadata": {"name": "drill"},
            "spec": {
                "reason": "quarterly drill", "approvedBy": "dba-lead",
                "policies": ["production"], "permits": ["MaxShareExceeded"],
                "objects": {"kinds": ["PodChaos"], "namespaces": ["chaos-testing"], "names": ["kill-*"]},
                "accounts": {"allow": ["group:dba"]},
                "from": "2026-11-21T10:00:00Z", "until": "2026-11-21T17:00:00Z",
            },
        })
    }

    /// Returns the exemption with one spec field changed. `null` removes the field.
    fn with(field: &str, value: Value) -> Value {
        let mut changed = exemption();
        changed["spec"][field] = value;
        changed
    }

    /// Returns true if the exemption lifts `MaxShareExceeded` at this time.
    fn lifts(exemption: Value, now: &str) -> bool {
        let mut fixture = Fixture::new(10, 6);
        fixture.request.user.groups.push("dba".to_owned());
        fixture.now = now.parse().unwrap();
        let limits = json!({"limits": {"maxSharePercent": 25, "maxPods": 5}});
        let set = PolicySet::compile(&[policy(&limits), object(exemption)]).unwrap();
        let violations = evaluate(&set, &fixture.case());
        assert_eq!(violations.len(), 2, "an exempted violation must still be listed");
        assert_eq!(
            violations[1].exempted_by, None,
            "the exemption does not permit MaxPodsExceeded"
        );
        violations[0].exempted_by.as_deref() == Some("drill")
    }

    #[test]
    fn exemption_applies_only_within_its_validity_period() {
        assert!(lifts(exemption(), "2026-11-21T10:00:00Z"));
        // The fault lasts five minutes.
        assert!(lifts(exemption(), "2026-11-21T16:55:00Z"));
        assert!(!lifts(exemption(), "2026-11-21T16:55:01Z"));
        assert!(!lifts(exemption(), "2026-11-21T09:59:59Z"));
        assert!(!lifts(exemption(), "2026-11-21T17:00:00Z"));
    }

    #[test]
    fn exemption_for_one_blackout_lifts_no_other() {
        let blackout = |name: &str, from: &str| json!({"name": name, "from": format!("2026-11-21T{from}:00Z"), "to": "2026-11-21T16:00:00Z"});
        let windows =
            json!({"blackouts": [blackout("audit", "12:00"), blackout("freeze", "13:00")]});

        for (permits, time, is_lifted) in [
            (json!(["blackout audit"]), "12:30", true),
            (json!(["blackout audit"]), "12:58", false),
            (json!(["blackout freeze"]), "13:30", false),
            (json!(["blackout audit", "blackout freeze"]), "13:30", true),
            (json!(["Blackout"]), "13:30", true),
        ] {
            let mut fixture = Fixture::new(10, 1);
            fixture.request.user.groups.push("dba".to_owned());
            fixture.now = format!("2026-11-21T{time}:00Z").parse().unwrap();
            let objects =
                [policy(&json!({"windows": windows})), object(with("permits", permits.clone()))];

            let violations = evaluate(&PolicySet::compile(&objects).unwrap(), &fixture.case());
            assert_eq!(violations[0].exempted_by.is_some(), is_lifted, "{permits} at {time}");
        }
    }

    #[test]
    fn exemption_lifts_only_matching_violations() {
        let now = "2026-11-21T12:00:00Z";
        let others = [
            ("policies", json!(["staging"])),
            ("permits", json!(["BudgetExceeded"])),
            ("permits", json!(["minHealthy"])),
            ("objects", json!({"kinds": ["NetworkChaos"]})),
            ("objects", json!({"namespaces": ["shop"]})),
            ("objects", json!({"names": ["kill"]})),
            ("accounts", json!({"allow": ["group:sre"]})),
        ];
        for (field, value) in others {
            assert!(!lifts(with(field, value.clone()), now), "{field}: {value}");
        }
        assert!(lifts(with("accounts", Value::Null), now));
        assert!(lifts(with("permits", json!(["maxSharePercent"])), now));
        assert!(lifts(with("objects", json!({"names": ["*"]})), now));
    }

    /// Returns `exempted_by` and the remedy of the `MaxShareExceeded` violation after changing the
    /// fixture.
    fn exemption_and_remedy(
        permits: &Value,
        change: impl Fn(&mut Fixture),
    ) -> (Option<String>, String) {
        let mut fixture = Fixture::new(10, 6);
        fixture.request.user.groups.push("dba".to_owned());
        fixture.now = "2026-11-21T12:00:00Z".parse().unwrap();
        change(&mut fixture);
        let limits = json!({"limits": {"maxSharePercent": 25}});
        let exemption = with("permits", permits.clone());
        let set = PolicySet::compile(&[policy(&limits), object(exemption)]).unwrap();
        let violation = evaluate(&set, &fixture.case()).remove(0);
        (violation.exempted_by, violation.remedy.plain())
    }

    #[test]
    fn exemption_covers_children_created_by_the_tool() {
        const TOOL: &str = "system:serviceaccount:chaos-mesh:chaos-controller-manager";
        let evaluate_as = |user: &str, accounts: &Value| {
            let mut fixture = Fixture::new(10, 6);
            let step = object(json!({
                "apiVersion": "chaos-mesh.org/v1alpha1", "kind": "PodChaos",
                "metadata": {"name": "a-djgcv-5lzrf", "namespace": "chaos-testing",
                    "labels": {"chaos-mesh.org/workflow": "kill-all"}},
            }));
            fixture.now = "2026-11-21T12:00:00Z".parse().unwrap();
            fixture.experiment.object = step.reference().clone();
            fixture.request.object = Some(step);
            fixture.request.user.name = user.to_owned();
            let mut spec = with("objects", json!({"kinds": ["Workflow"], "names": ["kill-*"]}));
            spec["spec"]["accounts"] = accounts.clone();
            let limits = policy(&json!({"limits": {"maxSharePercent": 25}}));
            let set = PolicySet::compile(&[limits, object(spec)]).unwrap();
            let violation = evaluate(&set, &fixture.case()).remove(0);
            (violation.exempted_by, violation.remedy.plain())
        };
        assert_eq!(evaluate_as(TOOL, &Value::Null).0.as_deref(), Some("drill"));
        // Any user can set the workflow label, including one who uses another tool's
        // ServiceAccount.
        assert_eq!(evaluate_as("jane", &Value::Null).0, None);
        let other = "system:serviceaccount:litmus:litmus-admin";
        assert_eq!(evaluate_as(other, &Value::Null).0, None);
        let (by, remedy) = evaluate_as(TOOL, &json!({"allow": ["group:dba"]}));
        assert_eq!(by, None);
        assert!(remedy.contains(TOOL), "{remedy}");
        let both = json!({"allow": ["group:dba", TOOL]});
        assert_eq!(evaluate_as(TOOL, &both).0.as_deref(), Some("drill"));
        // Files have no user.
        assert_eq!(evaluate_as("", &Value::Null).0.as_deref(), Some("drill"));
        let (_, remedy) = evaluate_as("", &json!({"allow": ["group:dba"]}));
        assert!(!remedy.contains("Exemption"), "{remedy}");
    }

    #[test]
    fn endless_fault_requires_duration_missing_permit() {
        let endless = |fixture: &mut Fixture| fixture.fault().lifetime = Lifetime::Forever;
        let (by, remedy) = exemption_and_remedy(&json!(["MaxShareExceeded"]), endless);
        assert_eq!(by, None);
        assert!(remedy.ends_with("also permit DurationMissing"), "{remedy}");
        let (by, remedy) =
            exemption_and_remedy(&json!(["MaxShareExceeded", "DurationMissing"]), endless);
        assert_eq!(by.as_deref(), Some("drill"));
        assert!(!remedy.contains("Exemption"), "{remedy}");
        let add_endless_fault = |fixture: &mut Fixture| {
            let endless = Fault { lifetime: Lifetime::Forever, ..fixture.fault().clone() };
            fixture.experiment.faults.push(endless);
        };
        assert_eq!(exemption_and_remedy(&json!(["MaxShareExceeded"]), add_endless_fault).0, None);
    }

    #[test]
    fn fault_that_outlasts_exemption_is_not_lifted() {
        let permits = json!(["MaxShareExceeded"]);
        let lasts = |hours| {
            move |fixture: &mut Fixture| {
                fixture.fault().lifetime = Lifetime::For(Duration::from_hours(hours));
            }
        };
        assert_eq!(exemption_and_remedy(&permits, lasts(5)).0.as_deref(), Some("drill"));
        let (by, remedy) = exemption_and_remedy(&permits, lasts(6));
        assert_eq!(by, None);
        assert!(remedy.ends_with("shorten the duration"), "{remedy}");
        let permits = json!(["MaxShareExceeded", "DurationMissing"]);
        assert_eq!(exemption_and_remedy(&permits, lasts(6)).0.as_deref(), Some("drill"));
    }

    #[test]
    fn instant_fault_is_lifted_until_expiry() {
        let kills = |now: &'static str| {
            move |fixture: &mut Fixture| {
                fixture.fault().lifetime = Lifetime::Instant;
                fixture.now = now.parse().unwrap();
            }
        };
        let permits = json!(["MaxShareExceeded"]);
        let (by, _) = exemption_and_remedy(&permits, kills("2026-11-21T16:59:59Z"));
        assert_eq!(by.as_deref(), Some("drill"));
        assert_eq!(exemption_and_remedy(&permits, kills("2026-11-21T17:00:00Z")).0, None);
    }

    #[test]
    fn exemption_that_outlasts_the_fault_is_chosen() {
        let mut fixture = Fixture::new(10, 6);
        fixture.request.user.groups.push("dba".to_owned());
        fixture.now = "2026-11-21T12:00:00Z".parse().unwrap();
        fixture.fault().lifetime = Lifetime::For(Duration::from_hours(6));
        let mut longer = with("until", json!("2026-11-21T18:00:00Z"));
        longer["metadata"]["name"] = json!("exercise");
        let limits = policy(&json!({"limits": {"maxSharePercent": 25}}));
        let set = PolicySet::compile(&[limits, object(exemption()), object(longer)]).unwrap();
        let violation = evaluate(&set, &fixture.case()).remove(0);
        assert_eq!(violation.exempted_by.as_deref(), Some("exercise"));
        assert!(!violation.remedy.plain().contains("Exemption"), "{}", violation.remedy.plain());
    }

    #[test]
    fn self_repeating_experiment_is_never_lifted() {
        let permits = json!(["MaxShareExceeded", "DurationMissing"]);
        let recurs = |tool: Tool| {
            move |fixture: &mut Fixture| {
                fixture.fault().lifetime = Lifetime::Instant;
                fixture.experiment.tool = tool;
                fixture.experiment.schedule = Some(every_ten_minutes());
            }
        };
        let (by, remedy) = exemption_and_remedy(&permits, recurs(Tool::Chaoskube));
        assert_eq!(by, None);
        assert!(remedy.contains("keep injecting faults"), "{remedy}");
        // Each run of a Schedule is a separate object and is judged.
        let (by, _) = exemption_and_remedy(&permits, recurs(Tool::ChaosMesh));
        assert_eq!(by.as_deref(), Some("drill"));
        let lasting = |fixture: &mut Fixture| {
            recurs(Tool::ChaosMesh)(fixture);
            fixture.fault().lifetime = Lifetime::For(Duration::from_hours(6));
        };
        let (by, _) = exemption_and_remedy(&json!(["MaxShareExceeded"]), lasting);
        assert_eq!(by.as_deref(), Some("drill"));
    }

    #[test]
    fn invalid_exemptions_are_rejected() {
        let invalid = [
            ("reason", json!(" ")),
            ("approvedBy", json!("")),
            ("policies", json!([])),
            ("permits", json!([])),
            ("permits", json!(["*"])),
            ("permits", json!(["PrimaryAtRisk"])),
            ("permits", json!(["database.primary"])),
            ("permits", json!(["database"])),
            ("primary", json!("Allowed")),
            ("objects", json!({})),
            ("objects", json!({"names": []})),
            ("until", Value::Null),
            ("until", json!("2026-11-21T10:00:00Z")),
            ("until", json!("2026-12-21T10:00:01Z")),
            ("forever", json!(true)),
        ];
        for (field, value) in invalid {
            let set = PolicySet::compile(&[object(with(field, value.clone()))]);
            assert!(set.is_err(), "{field}: {value}");
        }
    }

    #[test]
    fn thirty_days_and_confirmed_primary_are_accepted() {
        let mut longest = with("until", json!("2026-12-21T10:00:00Z"));
        longest["spec"]["permits"] = json!(["PrimaryAtRisk"]);
        longest["spec"]["primary"] = json!("Allowed");
        PolicySet::compile(&[object(longest)]).unwrap();
    }
}

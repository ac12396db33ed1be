//! The one function that decides on every kind: chaos, ordinary objects and firebreak's own. The
//! webhook, the commands and the console all call [`admit`].

pub mod view;
pub(crate) mod ping;
pub(crate) mod configuration;
pub(crate) mod obstacles;
pub(crate) mod policy_preview;
mod experiment;
mod gaps;
pub(crate) mod windows;
pub(crate) mod audit;
pub(crate) mod access;
pub(crate) mod identities;
pub(crate) mod reach;
pub(crate) mod deletion_record;
pub(crate) mod database_record;
mod intervention;
pub(crate) mod guard_removal;
pub(crate) mod suite;

use jiff::Timestamp;

use crate::api::policy::{EXEMPTION, GROUP, POLICY};
use crate::backup;
use crate::base::advice::Advice;
use crate::base::calendar::format_measured;
use crate::base::object::Object;
use crate::base::object::ObjectRef;
use crate::base::request::{Operation, Request};
use crate::guard::judge::{Decision, Guard, Pass, Verdict, judge, judge_again};
use crate::guard::policy::{Enforcement, PolicySet, Violation, lint, schema_errors};
use crate::guard::{deletion, update};
use crate::model::inventory::{Inventory, PROFILE};
use crate::run::drill::warnings::installed_account;
use crate::run::sanctioned;
use configuration::validated;
use guard_removal::GuardRemoval;

/// Why a verdict is asked for.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Occasion {
    /// The API server is about to store the object. The runs of a SanctionedExperiment are judged
    /// when they start, so what would deny them is a warning.
    Apply,
    /// An `Apply` is repeated on the part of the cluster that was recorded with it. That cannot show
    /// that a policy selects nothing.
    Replay,
    /// A user asks what would happen. An object does not count as concurrent with its existing copy,
    /// and a SanctionedExperiment gets the verdict of its worst run.
    Preview,
}

/// Everything that a verdict depends on, except the request and the time.
#[derive(Clone, Copy)]
pub(crate) struct Context<'a> {
    pub(crate) occasion: Occasion,
    pub(crate) inventory: &'a Inventory,
    pub(crate) policies: &'a PolicySet,
    /// The BackupDefaults in force, and the policies that are applied along with the object.
    pub(crate) alongside: &'a [&'a Object],
    /// The ServiceAccount that creates the chaos of runs. Defaults to the one that the inventory shows.
    pub(crate) account: Option<&'a str>,
}

impl<'a> Context<'a> {
    pub(crate) fn new(
        occasion: Occasion,
        inventory: &'a Inventory,
        policies: &'a PolicySet,
    ) -> Self {
        Self { occasion, inventory, policies, alongside: &[], account: None }
    }

    pub(crate) fn preview(inventory: &'a Inventory, policies: &'a PolicySet) -> Self {
        Self::new(Occasion::Preview, inventory, policies)
    }

    /// Returns the user name that creates the chaos of runs.
    pub(crate) fn run_account(&self) -> String {
        self.account.map_or_else(|| account_in(self.inventory), str::to_owned)
    }
}

/// Decides on a request. Every request gets a verdict.
pub(crate) fn admit(context: Context<'_>, request: &Request, now: Timestamp) -> Verdict {
    let mut verdict = admit_for_databases(context, request, now);
    // The gate on commits reports a weakened policy by itself, and a recording lacks most databases.
    if context.occasion == Occasion::Apply
        && let Some(removal) = GuardRemoval::of(context, request)
    {
        add_harms(&mut verdict, removal.verdict(context, request));
    }

    warn_of_watched_losses(&mut verdict);
    verdict
}

/// A policy in Audit mode denies nothing. But data must not go in silence, because that cannot be taken back.
fn warn_of_watched_losses(verdict: &mut Verdict) {
    let is_denied = verdict.decision == Decision::Deny;
    if is_denied || verdict.enforced(Enforcement::Warn).any(Violation::destroys_data) {
        return;
    }
    let Some(loss) = verdict.audited_denials().find(|violation| violation.destroys_data()) else {
        return;
    };

    let mut warnings =
        vec![format!("policy {} only watches, and would deny this: {}", loss.policy, loss.message)];
    warnings.extend(verdict.headline.iter().map(ToString::to_string));
    verdict.warnings.extend(warnings.into_iter().map(Advice::from));
}

fn admit_for_databases(context: Context<'_>, request: &Request, now: Timestamp) -> Verdict {
    let Context { inventory, policies, .. } = context;
    if let Some(verdict) =
        own_object(request).and_then(|object| admit_own(context, request, object, now))
    {
        return verdict;
    }
    let on_chaos = admit_chaos(context, request, now);
    let mut verdict = match deletion::judge(inventory, policies, request, now) {
        // The update of a workload can also start chaos.
        Some(on_data) if on_data.decision >= on_chaos.decision => on_data,
        Some(_) | None => on_chaos,
    };
    // A recording has only the part of the cluster that chaos is judged by. A run that scales a database was judged
    // as chaos.
    if context.occasion != Occasion::Replay {
        let (on_harm, to_reserve) = update::judge(inventory, policies, request, now);
        let has_effect = on_harm.is_some() || !to_reserve.is_empty();

        if has_effect && request.user.name != context.run_account() {
            verdict.to_reserve = to_reserve;
            if let Some(on_harm) = on_harm {
                add_harms(&mut verdict, on_harm);
            }
        }
    }

    warn_of_stale_cache(&mut verdict, request, inventory);
    verdict
}

/// Says how old the knowledge is by which a request on a database was judged.
fn warn_of_stale_cache(verdict: &mut Verdict, request: &Request, inventory: &Inventory) {
    let Some(age) = inventory.stale_for() else { return };

    let ObjectRef { kind, namespace, name, .. } = &request.target;
    let takes_pod = kind == "Eviction" || kind == "Pod" && request.operation != Operation::Create;
    let pod = inventory.find_pod(namespace, name);
    let is_member =
        pod.is_some_and(|pod| inventory.group(inventory.pod(pod).group).database.is_some());
    let declares_database = || {
        let object = request.object.as_ref().filter(|object| update::may_harm(object));
        object.is_some_and(|object| update::declared_engine(object, None).is_some())
    };

    if takes_pod && is_member
        || verdict.is_by(Guard::Updates)
        || update::concerns(request, inventory)
        || declares_database()
    {
        let warning = format!(
            "firebreak has not heard from the API server for {}, and judged this by what it knew then",
            format_measured(age)
        );
        verdict.warnings.push(warning.into());
    }
}

/// Adds the verdict on what a request leaves to another one, so that its sender learns of all obstacles at once.
fn add_harms(verdict: &mut Verdict, on_harm: Verdict) {
    verdict.unchecked_fields.extend(on_harm.unchecked_fields);
    if let Some(pass) = on_harm.passed {
        // A workload that is a database may be chaos too.
        verdict.passed = verdict.passed.and(Some(pass));
        return;
    }

    if verdict.passed.take().is_some() {
        verdict.subject = on_harm.subject;
    }
    let mut violations = std::mem::take(&mut verdict.violations);
    violations.extend(on_harm.violations);
    verdict.set_violations(violations);
    verdict.warnings.extend(on_harm.warnings);
    verdict.guards.extend(on_harm.guards);
    verdict.policies.extend(on_harm.policies);
}

fn admit_chaos(context: Context<'_>, request: &Request, now: Timestamp) -> Verdict {
    let Context { inventory, policies, .. } = context;
    if context.occasion != Occasion::Preview {
        return judge(inventory, policies, request, now);
    }

    let mut verdict = judge_again(inventory, policies, request, now);
    verdict.gap = gaps::of_chaos(&verdict, inventory);
    if verdict.gap.is_some() {
        verdict.passed = verdict.passed.map(|pass| Pass::not_checked(pass.reason));
    }
    verdict
}

/// Returns the object in firebreak's API group that a request creates or updates.
pub(crate) fn own_object(request: &Request) -> Option<&Object> {
    let object = request.object.as_ref()?;
    let writes = matches!(request.operation, Operation::Create | Operation::Update);
    (writes && request.subresource.is_empty() && object.reference().group == GROUP)
        .then_some(object)
}

/// Decides on one of firebreak's own objects, unless there is nothing to say about it.
fn admit_own(
    context: Context<'_>,
    request: &Request,
    object: &Object,
    now: Timestamp,
) -> Option<Verdict> {
    let verdict = match object.reference().kind.as_str() {
        POLICY | EXEMPTION => admit_policy(context, request, object, now),
        _ if object.is_terminating() => {
            return Some(Verdict::passed(request, Pass::harmless("it is being deleted")));
        }
        sanctioned::KIND => {
            return Some(experiment::admit(context, request, object, now).by(Guard::Chaos));
        }
        crate::run::suite::KIND => {
            return Some(suite::admit(context, request, object, now).by(Guard::Chaos));
        }
        backup::KIND => configuration::backup_defaults(request, object, context.alongside),
        PROFILE => configuration::profile(request, object, context.inventory),
        "NotificationRoute" => configuration::route(request, object)?,
        // The webhook must never be what keeps a stop from being stored. The API server checks its schema.
        "EmergencyStop" if context.occasion != Occasion::Preview => return None,
        "EmergencyStop" => {
            let errors = Some(schema_errors(object)).filter(|errors| !errors.is_empty())?;
            validated(request, object, errors)
        }
        _ => validated(request, object, vec![configuration::unknown_kind(object)?]),
    };
    Some(if verdict.passed.is_some() { verdict } else { verdict.by(Guard::Configuration) })
}

/// Validates a policy or an Exemption, and warns about likely mistakes in a valid one.
fn admit_policy(
    context: Context<'_>,
    request: &Request,
    object: &Object,
    now: Timestamp,
) -> Verdict {
    let mut verdict = judge(context.inventory, context.policies, request, now);
    if verdict.decision == Decision::Deny
        || object.is_terminating()
        || context.occasion == Occasion::Replay
    {
        return verdict;
    }
    let pending: Vec<PolicySet> =
        context.alongside.iter().filter_map(|other| PolicySet::compile([*other]).ok()).collect();
    let known: Vec<&PolicySet> = pending.iter().chain([context.policies]).collect();
    let lints = lint(object, &known, context.inventory);
    verdict.warnings.extend(lints.into_iter().map(|lint| lint.message));
    verdict
}

/// Returns the user name of firebreak's ServiceAccount in a cluster, or else that of a default installation.
pub(crate) fn account_in(inventory: &Inventory) -> String {
    installed_account(inventory.referenced_objects())
        .map_or_else(|| account(DEFAULT_NAMESPACE), |user| user.name)
}

/// The namespace that firebreak is installed in by default.
pub(crate) const DEFAULT_NAMESPACE: &str = "firebreak";

/// Returns the user name of firebreak's own ServiceAccount in `namespace`.
#[must_use]
pub(crate) fn account(namespace: &str) -> String {
    format!("system:serviceaccount:{namespace}:firebreak")
}

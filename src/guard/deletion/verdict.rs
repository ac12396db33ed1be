//! Evaluates the losses of a request against the policies.

use std::time::Duration;

use jiff::Timestamp;

use super::confirmation::Confirmation;
use super::describe::{MAX_NAMED, name_list};
use super::{DataLoss, Effect, advice, subject};
use crate::api::policy::deletions::{DeletionsSpec, Requirement};
use crate::base::advice::{Advice, advice, command};
use crate::base::calendar::{format_age, format_duration};
use crate::guard::case::Case;
use crate::guard::judge::{self, Decision, ImpactSummary, Pass, Verdict, controller};
use crate::guard::policy::{Enforcement, Policy, Reason, Violation};
use crate::model::assessment::{Assessment, Backup, NoBackup, Scenario, age_of};
use crate::model::inventory::Inventory;
use crate::operators::DatabaseOperator;

pub(super) const REQUIRE: &str = "deletions.require";
pub(super) const SECOND_PERSON: &str = "deletions.secondPerson";

/// Why no backup makes up for a loss.
pub(crate) struct BackupGap {
    pub(crate) message: String,
    /// Whether it is known that no backup would be left, however old.
    pub(crate) is_total: bool,
    /// What has to be repaired before another backup would count.
    pub(crate) obstacle: Option<&'static str>,
}

impl DataLoss<'_> {
    /// Returns the minutes of acknowledged writes that a restore of this backup may lack.
    pub(crate) fn minutes_at_stake(&self, database: Assessment<'_>, backup: Backup<'_>) -> u64 {
        database
            .writes_at_stake(self.event.map_or(Scenario::Claim, Scenario::Whole), backup.age)
            .as_secs()
            .div_ceil(60)
    }

    /// Returns the backup that has the best chance to be left.
    pub(crate) fn backup_left<'a>(&self, database: Assessment<'a>) -> Option<Backup<'a>> {
        match self.event {
            Some(event) => database.best_against(event).map(|(backup, _)| backup),
            None => database.backups().next(),
        }
    }
}

/// Returns what is missing, unless a backup of at most this age would outlive the loss.
pub(crate) fn backup_gap(
    loss: &DataLoss<'_>,
    inventory: &Inventory,
    max_age: Duration,
    now: Timestamp,
) -> Option<BackupGap> {
    let group = loss.group;
    let database = Assessment::of(inventory, group, now)?;
    let gap = |message, is_total| Some(BackupGap { message, is_total, obstacle: None });
    if loss.effect == Effect::Backup {
        return gap(format!("{group} would lose its latest backup"), false);
    }
    if let Some(event) = loss.event
        && let Some((left, survival)) = database.best_against(event)
    {
        let age = format_age(left.age);
        let is_latest = database.backed_up_at() == Some(left.point.time);
        if let Some(cause) = survival.cause(event) {
            let is_lost = survival.outlives(event) == Some(false);
            let verb = if is_lost { "would not" } else { "is not known to" };
            let which = if is_latest { "latest" } else { "safest" };
            return gap(
                format!(
                    "the {which} backup of {group}, from {age} ago, {verb} outlive this: {cause}"
                ),
                is_lost,
            );
        }
        if left.age > max_age && !is_latest {
            let limit = format_duration(max_age);
            return gap(
                format!(
                    "the latest backup of {group} that would outlive this is {age} old, which exceeds the limit of {limit}"
                ),
                false,
            );
        }
    }
    let problem = database.backup_within(max_age).err()?;
    Some(BackupGap {
        is_total: matches!(database.latest(), Err(NoBackup::Missing | NoBackup::Unusable(_))),
        obstacle: database.remedy(&problem),
        message: database.describe(&problem),
    })
}

impl Case<'_> {
    pub(super) fn verdict_on_losses(self, all: &[DataLoss<'_>]) -> Verdict {
        let is_operator = controller::is_operator(self.request, self.inventory, self.policies);
        let losses: Vec<&DataLoss<'_>> =
            all.iter().filter(|loss| !is_operator || self.binds_operator(loss)).collect();
        if losses.is_empty() {
            return Verdict::passed(
                self.request,
                Pass::not_checked("an operator manages its database"),
            );
        }
        let mut violations = Vec::new();
        let mut unconfirmed: Vec<&DataLoss<'_>> = Vec::new();
        for loss in losses.iter().filter(|loss| loss.is_serious()) {
            let found = self.violations(loss);
            if found.iter().any(|violation| violation.exempted_by.is_none()) {
                unconfirmed.push(loss);
            }
            violations.extend(found);
        }
        let mut verdict = Verdict::of(self.request, violations);
        verdict.subject = subject(self.request);
        for loss in &losses {
            let rules = self.policies.deletion_rules(loss.group, self.inventory);
            verdict.policies.extend(rules.map(|(policy, _)| policy.name.clone()));
        }

        self.shorten(&mut verdict.violations);
        self.advise(&mut verdict, &unconfirmed);
        let shown = if unconfirmed.is_empty() { &losses } else { &unconfirmed };
        verdict.headline = (shown.iter().take(MAX_NAMED))
            .map(|loss| ImpactSummary::from(format!("it {}", loss.describe()).as_str()))
            .collect();
        verdict.warnings = judge::violation_warnings(&verdict);
        if verdict.decision == Decision::Deny {
            verdict.warnings.extend(advice::warnings_for_helm(self.request));
        } else {
            let protected =
                losses.iter().filter_map(|loss| Some((loss, self.enforced_rule(loss)?)));
            let notes = protected.flat_map(|(loss, rule)| {
                self.note(loss, rule)
                    .map(Advice::from)
                    .into_iter()
                    .chain(loss.promise(self.inventory))
            });
            verdict.warnings.extend(notes.take(MAX_NAMED));
        }
        verdict
    }

    /// Whether a loss is denied even to the database's operator: that of the last copy, while the
    /// database is meant to exist and is not being restored.
    fn binds_operator(self, loss: &DataLoss<'_>) -> bool {
        let operator = DatabaseOperator::of(&loss.group.api_group);
        let is_busy = Assessment::of(self.inventory, loss.group, self.now)
            .is_some_and(|database| database.operation().is_some() && !database.is_repairing());
        let may_restore = is_busy && operator.is_some_and(|own| own.data.restore.is_some());
        loss.effect == Effect::AllData && loss.data.has_resource && !may_restore
    }

    fn violations(self, loss: &DataLoss<'_>) -> Vec<Violation> {
        let confirmation = Confirmation::of(Some(self.request), loss.id, self.inventory);
        let mut violations = Vec::new();
        for (policy, rule) in self.policies.deletion_rules(loss.group, self.inventory) {
            if let Some(mut violation) = self.violation(loss, policy, rule, &confirmation) {
                self.lift(&mut violation);
                violations.push(violation);
            }
        }
        violations
    }

    fn violation(
        self,
        loss: &DataLoss<'_>,
        policy: &Policy,
        rule: &DeletionsSpec,
        confirmation: &Confirmation,
    ) -> Option<Violation> {
        if !loss.is_destructive() && !rule.even_if_data_stays {
            return None;
        }

        // A database that never got a volume has nothing to lose, and deleting it is how a failed start is repaired.
        if self.has_cluster && loss.keeps_data() && loss.kept_volumes().is_empty() {
            return None;
        }

        let group = loss.group;
        let lapse = self.lapse(confirmation, rule);
        let gap = backup_gap(loss, self.inventory, rule.max_age(), self.now);
        let people = confirmation.people(&self.request.user);
        let is_confirmed = confirmation.is_given
            && lapse.is_none()
            && (!rule.second_person || !self.has_cluster || people.len() >= 2);
        if is_confirmed || rule.require == Requirement::Backup && gap.is_none() {
            return None;
        }
        let backup =
            gap.as_ref().map_or_else(|| self.describe_backup(loss), |gap| gap.message.clone());
        let (code, limit, message) = match rule.require {
            _ if lapse.is_some() => (
                Reason::DeletionUnconfirmed,
                REQUIRE,
                format!("{}; {backup}", lapse.unwrap_or_default()),
            ),
            _ if confirmation.is_given => {
                let who = people
                    .first()
                    .map_or("no person has".to_owned(), |one| format!("only {one} has"));
                (
                    Reason::DeletionUnconfirmed,
                    SECOND_PERSON,
                    format!("two people must agree to the loss of {group}, and {who}"),
                )
            }
            Requirement::Confirmation if loss.keeps_data() => {
                (Reason::DeletionUnconfirmed, REQUIRE, "the deletion is not confirmed".to_owned())
            }
            Requirement::Confirmation => (
                Reason::DeletionUnconfirmed,
                REQUIRE,
                format!("the loss is not confirmed; {backup}"),
            ),
            Requirement::Backup => (Reason::DeletionWithoutBackup, REQUIRE, backup),
        };
        Some(Violation {
            policy: policy.name.clone(),
            limit: limit.to_owned(),
            permitted: format!("{:?}", rule.require),
            message,
            // A backup is no substitute for a confirmation, so it is advised only where a cluster shows that one is missing.
            remedy: gap
                .filter(|_| {
                    rule.require == Requirement::Backup
                        || (self.has_cluster && !loss.is_kept_by_firebreak() && !loss.keeps_data())
                })
                .map(|gap| self.backup_advice(loss, &gap, rule.require))
                .unwrap_or_default(),
            enforcement: policy.deletion_enforcement(),
            group: Some(loss.id),
            ..Violation::new(code)
        })
    }

    /// Says why a confirmation that was given no longer counts. In manifests it has no time.
    fn lapse(self, confirmation: &Confirmation, rule: &DeletionsSpec) -> Option<String> {
        let limit = self.has_cluster.then_some(rule.max_confirmation_age.0);
        confirmation.lapse(self.request, limit, self.now)
    }

    fn describe_backup(self, loss: &DataLoss<'_>) -> String {
        let group = loss.group;
        let database = Assessment::of_data(self.inventory, group, self.now);
        let Some((database, backup)) =
            database.zip(database.and_then(|database| loss.backup_left(database)))
        else {
            return format!("{group} has no known backup");
        };
        let minutes = loss.minutes_at_stake(database, backup);
        let failure = database
            .failed_drill()
            .map(|drill| {
                format!(", but the restore drill {} failed ({})", drill.run, drill.message)
            })
            .unwrap_or_default();
        format!(
            "the latest backup of {group} is from {} ago, and a restore would lose up to {minutes} minute{} of writes{failure}",
            format_age(backup.age),
            if minutes == 1 { "" } else { "s" }
        )
    }

    fn backup_advice(
        self,
        loss: &DataLoss<'_>,
        gap: &BackupGap,
        requirement: Requirement,
    ) -> Advice {
        if !self.has_cluster {
            return "specify --context or --world, so that its backups are known".into();
        }
        let age = loss.data.created.and_then(|created| age_of(created, self.now));
        if let Some(age) =
            age.filter(|age| loss.effect == Effect::Overwrite && *age < Duration::from_hours(1))
        {
            return format!(
                "the database is only {} old, so it may hold nothing yet",
                format_age(age)
            )
            .into();
        }
        if let Some(obstacle) = gap.obstacle {
            return advice!["to get a backup that counts, ", obstacle];
        }
        // Another backup would go with the database, or with the volume or namespace of its store, too.
        let kind = &self.request.target.kind;
        let is_store = kind.starts_with("PersistentVolume") || *kind == "Namespace";
        if loss.effect == Effect::Backup && (loss.event.is_some() || is_store) {
            return Advice::default();
        }
        match advice::backup_command(loss, self.inventory) {
            Some(command) if requirement == Requirement::Confirmation => {
                Advice::run("to take a backup before you confirm, run this", command)
            }
            Some(command) => {
                Advice::run("to take a backup, run this, and retry when it has completed", command)
            }
            None => advice![
                "to get backups that outlive it, see ",
                command!("firebreak risks {}/{}", loss.group.namespace, loss.group.name)
            ],
        }
    }

    /// Replaces the violations after the first few of each policy with one that names their databases.
    fn shorten(self, violations: &mut Vec<Violation>) {
        violations.sort_by(|one, other| one.policy.cmp(&other.policy));
        let mut shortened = Vec::new();
        for of_policy in violations.chunk_by(|one, other| one.policy == other.policy) {
            let (lifted, open): (Vec<&Violation>, Vec<&Violation>) =
                of_policy.iter().partition(|violation| violation.exempted_by.is_some());
            let (named, rest) = open.split_at(open.len().min(MAX_NAMED));
            shortened.extend(lifted.iter().take(MAX_NAMED).chain(named).copied().cloned());
            if let Some(first) = rest.first() {
                let groups = rest.iter().filter_map(|violation| violation.group);
                let names = name_list(groups.map(|id| self.inventory.group(id).name.as_str()));
                shortened.push(Violation {
                    message: format!("further databases are not confirmed either: {names}"),
                    remedy: Advice::default(),
                    group: None,
                    ..Violation::clone(first)
                });
            }
        }
        *violations = shortened;
    }

    /// Ends the last violation with what applies to all of them.
    fn advise(self, verdict: &mut Verdict, unconfirmed: &[&DataLoss<'_>]) {
        let request = self.request;
        let needs_two = unconfirmed.iter().any(|loss| {
            self.policies
                .deletion_rules(loss.group, self.inventory)
                .any(|(_, rule)| rule.second_person)
        });
        let has_lapsed = unconfirmed.iter().any(|loss| {
            let confirmation = Confirmation::of(Some(request), loss.id, self.inventory);
            self.policies
                .deletion_rules(loss.group, self.inventory)
                .any(|(_, rule)| self.lapse(&confirmation, rule).is_some())
        });
        let mut steps = if self.has_cluster {
            let first = unconfirmed.iter().take(MAX_NAMED);
            Advice::lines(first.flat_map(|loss| loss.what_to_save(self.inventory)))
                .next(advice::how_to_confirm(request, unconfirmed, needs_two, has_lapsed))
        } else {
            let condition = advice::condition(request, unconfirmed);
            advice![condition, ", ", advice::how_to_commit(request, unconfirmed)]
        };
        if verdict.decision == Decision::Deny {
            steps = steps.next(advice::aftermath(request).unwrap_or_default());
        }

        let open = verdict.violations.iter_mut().filter(|own| own.exempted_by.is_none());
        if let Some(last) = open.max_by_key(|violation| violation.enforcement) {
            last.remedy = std::mem::take(&mut last.remedy).next(steps);
        }
    }

    /// Returns a rule that protects a database, and that is not only audited.
    fn enforced_rule(self, loss: &DataLoss<'_>) -> Option<DeletionsSpec> {
        let mut rules = self.policies.deletion_rules(loss.group, self.inventory);
        let (_, rule) =
            rules.find(|(policy, _)| policy.deletion_enforcement() != Enforcement::Audit)?;
        Some(*rule)
    }

    /// Tells the sender of an admitted request what is left of a protected database.
    fn note(self, loss: &DataLoss<'_>, rule: DeletionsSpec) -> Option<String> {
        // The promise says all there is to say.
        if loss.is_kept_by_firebreak() && loss.event.is_some() {
            return None;
        }
        if loss.keeps_data() && !loss.kept_volumes().is_empty() {
            return Some(format!("this {}", loss.describe()));
        }
        let gap = backup_gap(loss, self.inventory, rule.max_age(), self.now);
        let is_reported = !Confirmation::of(Some(self.request), loss.id, self.inventory).is_given;
        match gap {
            _ if !loss.is_destructive() => None,
            Some(_) if is_reported => None,
            Some(_) if rule.second_person && !self.has_cluster => Some(format!(
                "the loss of {} is confirmed, but in the cluster two people must agree too",
                loss.group
            )),
            Some(gap) => Some(format!("the loss is confirmed; {}", gap.message)),
            None => Some(self.describe_backup(loss)),
        }
    }
}

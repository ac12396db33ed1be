//! Weighs the harms of a request against the policies, and says how to go on.

use std::borrow::Cow;

use super::confirmation::Confirmations;
use super::declared::is_release;
use super::harm::{Harm, Weight};
use crate::base::advice::{Advice, Command, advice, command};
use crate::base::gitops::{self, Deployer};
use crate::base::request::Operation;
use crate::guard::case;
use crate::guard::case::{Author, Case};
use crate::guard::deletion;
use crate::guard::judge::{self, Decision, Guard, Pass, Verdict};
use crate::guard::policy::{Enforcement, Reason, UPDATES_LIMIT, Violation, override_command};
use crate::model::inventory::{Group, GroupId, Inventory};
use crate::operators::DatabaseOperator;

/// A harm, and what the policies make of it.
struct Weighed<'h> {
    harm: &'h Harm,
    /// The names of the policies that guard the updates of its database.
    policies: Vec<String>,
    violations: Vec<Violation>,
    warning: Option<Advice>,
    /// The command that creates an override for its database.
    override_command: Option<Command>,
}

impl Weighed<'_> {
    /// Returns the strictest action that is taken on it.
    fn enforcement(&self) -> Option<Enforcement> {
        let open = self.violations.iter().filter(|violation| violation.exempted_by.is_none());
        open.map(|violation| violation.enforcement).max()
    }
}

impl<'a> Case<'a> {
    /// Returns `None` if there is nothing to say.
    pub(crate) fn verdict_on_harms(self, harms: &[Harm]) -> Option<Verdict> {
        if harms.is_empty() {
            return None;
        }

        let mut all: Vec<Weighed<'_>> = harms.iter().map(|harm| self.weigh(harm)).collect();
        self.add_ways_past(&mut all);
        let violations = all.iter().flat_map(|weighed| weighed.violations.clone()).collect();
        let mut verdict = Verdict {
            subject: case::subject(self.request),
            policies: all.iter().flat_map(|weighed| weighed.policies.clone()).collect(),
            ..Verdict::of(self.request, violations).by(Guard::Updates)
        };
        let mut warnings: Vec<Advice> =
            all.iter().filter_map(|weighed| weighed.warning.clone()).collect();
        if self.author == Author::Sender {
            verdict.warnings = judge::violation_warnings(&verdict);
            // kubectl shows nothing but the warnings of a request that is admitted.
            let warned =
                all.iter().filter(|weighed| weighed.enforcement() == Some(Enforcement::Warn));
            if verdict.decision == Decision::Warn {
                warnings.extend(warned.map(|weighed| weighed.harm.safe_way.clone()));
            }
        }
        warnings.dedup();
        verdict.warnings.extend(warnings);
        verdict.unchecked_fields =
            harms.iter().flat_map(|harm| harm.unchecked_fields.clone()).collect();
        if !verdict.violations.is_empty() || !verdict.warnings.is_empty() {
            return Some(verdict);
        }

        let Verdict { subject, unchecked_fields, .. } = verdict;
        let passed = Verdict {
            subject,
            unchecked_fields,
            ..Verdict::passed(self.request, Pass::UNCHECKED_UPDATE)
        };
        (!passed.unchecked_fields.is_empty()).then_some(passed)
    }

    fn sentence(self, harm: &Harm) -> String {
        let subject = match (self.author, self.request.operation) {
            (Author::Commit, _) => "the commit",
            (Author::Sender, Operation::Update) => "the update",
            (Author::Sender, Operation::Create | Operation::Delete | Operation::Connect) => "this",
        };
        format!("{subject} {}", harm.effect)
    }

    /// Returns the database of a harm, and the inventory that has it.
    fn database_of(self, harm: &Harm) -> (Option<GroupId>, Cow<'a, Inventory>) {
        let (None, Some(object)) = (harm.database, &self.request.object) else {
            return (harm.database, Cow::Borrowed(self.inventory));
        };
        let declared = self.inventory.declaring(object);
        let id = declared.groups().find(|(_, group)| group.database.is_some() && !group.is_scratch);
        (id.map(|(id, _)| id), Cow::Owned(declared))
    }

    /// Returns the database of a commit's object, if firebreak cannot tell from manifests which pods it would have.
    fn declared_database(self) -> Option<&'a Group> {
        if self.author != Author::Commit {
            return None;
        }
        let object = self.request.object.as_ref()?.reference();
        let mut declared = self.inventory.declared().iter();
        declared.find(|declared| declared.object == *object).map(|declared| &declared.group)
    }

    fn weigh(self, harm: &Harm) -> Weighed<'_> {
        let (id, inventory) = self.database_of(harm);
        let group = id.map(|id| inventory.group(id)).or_else(|| self.declared_database());
        let mut rules: Vec<(&str, Enforcement)> =
            group.iter().flat_map(|group| self.policies.update_rules(group, &inventory)).collect();
        let policies = rules.iter().map(|(name, _)| (*name).to_owned()).collect();
        if self.author == Author::Commit {
            let least = if harm.always_fails_gate { Enforcement::Deny } else { Enforcement::Warn };
            if rules.iter().all(|(_, enforcement)| *enforcement <= least) {
                rules = vec![("", least)];
            }
        }
        let mut weighed = Weighed {
            harm,
            policies,
            violations: Vec::new(),
            warning: None,
            override_command: None,
        };
        let is_reported = rules.iter().any(|(_, enforcement)| *enforcement != Enforcement::Audit);
        let is_confirmed = Confirmations { case: self, database: harm.database }.cover(harm);
        let harm = &with_rehearsal(harm, group);
        match harm.weight {
            Weight::Setting => {}
            Weight::Intent => {
                weighed.warning =
                    is_reported.then(|| Advice::from(self.sentence(harm)).and(&harm.safe_way));
            }
            // The gate shows a new confirmation by itself.
            Weight::Surprise(_) if is_confirmed && self.author != Author::Sender => {}
            Weight::Surprise(code) if is_confirmed => {
                let mut warning = advice!["as confirmed, ", self.sentence(harm)];
                if code == Reason::MajorVersionChanged {
                    warning = warning.and("take a backup once it runs, because the earlier ones are of the old version");
                }
                weighed.warning = is_reported.then_some(warning);
            }
            Weight::Doubt(code) | Weight::Surprise(code) => {
                weighed.violations = self.violations_of_harm(harm, code, &rules);
                weighed.override_command = group.map(|group| override_command(group, false));
            }
        }
        for violation in
            weighed.violations.iter_mut().filter(|violation| !violation.policy.is_empty())
        {
            violation.group = id;
            Case { inventory: &inventory, ..self }.lift(violation);
            // The ID of a database that is only declared means nothing in the cluster.
            violation.group = harm.database;
        }
        weighed
    }

    fn violations_of_harm(
        self,
        harm: &Harm,
        code: Reason,
        rules: &[(&str, Enforcement)],
    ) -> Vec<Violation> {
        let mut violations = Vec::new();
        for (policy, enforcement) in rules {
            let enforcement = match (harm.weight, enforcement) {
                // In Audit mode, a violation says that the policy would deny.
                (Weight::Doubt(_), Enforcement::Audit) => continue,
                (Weight::Doubt(_), _) => Enforcement::Warn,
                (Weight::Setting | Weight::Intent | Weight::Surprise(_), _) => *enforcement,
            };
            violations.push(Violation {
                policy: (*policy).to_owned(),
                limit: if policy.is_empty() { "" } else { UPDATES_LIMIT }.to_owned(),
                message: self.sentence(harm),
                remedy: harm.safe_way.clone(),
                enforcement,
                ..Violation::new(code)
            });
        }
        violations
    }

    /// Ends the last surprise with the ways past all of them.
    fn add_ways_past(self, all: &mut [Weighed<'_>]) {
        let needs_confirmation = |weighed: &Weighed<'_>| {
            let is_open = match self.author {
                Author::Sender => weighed.enforcement() == Some(Enforcement::Deny),
                Author::Commit => weighed.enforcement().is_some(),
            };
            is_open && matches!(weighed.harm.weight, Weight::Surprise(_))
        };
        let mut open: Vec<&mut Weighed<'_>> =
            all.iter_mut().filter(|weighed| needs_confirmation(weighed)).collect();
        // The steps of a drain are the same for every database on the node.
        for index in 1..open.len() {
            if open[index - 1].harm.safe_way == open[index].harm.safe_way {
                for violation in &mut open[index - 1].violations {
                    violation.remedy = Advice::default();
                }
            }
        }

        let database = open.first().and_then(|first| first.harm.database);
        let group = database.map(|id| self.inventory.group(id));
        let confirmations = Confirmations { case: self, database };
        let mut steps = Advice::lines(confirmations.defect()).next(self.how_to_confirm(
            &confirmations.needed_for(open.iter().map(|weighed| weighed.harm)),
            group,
        ));
        let mut commands: Vec<&Command> =
            open.iter().filter_map(|weighed| weighed.override_command.as_ref()).collect();
        commands.dedup();
        if let ([command], Author::Sender) = (commands.as_slice(), self.author) {
            let purpose = "to go on now in any case, on-call or an administrator can run";
            steps = steps.next(Advice::run(purpose, Command::clone(command)));
        }
        for violation in open.last_mut().into_iter().flat_map(|last| &mut last.violations) {
            violation.remedy = std::mem::take(&mut violation.remedy).next(&steps);
        }
    }

    fn how_to_confirm(self, annotations: &[(&str, String)], group: Option<&Group>) -> Advice {
        if annotations.is_empty() {
            return Advice::default();
        }

        let request = self.request;
        let mut in_manifest = Advice::default();
        for (key, value) in annotations {
            // YAML would read a version as a number.
            let quote = if value.starts_with(char::is_numeric) { "\"" } else { "" };
            let lead =
                if in_manifest.is_empty() { "the annotation " } else { " and the annotation " };
            in_manifest =
                advice![in_manifest, lead, Advice::edit(*key, format!("{quote}{value}{quote}"))];
        }

        if self.author != Author::Sender {
            let step = advice!["if you mean it, give it ", in_manifest, " in the same commit"];
            if request.object.as_ref().is_some_and(is_release) {
                return step.next("the webhook judges what the chart renders, so have the chart put that on the database too");
            }
            return step;
        }
        if request.operation == Operation::Create {
            return advice!["if you mean it, give this object ", in_manifest];
        }

        let mut holder = case::subject(request);
        // A Scale has no annotations, and those of an operator's database are the ones of its resource.
        if let Some(group) = group.filter(|group| {
            request.subresource == "scale" && DatabaseOperator::of_database(group).is_some()
        }) {
            [holder.group, holder.kind, holder.name] =
                [&group.api_group, &group.kind, &group.name].map(ToString::to_string);
        }
        let arguments = annotations.iter().map(|(key, value)| format!("{key}={value}"));
        let confirm = deletion::annotate_object(&holder).args(arguments);
        let step = Advice::run("if you mean it, confirm that and retry", confirm);

        let is_from_git = request.old_object.as_ref().and_then(Deployer::of).is_some()
            || gitops::is_controller(&request.user.name);
        if is_from_git && request.subresource.is_empty() {
            return step.next(advice!["or give it ", in_manifest, " in Git"]);
        }
        step
    }
}

/// Adds the advice to try an update on a twin, where that would answer what firebreak cannot.
fn with_rehearsal(harm: &Harm, database: Option<&Group>) -> Harm {
    let Some(twin) = database.and_then(DatabaseOperator::twin_of) else { return harm.clone() };

    let is_upgrade = harm.code() == Some(Reason::MajorVersionChanged);
    let fields = &harm.unchecked_fields;
    if !is_upgrade && (fields.is_empty() || !fields.iter().all(|field| twin.takes(field))) {
        return harm.clone();
    }

    let rehearsal = advice!["try it on a twin with ", command!("firebreak rehearse -f FILE")];
    harm.clone().with_safe_way(harm.safe_way.clone().and(rehearsal))
}

//! What the user has to do before a database can come back. All of it is named before anything is changed.

use super::found::is_going;
use super::plan::{Plan, Starter};
use super::{Planner, Refusal, Source};
use crate::base::advice::{Advice, Command, advice, command};
use crate::base::object::Object;
use crate::guard::deletion::saved_file_name;
use crate::model::inventory::{EngineFacts, Need, Purpose};
use crate::operators::DatabaseOperator;
use crate::recover::portable::is_setting;

impl Plan<'_> {
    /// Returns the file into which the denial of the deletion said to save its Secrets.
    fn saved_file(&self) -> String {
        saved_file_name(&self.record.namespace, &self.record.database, &self.record.uid)
    }

    /// Returns that file if carrying the plan out would change a password which it may have.
    pub(crate) fn file_with_old_logins(&self) -> Option<String> {
        (!self.new_logins.is_empty() && self.missing.is_empty()).then(|| self.saved_file())
    }

    /// Says how to replace the Secrets that an operator has generated again. firebreak reads no Secret, so it cannot
    /// tell those from the old ones.
    pub(super) fn how_to_replace_regenerated(&self) -> Option<Advice> {
        let record = self.record;
        let copy = DatabaseOperator::of_kind(&record.kind)?.data.restart.regenerated_copy?;
        let copy = copy.replace("{name}", &record.name);

        let purpose = "While it deleted the database, the operator may have generated a new key and new passwords under the old names. \
            Those do not open the data. If you saved the Secrets as the denial of the deletion said, put them back:";
        Some(Advice::from(purpose).with_commands([
            command!("kubectl replace --force -f {}", self.saved_file()),
            command!(
                "kubectl delete secret {} --namespace {} --ignore-not-found",
                copy,
                record.namespace
            ),
        ]))
    }

    fn missing_objects(&self) -> Advice {
        let namespace = &self.record.namespace;
        let lines = self
            .missing
            .iter()
            .map(|need| format!("{need} is missing in the namespace {namespace}."));
        Advice::lines(lines)
    }

    /// Says how to get the missing objects back, and what to do without them.
    pub(super) fn how_to_supply(&self) -> Advice {
        let record = self.record;
        let mut advice = Advice::run(
            "If you saved them as the denial of the deletion said, this creates them again. Ignore AlreadyExists for those that have stayed:",
            command!("kubectl create -f {}", self.saved_file()),
        )
        .next("Otherwise take them from Git or from your store of secrets. firebreak keeps no copy.");
        if self.missing.iter().any(|need| need.purpose == Purpose::Key) {
            advice = advice
                .next("Without the key, only a backup that is not encrypted with it is left.");
        }

        let operator = DatabaseOperator::of_kind(&record.kind);
        let may_be_passwords = |need: &Need| need.kind == "Secret" && need.purpose != Purpose::Key;
        let of_operator = operator.and_then(|operator| operator.data.restart.password_reset);
        // The operators whose databases firebreak creates write the passwords of their Secrets into the database.
        let sets_passwords = operator.is_some_and(|operator| operator.undelete.is_some());
        if self.source == Source::Volumes
            && !sets_passwords
            && self.missing.iter().any(may_be_passwords)
            && let Some(reset) = of_operator.or(EngineFacts(&record.engine).password_reset())
        {
            // Helm refuses a Secret that it has not created.
            let way = if matches!(self.starter, Starter::Helm(_)) {
                "create no Secret, and let the chart make new ones"
            } else {
                "go on with new ones"
            };
            advice = advice.next(format!(
                "If the passwords are gone, {way}. The volumes still have the old ones, so then {}.",
                reset.replace("{name}", &record.name)
            ));
        }
        advice
    }
}

impl<'p> Planner<'p> {
    /// Returns what the user should know before agreeing to a plan, and that does not stop it.
    pub(crate) fn warnings(self, plan: &Plan<'_>) -> Advice {
        let mut warnings = Advice::default();
        if !plan.new_logins.is_empty() {
            warnings = self.how_to_keep_logins(plan);
        }

        // Binding claims harms nothing, and the chart, sync or user that starts the database may bring these along.
        if plan.starter != Starter::Firebreak {
            warnings = warnings.next(plan.missing_objects());
        }
        warnings
    }

    /// Stops if something is missing that the objects of a plan need.
    pub(crate) fn require_prerequisites(self, plan: &Plan<'_>) -> Result<(), Refusal> {
        let record = plan.record;
        let mut obstacles = Advice::default();
        if plan.starter == Starter::Firebreak && !plan.missing.is_empty() {
            obstacles = plan.missing_objects();
            let commands = self.how_to_get_the_namespace();
            if !commands.is_empty() {
                obstacles = obstacles.next("First create the namespace:").with_commands(commands);
            }
            obstacles = obstacles.next(plan.how_to_supply());
        }

        for object in plan.objects.iter().map(Object::reference) {
            if self.found.unserved.contains(&(object.group.clone(), object.kind.clone())) {
                obstacles = obstacles.next(format!(
                    "The cluster lacks the CRD of {}.{}. Install its operator again.",
                    object.kind, object.group
                ));
            }
        }

        if plan.source == Source::Backup && plan.left_out.iter().any(|field| is_setting(field)) {
            obstacles = obstacles.next(advice![
                "Some of its settings are not in the record. Add --manifest PATH, with a manifest that has them. ",
                "Or add them to the output of ",
                command!("firebreak backups --deleted {}/{}", record.namespace, record.database),
                ", and apply that."
            ]);
        }

        let claims = self.claims_in_the_way(plan);
        if !claims.is_empty() {
            let purpose = "The first member would lead, and its claim has another volume. Keep the volumes, and delete these claims:";
            obstacles = obstacles.next(self.how_to_delete(purpose, record, None, &claims));
        }

        if obstacles.is_empty() {
            return Ok(());
        }
        Err(Refusal::Blocked(
            obstacles.next("Nothing was changed. Run this command again afterwards."),
        ))
    }

    /// Returns the claims that are in the way of a volume which goes to the first member.
    fn claims_in_the_way(self, plan: &Plan<'_>) -> Vec<&'p Object> {
        let moving = plan.bindings.iter().filter(|binding| {
            binding.claim != binding.volume.recorded.claim
                && binding.volume.holder() != binding.claim
        });
        moving
            .flat_map(|binding| [&binding.claim, &binding.volume.recorded.claim])
            .filter_map(|name| self.found.claim(name))
            .filter(|claim| !is_going(claim, plan.record))
            .collect()
    }

    fn how_to_keep_logins(self, plan: &Plan<'_>) -> Advice {
        let names: Vec<String> = plan.new_logins.iter().map(Need::to_string).collect();
        let change = Advice::from(format!(
            "The password will change: the operator writes a new one into {}.",
            names.join(" and ")
        ));

        // The lines about the missing objects name the same file.
        if !plan.missing.is_empty() {
            return change;
        }
        change
            .next("To keep the old one, if you saved it as the denial of the deletion said, run this first. Ignore AlreadyExists for the objects that have stayed:")
            .with_commands(self.how_to_get_the_namespace())
            .with_commands([command!("kubectl create -f {}", plan.saved_file())])
    }

    fn how_to_get_the_namespace(self) -> Vec<Command> {
        let name = &self.request.namespace;
        let create = command!("kubectl create namespace {}", name);
        match self.found.namespace() {
            None => vec![create],
            Some(old) if old.is_terminating() => {
                vec![command!("kubectl wait --for=delete namespace/{} --timeout=30m", name), create]
            }
            Some(_) => Vec::new(),
        }
    }
}

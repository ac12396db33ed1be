//! Says what a plan will do, before the user agrees to it.

use super::Source;
use super::found::{Found, is_going};
use super::plan::{Binding, Plan, Starter};
use crate::base::object::Object;
use crate::model::assessment::Start;
use crate::operators::CompanionKinds;

impl Plan<'_> {
    pub(crate) fn describe(&self, found: &Found) -> String {
        let source = match self.source {
            Source::Volumes => "its volumes",
            Source::Backup => "its backup, without the last writes",
        };
        let mut lines = vec![
            format!("\nPlan: bring it back from {source}."),
            format!(
                "  create the namespace {} if it is gone, and give it its labels back",
                self.record.namespace
            ),
        ];
        if self.is_resumed {
            let note = "An earlier run has created it again. This one only adds what is still missing of the plan.";
            lines.insert(0, note.to_owned());
        }

        for Binding { volume, claim } in &self.bindings {
            let purpose = if *claim == volume.recorded.claim {
                String::new()
            } else {
                format!(", so that the data of {} starts first", volume.recorded.member)
            };
            lines.push(format!(
                "  bind the volume {} to the claim {claim}{purpose}",
                volume.recorded.volume
            ));
        }
        for object in self.objects.iter().map(Object::reference) {
            if found.get(object).is_some_and(|present| !is_going(present, self.record)) {
                lines.push(format!("  keep {object}, which exists"));
            } else {
                lines.push(format!("  create {object}"));
            }
        }
        if let (Start::Alone(member), Starter::Firebreak) = (&self.start, &self.starter)
            && self
                .record
                .volumes
                .iter()
                .any(|volume| !["", member].contains(&volume.member.as_str()))
        {
            lines.push(format!("  start {member} first, and let the other members copy it"));
        }
        if self.objects.iter().any(CompanionKinds::is_schedule) || self.single_backup().is_some() {
            lines.push("  start a new backup".to_owned());
        }
        if self.spare > 0 {
            lines.push(format!(
                "  leave its other volumes ({}) as they are, as a second chance",
                self.spare
            ));
        }
        lines.extend(self.describe_handover());
        if self.may_start_from_one_member() {
            lines.push("To start from one member alone instead, and leave the other volumes untouched, add --primary MEMBER.".to_owned());
        }

        lines.extend(self.describe_omissions());
        lines.join("\n")
    }

    fn describe_handover(&self) -> Option<String> {
        match &self.starter {
            Starter::Helm(release) => {
                Some(format!("  leave it to you to install the Helm release {release}"))
            }
            Starter::Sync(deployer) => {
                Some(format!("  leave it to its sync to create it ({deployer})"))
            }
            Starter::User | Starter::UserWithValues => {
                Some("  leave it to you to apply its manifest".to_owned())
            }
            Starter::Firebreak | Starter::AlreadyCreated => None,
        }
    }

    /// Names the fields that the record lacks, if firebreak would create the database from it.
    fn describe_omissions(&self) -> Vec<String> {
        let mut lines = Vec::new();

        // Whoever else creates it has its whole manifest.
        if !matches!(self.starter, Starter::Helm(_) | Starter::Sync(_) | Starter::User) {
            for field in &self.left_out {
                lines.push(format!("Not in the record, because it may be a credential: {field}"));
            }
        }
        if self.starter == Starter::UserWithValues {
            lines.push("To have firebreak create it instead, add --manifest PATH, with a manifest that has these values.".to_owned());
        }
        lines
    }
}

//! The text of `firebreak backups --volumes`. People paste what it prints, so a command that destroys data appears only
//! for a database that the user has named.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::{Value, json};

use super::BackupsArgs;
use super::volumes::{KeptVolume, Role, annotation_path, hand_back};
use crate::base::advice::{Destination, advice, command};
use crate::base::calendar::format_age;
use crate::cli::terminal::columns::table;
use crate::cli::terminal::output::TableFormat;
use crate::guard::deletion::confirmation::CONFIRM;
use crate::model::assessment::age_of;

pub(super) struct Listing<'l> {
    pub(super) args: &'l BackupsArgs,
    pub(super) volumes: &'l [KeptVolume<'l>],
    pub(super) destination: &'l Destination,
}

fn state(role: Role) -> &'static str {
    match role {
        Role::InUse => "in use",
        Role::Spare => "spare",
        Role::OnlyCopy => "may be the only copy",
    }
}

impl Listing<'_> {
    pub(super) fn text(&self) -> String {
        let is_wide = self.args.format == TableFormat::Wide;
        let is_named = self.args.name.is_some();
        let mut parts = vec![if is_wide || is_named {
            self.table_of_volumes()
        } else {
            self.table_of_databases()
        }];
        if is_named {
            parts.extend(self.commands(
                Role::Spare,
                "To free its spare volumes, which destroys their data for good:",
            ));
            parts.extend(self.only_copy_advice());
        } else if self.volumes.iter().any(|volume| volume.role != Role::InUse) {
            parts.push(
                advice![
                    command!("firebreak backups --volumes NAMESPACE/NAME"),
                    " says how to free the volumes of one database."
                ]
                .text(self.destination),
            );
        }
        if is_wide {
            let heading = "To give the volumes in use their first reclaim policy back, once no policy has keepVolumes for them:";
            parts.extend(self.commands(Role::InUse, heading));
        }
        parts.iter().map(|part| part.trim_end()).collect::<Vec<_>>().join("\n\n")
    }

    fn age(&self, since: Option<Timestamp>) -> String {
        let now = self.args.now.unwrap_or_else(Timestamp::now);
        since.and_then(|since| age_of(since, now)).map_or("-".to_owned(), format_age)
    }

    fn table_of_databases(&self) -> String {
        let mut groups = BTreeMap::<_, Vec<Option<Timestamp>>>::new();
        for volume in self.volumes {
            groups
                .entry((volume.namespace, &volume.database, volume.role))
                .or_default()
                .push(volume.since);
        }
        let mut rows = vec![["NAMESPACE", "NAME", "VOLUMES", "STATE", "FOR"].map(str::to_owned)];
        for ((namespace, database, role), times) in groups {
            let age = self.age(times.iter().copied().max().flatten());
            rows.push(
                [namespace, database, &times.len().to_string(), state(role), &age]
                    .map(str::to_owned),
            );
        }
        table(&rows)
    }

    fn table_of_volumes(&self) -> String {
        let mut rows = vec![
            ["NAMESPACE", "NAME", "CLAIM", "VOLUME", "SIZE", "STATE", "FOR"].map(str::to_owned),
        ];
        for own in self.volumes {
            let age = self.age(own.since);
            rows.push(
                [
                    own.namespace,
                    &own.database,
                    own.claim,
                    own.name,
                    own.size,
                    state(own.role),
                    &age,
                ]
                .map(str::to_owned),
            );
        }
        table(&rows)
    }

    fn only_copy_advice(&self) -> Option<String> {
        let first = self.volumes.iter().find(|volume| volume.role == Role::OnlyCopy)?;
        let name = format!("{}/{}", first.namespace, first.database);
        if self.args.include_only_copy {
            return self.commands(
                Role::OnlyCopy,
                &format!("To destroy what may be the only copy of {name}, for good:"),
            );
        }
        Some(advice![format!("Nothing shows that the last writes of {name} are anywhere else. "), command!("firebreak undelete {}", name), " says what it would get back.\nIf that data may be lost, add --include-only-copy for the command that destroys it."].text(self.destination))
    }

    /// Returns the commands that give all volumes of a role their first reclaim policy back.
    fn commands(&self, role: Role, heading: &str) -> Option<String> {
        let mut lines = vec![heading.to_owned()];
        let mut by_patch = BTreeMap::<String, Vec<&str>>::new();
        for volume in self.volumes.iter().filter(|volume| volume.role == role) {
            if let Some(other) = volume.shares_disk_with {
                lines.push(format!("  # leave {} as it is: {other} has the same path or handle, and would lose its data", volume.name));
                continue;
            }
            let mut patch = hand_back(volume.phase, volume.first_policy);
            // The user has asked for exactly this. A policy can still ask for a second person.
            if role != Role::InUse {
                patch.push(json!({"op": "add", "path": annotation_path(CONFIRM), "value": volume.database}));
            }
            // Kubernetes reclaims a reserved volume only once its claim seems to have existed.
            if volume.phase == "Available" {
                patch.push(json!({"op": "add", "path": "/spec/claimRef/uid", "value": "freed"}));
            }
            by_patch.entry(Value::from(patch).to_string()).or_default().push(volume.name);
        }
        for (patch, names) in by_patch {
            let command = command!("kubectl patch pv")
                .args(names)
                .append(command!("--type json -p {}", patch));
            lines.push(format!("  {}", command.line(self.destination)));
        }
        (lines.len() > 1).then(|| lines.join("\n"))
    }
}

//! Says whether `undelete` would bring a database back, and otherwise what it would lack.

use super::describe::name_list;
use super::{DataLoss, Effect};
use crate::base::advice::{Advice, Command, Shell, advice, command};
use crate::model::assessment::{Assessment, Loss, Start, WayBack};
use crate::model::inventory::{Inventory, Keeping, Need};

/// Removes what ties an object to one life, so that it can be created again and is not collected as garbage.
const DETACH: &str = r#"{"metadata":{"ownerReferences":null,"uid":null}}"#;

/// Returns the name of the file into which a user saves what a database needs besides its volumes. It has the start
/// of the database's UID, so that a successor of the same name does not overwrite the saved passwords.
pub(crate) fn saved_file_name(namespace: &str, name: &str, uid: &str) -> String {
    let start: String = uid.chars().take(8).collect();
    let parts = [namespace, name, &start, "saved.json"];
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(".")
}

fn list(needs: &[Need]) -> String {
    let names: Vec<String> = needs.iter().map(Need::to_string).collect();
    name_list(names.iter().map(String::as_str))
}

impl DataLoss<'_> {
    fn undelete_command(&self) -> Advice {
        command!("firebreak undelete {}/{}", self.group.namespace, self.group.name).into()
    }

    /// Returns the names of its PersistentVolumes that are being deleted, and that the request lets go.
    fn terminating_volumes<'i>(&self, inventory: &'i Inventory) -> Vec<&'i str> {
        let going = self.volumes.iter().filter(|volume| volume.keeping == Keeping::Terminating);
        let bound =
            going.filter_map(|volume| inventory.volume_of(&self.group.namespace, &volume.claim));
        bound.map(|(name, _)| name.as_str()).collect()
    }

    /// Says why the volumes would not give every write back, even with all that goes besides.
    fn doubt(&self, way: &WayBack, inventory: &Inventory) -> Option<String> {
        if way.has_every_write() {
            return None;
        }
        let terminating = self.terminating_volumes(inventory);
        if !terminating.is_empty() {
            return Some(format!(
                "the PersistentVolume {} is already being deleted, and goes with its claim",
                name_list(terminating)
            ));
        }
        let database = Assessment::lasting(inventory, self.group)?;
        if let Some(volume) = self.data.volumes.iter().find(|volume| database.lacks_node_of(volume))
        {
            return Some(format!(
                "the volume of the claim {} is on a node that is gone",
                volume.claim
            ));
        }
        if way.is_untested() {
            return Some("no such database has come back in firebreak's tests".to_owned());
        }
        Some(match &way.start {
            Start::Undecided(None) => "it is not known which member is the primary".to_owned(),
            Start::Undecided(Some(primary)) => {
                format!("the volumes of its primary, {primary}, are not kept")
            }
            Start::ByHand if self.is_kept_by_firebreak() || self.effect == Effect::Kept => {
                "firebreak has no rule for which member must start first".to_owned()
            }
            Start::Alone(_) if way.may_miss_failover() => {
                "another member may take over while it is being deleted".to_owned()
            }
            Start::All
            | Start::AllAfter(_)
            | Start::Alone(_)
            | Start::AfterComparison
            | Start::ByHand
            | Start::Impossible => "not all of its volumes are kept".to_owned(),
        })
    }

    /// Tells the sender of an admitted deletion what would bring the database back. Each warning has room for one fact.
    pub(super) fn promise(&self, inventory: &Inventory) -> Vec<Advice> {
        let command = self.undelete_command();
        let Some(way) = &self.way_back else {
            // The database itself stays, and has to be moved aside first, so this is no promise.
            if self.effect == Effect::AllData && self.is_kept_by_firebreak() {
                return vec![advice![
                    "its volumes are kept, and ",
                    command,
                    " says how to get them back"
                ]];
            }
            return Vec::new();
        };
        if let Some(key) = way.lost_key() {
            return vec![
                format!(
                    "the volumes of {} are unreadable, unless you have saved {key}",
                    self.group
                )
                .into(),
            ];
        }
        let mut warnings = Vec::new();
        let missing = list(&way.missing);
        if self.effect == Effect::Kept || self.effect == Effect::Backup {
            if !missing.is_empty() {
                warnings.push(
                    format!(
                        "to start {} again, you also need what goes with it: {missing}",
                        self.group
                    )
                    .into(),
                );
            }
            return warnings;
        }
        if way.is_promised() {
            warnings.push(advice![
                "its volumes are kept, so ",
                &command,
                " brings it back, if an administrator runs it"
            ]);
        }
        if let Some(doubt) = self.doubt(way, inventory) {
            warnings.push(advice![&command, " may not get every write back, because ", doubt]);
        }
        if !missing.is_empty() {
            warnings.push(advice![
                "besides its volumes, ",
                command,
                " also needs what goes with it: ",
                missing
            ]);
        }
        warnings
    }

    /// Says, before a deletion is confirmed, what `undelete` would lack, and how to save that.
    pub(super) fn what_to_save(&self, inventory: &Inventory) -> Vec<Advice> {
        let Some(way) = &self.way_back else { return Vec::new() };
        let command = self.undelete_command();
        let mut lines = Vec::new();
        if let Some(doubt) = self.doubt(way, inventory) {
            lines.push(advice![&command, " may not get every write back, because ", doubt]);
        }
        let volumes = self.terminating_volumes(inventory);
        let purpose = if !way.missing.is_empty() {
            let logins =
                if way.new_logins.is_empty() { "" } else { ", with the clients' passwords" };
            let needs = format!(
                " also needs what goes with it: {}; save that first{logins}",
                list(&way.missing)
            );
            advice!["an administrator who runs ", command, needs]
        } else if !volumes.is_empty() {
            "its disk stays, so save the PersistentVolume first, and create it again afterwards"
                .into()
        } else if !way.new_logins.is_empty() {
            // A Secret that a user has created has no owner, and stays. firebreak cannot tell, because it reads no Secret.
            let risk = format!(
                ", clients may get a new password, unless you save {} first",
                list(&way.new_logins)
            );
            advice!["if an administrator brings it back with ", command, risk]
        } else {
            return lines;
        };

        // Every denial saves to the same file, so each saves all that even the loss of the namespace would take.
        let database = Assessment::lasting(inventory, self.group);
        let widest = database.and_then(|own| own.way_back(Loss::Namespace, |_| true));
        lines.push(Advice::run(
            purpose,
            self.save_command(widest.as_ref().unwrap_or(way), &volumes),
        ));
        lines
    }

    /// The user runs it, because firebreak reads no Secret.
    fn save_command(&self, way: &WayBack, volumes: &[&str]) -> Command {
        let namespace = &self.group.namespace;
        let needs = || way.missing.iter().chain(&way.new_logins);
        let mut names: Vec<String> =
            needs().map(|need| format!("{}/{}", need.kind.to_lowercase(), need.name)).collect();
        names.extend(volumes.iter().map(|name| format!("pv/{name}")));
        names.sort();
        names.dedup();

        let get = command!("kubectl get --namespace {}", namespace);
        let mut read = get.clone().args(&names).args(["--ignore-not-found", "-o", "json"]);
        // An account is of no use without its permissions.
        if needs().any(|need| need.kind == "ServiceAccount") {
            let of_roles = get.clone().args(["roles,rolebindings", "-o", "json"]);
            read = read.shell(Shell::And).append(of_roles);
        }

        let uid = self.group.identity().map_or("", |identity| &identity.uid);
        let file = saved_file_name(namespace, &self.group.name, uid);
        let draft = format!("{file}.new");

        // The first call names the objects that are already gone. A pipe from kubectl would exit with 0 if an object is
        // forbidden. An earlier file may have what is gone by now, so it stays, behind the newer versions.
        get.args(&names)
            .args(["-o", "name"])
            .shell(Shell::Then)
            .shell(Shell::Privately)
            .shell(Shell::Collect)
            .append(read)
            .shell(Shell::PassOnIfComplete)
            .append(command!("kubectl patch --local -f - --type merge -p {} -o json", DETACH))
            .shell(Shell::ToFile)
            .arg(&draft)
            .append(command!("&& touch {} && cat {}", file, file))
            .shell(Shell::ToEndOfFile)
            .arg(&draft)
            .append(command!("&& mv {} {}", draft, file))
            .shell(Shell::End)
    }
}

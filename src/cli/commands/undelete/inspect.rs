//! `undelete --inspect`: asks PostgreSQL's own files which member was the primary.

use anyhow::{Context as _, anyhow, bail, ensure};
use serde_json::{Value, json};

use super::remains::{Remaining, Remains};
use super::wait::Goal;
use super::{Stop, Undeleter};
use crate::admit::database_record::pod_settings;
use crate::api::history::database_record::DatabaseRecord;
use crate::base::advice::command;
use crate::cli::terminal::columns::columns;
use crate::cluster::k8s::database_records::{INSPECTION_PREFIX, claim_ref};
use crate::cluster::k8s::dynamic::named_ref;
use crate::model::inventory::UNDELETED_FROM;
use crate::operators::Undelete;
use crate::run::restore::fields::merged;

/// The data is in `pgdata`, or in `pg` and the major version, depending on the operator. Images of Patroni have it deeper.
const SCRIPT: &str = r#"data=$(find /volume -maxdepth 6 -path '*/global/pg_control' 2>/dev/null | sort | head -n 1)
data=${data%/global/pg_control}
for dir in /volume/pg[0-9][0-9] /volume/pgdata; do [ -f "$dir/global/pg_control" ] && data=$dir; done
PATH="$PATH:/usr/lib/postgresql/$(cat "$data/PG_VERSION")/bin"
LC_ALL=C pg_controldata "$data" 2>&1 | grep -Ei 'state|timeline|location|error|not found' >/dev/termination-log
[ ! -e "$data/standby.signal" ] || echo 'Standby: yes' >>/dev/termination-log"#;

/// What the control file of a member says. A later one is greater.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Control {
    timeline: u32,
    was_primary: bool,
    position: (u32, u32),
}

impl Control {
    fn parse(output: &str) -> Option<Self> {
        let field = |name: &str| {
            output.lines().find_map(|line| Some(line.strip_prefix(name)?.strip_prefix(':')?.trim()))
        };
        let position = |name: &str| {
            let (high, low) = field(name)?.split_once('/')?;
            Some((u32::from_str_radix(high, 16).ok()?, u32::from_str_radix(low, 16).ok()?))
        };
        // Until its first checkpoint, a promoted standby has its timeline only in the second field.
        let timelines = ["Latest checkpoint's TimeLineID", "Min recovery ending loc's timeline"];
        let state = field("Database cluster state")?;
        Some(Self {
            timeline: timelines.iter().filter_map(|name| field(name)?.parse().ok()).max()?,
            was_primary: field("Standby").is_none()
                && !["in archive recovery", "shut down in recovery"].contains(&state),
            position: position("Latest checkpoint location")
                .max(position("Minimum recovery ending location"))?,
        })
    }
}

pub(super) fn can_inspect(record: &DatabaseRecord) -> bool {
    // The records of requests have no engine.
    record.engine == "postgresql" || Undelete::of(&record.reference().group).is_some()
}

/// Returns the spec of a pod that can read the files of a member.
fn reading_pod(record: &DatabaseRecord) -> Option<Value> {
    let of_workload =
        || Some(pod_settings(record.resource()?.value().pointer("/spec/template/spec")?));
    let pod: Value = serde_json::from_str(&record.pod).ok().or_else(of_workload)?;
    pod["containers"][0].is_object().then_some(pod)
}

impl Undeleter<'_, '_> {
    pub(super) async fn inspect(&self, remains: &Remains<'_>) -> anyhow::Result<()> {
        let record = remains.record;
        ensure!(
            can_inspect(record),
            "only the volumes of PostgreSQL can be inspected; leave out --inspect"
        );
        let pod = reading_pod(record).context("the record has no image to read the volumes with; run pg_controldata on each, and specify --primary")?;
        let members = remains.whole_members();
        // The other claims of a member have its log or its tablespaces.
        let is_data = |own: &&Remaining<'_>| {
            let (member, claim) = (&own.recorded.member, &own.recorded.claim);
            let is_only_claim =
                record.volumes.iter().filter(|other| other.member == *member).count() == 1;
            let names = [
                member.clone(),
                format!("{member}-pgdata"),
                format!("pgdata-{member}"),
                format!("data-{member}"),
            ];
            members.contains(&member.as_str()) && (is_only_claim || names.contains(claim))
        };
        self.say("\nPlan: mount each member's volume read-only in a pod that runs pg_controldata, and release it again.")?;
        if !self.is_agreed()? {
            return Ok(());
        }
        self.restore_namespace(record).await?;
        let mut found = Vec::new();
        for own in remains.volumes.iter().filter(is_data) {
            found.push((
                Box::pin(self.read_control(own, pod.clone(), record)).await?,
                &own.recorded.member,
            ));
        }
        found.sort_by(|one, other| other.cmp(one));
        let mut rows = vec![["MEMBER", "ROLE", "TIMELINE", "POSITION"].map(str::to_owned)];
        for (Control { timeline, was_primary, position: (high, low) }, member) in &found {
            let role = if *was_primary { "primary" } else { "standby" };
            rows.push([
                (*member).clone(),
                role.to_owned(),
                timeline.to_string(),
                format!("{high:X}/{low:X}"),
            ]);
        }
        self.say(&format!("\n{}", columns(&rows)))?;
        let (newest, member) = found.first().context("no member has all of its volumes left")?;
        let command = self.command(&record.uid, command!("--primary {}", member));
        let primaries = found
            .iter()
            .filter(|(own, _)| own.was_primary && own.timeline == newest.timeline)
            .count();
        if primaries != 1 || remains.volumes.len() < record.volumes.len() {
            bail!(Stop(vec![
                format!(
                    "These volumes do not show one last primary, so rows may be missing. {member} is furthest ahead:"
                ),
                command
            ]));
        }
        self.say(&format!("{member} was the primary of the last timeline. To bring the database back from it:\n{command}"))
    }

    async fn read_control(
        &self,
        own: &Remaining<'_>,
        mut spec: Value,
        record: &DatabaseRecord,
    ) -> anyhow::Result<Control> {
        let name = format!("{INSPECTION_PREFIX}{}", own.recorded.claim);
        let present = self
            .wait_until_settled(&claim_ref(&record.namespace, &own.recorded.claim), record)
            .await?;
        let has_claim =
            present.is_some_and(|claim| claim.value()["spec"]["volumeName"] == own.recorded.volume);
        if !has_claim {
            self.bind(own, &name, json!({}), record).await?;
        }
        let container = json!({"name": "inspect", "command": ["sh", "-c", SCRIPT], "volumeMounts": [{"name": "volume", "mountPath": "/volume", "readOnly": true}]});
        json_patch::merge(&mut spec["containers"][0], &container);
        let claim = json!({"claimName": if has_claim { &own.recorded.claim } else { &name }, "readOnly": true});
        let spec = merged(
            spec,
            &json!({"restartPolicy": "Never", "automountServiceAccountToken": false, "volumes": [{"name": "volume", "persistentVolumeClaim": claim}]}),
        );
        let metadata = json!({"name": name, "namespace": record.namespace, "annotations": {UNDELETED_FROM: record.uid, "firebreak.dev/database": "none"}});
        let pod = self
            .create(
                json!({"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": spec}),
                record,
            )
            .await?;
        let ending = |pod: &Value| {
            let mut containers = pod["status"]["containerStatuses"].as_array()?.iter();
            containers.find(|own| own["name"] == "inspect")?["state"].get("terminated").cloned()
        };
        let ended = self
            .wait_for(pod.reference(), Goal::Finished, |stored| {
                stored.is_none_or(|stored| ending(stored.value()).is_some())
            })
            .await?;
        self.end_inspection(&own.recorded.claim, record).await?;
        let ending = ended.and_then(|stored| ending(stored.value())).unwrap_or_default();
        let output = ending["message"].as_str().unwrap_or_default();
        Control::parse(output).with_context(|| {
            format!("failed to read the control file of {}: {output:?}", own.recorded.member)
        })
    }

    /// Deletes the pod and the claim with which a volume was read, also after an interruption.
    pub(super) async fn end_inspection(
        &self,
        claim: &str,
        record: &DatabaseRecord,
    ) -> anyhow::Result<()> {
        let name = format!("{INSPECTION_PREFIX}{claim}");
        for object in [
            named_ref("", "v1", "Pod", &record.namespace, &name),
            claim_ref(&record.namespace, &name),
        ] {
            let stored = self.get(&object).await?;
            let Some(own) = stored
                .filter(|own| own.annotation(UNDELETED_FROM).is_some() && !own.is_terminating())
            else {
                continue;
            };
            let volume = self
                .get(&crate::cluster::k8s::database_records::volume_ref(
                    own.value()["spec"]["volumeName"].as_str().unwrap_or_default(),
                ))
                .await?;
            ensure!(
                volume
                    .is_none_or(|volume| volume.value()["spec"]["persistentVolumeReclaimPolicy"]
                        == "Retain"),
                "the volume of {object} is no longer retained; set it to Retain, and run this again"
            );
            self.client
                .delete(&object, own.uid().unwrap_or_default(), None)
                .await
                .map_err(|error| anyhow!("failed to delete {object}: {error}"))?;
            self.say(&format!("done: deleted {object}"))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn output(state: &str, [checkpoint, recovery]: [u32; 2], position: &str) -> String {
        format!(
            "Database cluster state:  {state}\nLatest checkpoint location:  {position}\nLatest checkpoint's TimeLineID:  {checkpoint}\n\
             Minimum recovery ending location:  0/0\nMin recovery ending loc's timeline:  {recovery}\n"
        )
    }

    #[test]
    fn promoted_standby_is_newer_than_the_old_primary_and_its_own_standby() {
        let promoted = Control::parse(&output("in production", [1, 2], "0/3000060")).unwrap();
        assert!(promoted > Control::parse(&output("shut down", [1, 0], "0/5000028")).unwrap());
        assert!(
            promoted > Control::parse(&output("in archive recovery", [2, 2], "0/6000028")).unwrap()
        );
    }

    #[test]
    fn output_that_is_cut_before_the_timeline_is_not_read() {
        let whole = output("in production", [1, 0], "0/3000060");
        for end in 0..whole.find("TimeLineID").unwrap() {
            assert_eq!(Control::parse(&whole[..end]), None);
        }
    }
}

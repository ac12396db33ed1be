//! Asks PostgreSQL's own files which member was the primary at the end.

use serde_json::{Value, json};

use super::found::is_going;
use super::remains::{Remaining, Remains};
use super::steps::{Step, restore_namespace};
use super::{Planner, Refusal};
use crate::api::history::database_record::DatabaseRecord;
use crate::base::advice::{Advice, command};
use crate::base::object::Object;
use crate::model::inventory::{INSPECTION_PREFIX, UNDELETED_FROM};
use crate::operators::Undelete;
use crate::recover::fields::{items, merged};
use crate::recover::portable::pod_settings;

const CONTAINER: &str = "inspect";

/// The data is in `pgdata`, or in `pg` and the major version, depending on the operator. Images of Patroni have it deeper.
const SCRIPT: &str = r#"data=$(find /volume -maxdepth 6 -path '*/global/pg_control' 2>/dev/null | sort | head -n 1)
data=${data%/global/pg_control}
for dir in /volume/pg[0-9][0-9] /volume/pgdata; do [ -f "$dir/global/pg_control" ] && data=$dir; done
PATH="$PATH:/usr/lib/postgresql/$(cat "$data/PG_VERSION")/bin"
LC_ALL=C pg_controldata "$data" 2>&1 | grep -Ei 'state|timeline|location|error|not found' >/dev/termination-log
[ ! -e "$data/standby.signal" ] || echo 'Standby: yes' >>/dev/termination-log"#;

/// What the control file of a member says. A later one is greater.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Control {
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

pub(super) fn can_compare(record: &DatabaseRecord) -> bool {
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

/// How the volume of one member is read.
pub(crate) struct Reading<'r> {
    pub(crate) member: &'r str,
    /// The name that its claim had.
    pub(crate) claim: &'r str,
    /// What has to be done before the pod is created.
    pub(crate) steps: Vec<Step>,
    pub(crate) pod: Value,
}

/// The members by what their volumes say, with the newest data first.
pub(crate) struct Comparison<'c>(Vec<(Control, &'c str)>);

/// Returns what the pod of a reading has reported, once it has ended.
pub(crate) fn report(pod: &Object) -> Option<&str> {
    let mut containers = items(&pod.value()["status"]["containerStatuses"]);
    let ending =
        containers.find(|container| container["name"] == CONTAINER)?["state"].get("terminated")?;
    Some(ending["message"].as_str().unwrap_or_default())
}

/// Whether a claim has the data directory. The other claims of a member have its log or its tablespaces.
fn has_data(remaining: &Remaining<'_>, record: &DatabaseRecord) -> bool {
    let (member, claim) = (&remaining.recorded.member, &remaining.recorded.claim);
    let is_only_claim = record.volumes.iter().filter(|other| other.member == *member).count() == 1;
    let names = [
        member.clone(),
        format!("{member}-pgdata"),
        format!("pgdata-{member}"),
        format!("data-{member}"),
    ];
    is_only_claim || names.contains(claim)
}

impl<'p> Planner<'p> {
    pub(crate) fn readings(self, remains: &'p Remains<'p>) -> Result<Vec<Reading<'p>>, Refusal> {
        let record = remains.record;
        if !can_compare(record) {
            return Err(Refusal::invalid(
                "only the volumes of PostgreSQL can be inspected; leave out --inspect",
            ));
        }
        self.require_stopped_members(record)?;
        let Some(pod) = reading_pod(record) else {
            return Err(Refusal::invalid(
                "the record has no image to read the volumes with; run pg_controldata on each, and specify --primary",
            ));
        };

        let members = remains.whole_members();
        let readings: Vec<Reading<'p>> = remains
            .volumes
            .iter()
            .filter(|remaining| {
                members.contains(&remaining.recorded.member.as_str()) && has_data(remaining, record)
            })
            .map(|remaining| self.reading(remaining, pod.clone(), record))
            .collect();
        if readings.is_empty() {
            return Err(Refusal::invalid("no member has all of its volumes left"));
        }
        Ok(readings)
    }

    fn reading(
        self,
        remaining: &'p Remaining<'p>,
        mut spec: Value,
        record: &DatabaseRecord,
    ) -> Reading<'p> {
        let claim = &remaining.recorded.claim;
        let name = format!("{INSPECTION_PREFIX}{claim}");
        let has_claim = self.found.claim(claim).is_some_and(|present| {
            let stays = !is_going(present, record) && !self.found.loses_namespace();
            stays && present.value()["spec"]["volumeName"] == remaining.recorded.volume
        });

        let mut steps = vec![restore_namespace(record), Step::ClearClaim(claim.clone())];
        if !has_claim {
            steps.extend(remaining.binding(&name, json!({}), record));
        }

        let mount = json!({"name": "volume", "mountPath": "/volume", "readOnly": true});
        let container =
            json!({"name": CONTAINER, "command": ["sh", "-c", SCRIPT], "volumeMounts": [mount]});
        spec["containers"][0] = merged(spec["containers"][0].take(), &container);
        let source = json!({"claimName": if has_claim { claim } else { &name }, "readOnly": true});
        let own_settings = json!({
            "restartPolicy": "Never",
            "automountServiceAccountToken": false,
            "volumes": [{"name": "volume", "persistentVolumeClaim": source}],
        });
        let annotations = json!({UNDELETED_FROM: record.uid, "firebreak.dev/database": "none"});
        let pod = json!({
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": name, "namespace": record.namespace, "annotations": annotations},
            "spec": merged(spec, &own_settings),
        });
        Reading { member: &remaining.recorded.member, claim, steps, pod }
    }

    /// Returns the member that was the primary of the last timeline, and the command that starts from it.
    pub(crate) fn last_primary<'c>(
        self,
        remains: &Remains<'_>,
        comparison: &Comparison<'c>,
    ) -> Result<(&'c str, Advice), Refusal> {
        let record = remains.record;
        let Some((newest, member)) = comparison.0.first() else {
            return Err(Refusal::invalid("no member has all of its volumes left"));
        };
        let command = self.request.command(&record.uid, command!("--primary {}", member));

        let leads = |member: &&(Control, &str)| {
            member.0.was_primary && member.0.timeline == newest.timeline
        };
        if comparison.0.iter().filter(leads).count() != 1
            || remains.volumes.len() < record.volumes.len()
        {
            let doubt = format!(
                "These volumes do not show one last primary, so rows may be missing. {member} is furthest ahead:"
            );
            return Err(Refusal::Blocked(Advice::run(doubt, command)));
        }
        Ok((member, Advice::run("To bring the database back from it:", command)))
    }
}

impl<'c> Comparison<'c> {
    /// Takes each member with the report of its pod.
    pub(crate) fn new(reports: &[(&'c str, String)]) -> Result<Self, Refusal> {
        let mut members = Vec::new();
        for (member, report) in reports {
            let Some(control) = Control::parse(report) else {
                return Err(Refusal::invalid(format!(
                    "failed to read the control file of {member}: {report:?}"
                )));
            };
            members.push((control, *member));
        }
        members.sort_by(|one, other| other.cmp(one));
        Ok(Self(members))
    }

    pub(crate) fn table(&self) -> Vec<[String; 4]> {
        let mut rows = vec![["MEMBER", "ROLE", "TIMELINE", "POSITION"].map(str::to_owned)];
        for (Control { timeline, was_primary, position: (high, low) }, member) in &self.0 {
            let role = if *was_primary { "primary" } else { "standby" };
            rows.push([
                (*member).to_owned(),
                role.to_owned(),
                timeline.to_string(),
                format!("{high:X}/{low:X}"),
            ]);
        }
        rows
    }

    /// Says what it means that this member led last.
    pub(crate) fn conclusion(&self, member: &str) -> String {
        let mut text = format!("{member} was the primary of the last timeline.");
        let replaced =
            self.0.iter().find(|(control, other)| control.was_primary && *other != member);
        if let Some((_, replaced)) = replaced {
            text = format!(
                "{text} It took over from {replaced}. Any write that {replaced} had not replicated by then is only on its own volume, which stays as it is."
            );
        }
        text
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

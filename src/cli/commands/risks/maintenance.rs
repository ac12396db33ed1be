//! The answers of `risks` about work on nodes. Their JSON form is a stable API.

use std::io::Write;
use std::time::{Duration, Instant};

use anyhow::{bail, ensure};
use serde_json::{Value, json};

use super::{RiskInput, RisksArgs, RisksFormat, in_cluster};
use crate::base::advice::Destination;
use crate::base::object::escape_to_one_line;
use crate::cli::report::{self, VERSION};
use crate::cli::terminal::Outcome;
use crate::cli::terminal::sanitize::{print_diagnostic, write_sanitized};
use crate::guard::policy::{did_you_mean, nearest};
use crate::model::assessment::Health;
use crate::model::inventory::Group;
use crate::risk::{Domain, Fate, Safety, lose};

/// Interval at which `--wait` reads the cluster.
const POLL_INTERVAL: Duration = Duration::from_secs(5);

/// A report in both of its formats.
pub(super) struct Output<'c> {
    /// The cluster that is being added.
    cluster: &'c str,
    /// Where the commands for that cluster must go.
    pub(super) destination: Destination,
    json: Value,
    pub(super) lines: Vec<String>,
    pub(super) worst: Safety,
    /// Whether a database or a proxy is down without the drain.
    pub(super) has_earlier_outage: bool,
    /// Whether something blocks the named nodes that does not end by itself.
    pub(super) has_lasting_obstacle: bool,
    /// The first obstacle that `--wait` waits for.
    pub(super) awaited: Option<String>,
    gaps: Vec<String>,
}

impl RisksArgs {
    /// Fails unless the pods are placed, and each domain that is asked about exists in some cluster.
    fn check_domains(&self, clusters: &[(String, RiskInput)]) -> anyhow::Result<()> {
        ensure!(
            clusters.iter().all(|(_, input)| !input.inventory.assumed()),
            "manifests do not say where pods run, expected a live cluster or a snapshot"
        );
        let lost = self.lose.iter().map(|(domain, name)| (*domain, name));
        for (domain, name) in lost.chain(self.may_drain.iter().map(|name| (Domain::Node, name))) {
            let names = || {
                clusters
                    .iter()
                    .flat_map(|(_, input)| input.inventory.nodes())
                    .filter_map(|(_, node)| domain.of_node(node))
            };
            let unlisted =
                clusters.iter().find_map(|(_, input)| input.inventory.list_error("", "Node"));
            if names().all(|known| known != name) {
                if let Some(cause) = unlisted {
                    bail!("{} {name:?} is unknown without the nodes: {cause}", domain.name());
                }
                bail!(
                    "{} {name:?} not found{}",
                    domain.name(),
                    did_you_mean(nearest(name, names()))
                );
            }
        }
        Ok(())
    }

    /// Answers for the clusters that were read.
    pub(super) fn answer<'c>(
        &self,
        clusters: &'c [(String, RiskInput)],
        gaps: Vec<String>,
    ) -> anyhow::Result<Output<'c>> {
        ensure!(
            [RisksFormat::Text, RisksFormat::Wide, RisksFormat::Json].contains(&self.format),
            "--lose, --drain-order and --may-drain support only the formats text, json and yaml"
        );
        self.check_domains(clusters)?;
        let json = if self.drain_order {
            json!({"waves": [], "blocked": [], "notes": [], "addNodes": [], "lessSpread": []})
        } else if self.is_drain() {
            json!({"obstacles": [], "down": [], "notes": []})
        } else {
            json!({"databases": []})
        };
        let mut output = Output {
            cluster: "",
            destination: Destination::default(),
            json,
            lines: Vec::new(),
            worst: Safety::Safe,
            has_earlier_outage: false,
            has_lasting_obstacle: false,
            awaited: None,
            gaps,
        };
        for (cluster, input) in clusters {
            let inventory = &input.inventory;
            output.cluster = cluster;
            output.destination.clone_from(&input.destination);
            let budgets = inventory.budgets_unavailable().filter(|_| self.is_drain());
            let gaps = inventory.unreadable().iter().map(String::as_str).chain(budgets);
            output.gaps.extend(gaps.map(|gap| in_cluster(cluster, gap)));
            if self.drain_order {
                output.add_order(self, input);
            } else if self.is_drain() {
                output.add_gate(self, input);
            } else {
                output.add_losses(input, &self.lose);
            }
        }
        Ok(output)
    }

    /// Reads the cluster until no obstacle is left that may pass, or the time is over. The API server
    /// may be down meanwhile, so only an error of the first or last attempt counts.
    pub(super) fn wait_for_answer(
        &self,
        limit: Duration,
        out: &mut dyn Write,
    ) -> anyhow::Result<Outcome> {
        ensure!(self.cluster.world.is_empty() && !self.has_paths(), "--wait needs a live cluster");
        let started = Instant::now();
        let mut awaited = None;
        loop {
            let is_last = started.elapsed() >= limit;
            let cause = match self.read() {
                Err(error) if is_last || awaited.is_none() => return Err(error),
                Err(error) => format!("{error:#}"),
                Ok(input) => {
                    let gaps = input.gaps.clone();
                    let clusters = [(String::new(), input)];
                    let output = self.answer(&clusters, gaps)?;
                    match &output.awaited {
                        Some(cause) if !is_last => cause.clone(),
                        Some(_) | None => {
                            return Ok(Outcome::from_counts(
                                usize::from(!self.conclude(output, out)?),
                                0,
                            ));
                        }
                    }
                }
            };
            if awaited.as_ref() != Some(&cause) {
                print_diagnostic(&format!("waiting: {cause}"));
            }
            awaited = Some(cause);
            std::thread::sleep(POLL_INTERVAL.min(limit.saturating_sub(started.elapsed())));
        }
    }

    /// Writes the answer, and returns whether the work is known to be safe.
    pub(super) fn conclude(&self, output: Output<'_>, out: &mut dyn Write) -> anyhow::Result<bool> {
        let Output {
            mut json,
            mut lines,
            worst,
            has_earlier_outage,
            has_lasting_obstacle,
            gaps,
            ..
        } = output;
        let worst = if gaps.is_empty() { worst } else { worst.min(Safety::Unknown) };
        lines.extend(gaps.iter().map(|gap| format!("incomplete: {gap}")));
        let conclusion = match worst {
            Safety::Unknown => "Unknown: not everything could be assessed.",
            _ if self.drain_order && json["waves"][0].is_null() => "No node can be drained now.",
            _ if self.drain_order && json["waves"][1].is_null() && worst != Safety::Outage => {
                "This is the last wave."
            }
            _ if self.drain_order => {
                "Do only wave 1. Its pods move, which changes the later waves."
            }
            Safety::Outage if has_lasting_obstacle => "No, and waiting alone will not change that.",
            Safety::Outage if self.is_drain() => "No: not now.",
            Safety::Disrupted if self.is_drain() => {
                "A database goes down, and an annotation accepts that risk."
            }
            Safety::Outage => "No: a database would stop serving.",
            Safety::Disrupted => {
                "Yes, with disruptions: do any switchover first, and drain before stopping."
            }
            Safety::Safe if has_earlier_outage && !self.is_drain() => {
                "Yes: no further database goes down."
            }
            Safety::Safe if has_earlier_outage => "Yes: the drain takes no further database down.",
            Safety::Safe => "Yes: every database keeps serving.",
        };
        if self.format == RisksFormat::Json {
            json["version"] = json!(VERSION);
            json["result"] = json!(format!("{worst:?}"));
            json["gaps"] = json!(gaps);
            report::write(out, &json)?;
        } else {
            lines.push(conclusion.to_owned());
            write_sanitized(out, |out| {
                lines.iter().try_for_each(|line| writeln!(out, "{}", escape_to_one_line(line)))
            })?;
        }
        Ok(worst > Safety::Unknown)
    }
}

impl Output<'_> {
    pub(super) fn record(&mut self, list: &str, mut record: Value) {
        if !self.cluster.is_empty() {
            record["cluster"] = json!(self.cluster);
        }
        if let Some(records) = self.json[list].as_array_mut() {
            records.push(record);
        }
    }

    pub(super) fn line(&mut self, text: &str) {
        self.lines.push(in_cluster(self.cluster, text));
    }

    fn add_losses(&mut self, input: &RiskInput, domains: &[(Domain, String)]) {
        let inventory = &input.inventory;
        for (_, group) in inventory.groups() {
            if Health::of(inventory, group).is_some_and(Health::is_down) {
                self.line(&format!("note: {group} is down already"));
                self.has_earlier_outage = true;
            }
        }

        for consequence in lose(inventory, domains) {
            let group = inventory.group(consequence.group);
            let result = format!("{:?}", consequence.safety);
            self.worst = self.worst.min(consequence.safety);
            self.line(&format!("{result:9}  {group}: {}", consequence.evidence));
            let switchover =
                consequence.switchover.map(|instruction| instruction.line(&input.destination));
            if let Some(instruction) = &switchover {
                self.line(&format!("{:9}  first: {instruction}", ""));
            }
            let mut members = Vec::new();
            for (pod, fate) in consequence.members {
                let name = inventory.pod(pod).name.as_str();
                if let Some(text) = describe_fate(fate).filter(|_| group.database.is_some()) {
                    self.line(&format!("{:9}  {name} {text}", ""));
                }
                members.push(json!({"name": name, "fate": format!("{fate:?}")}));
            }
            let record = json!({"result": result, "evidence": consequence.evidence, "switchover": switchover, "lostMembers": members});
            self.record("databases", with_database(record, group));
        }
    }
}

/// Continues the name of a lost member. Says nothing if that is unknown.
fn describe_fate(fate: Fate) -> Option<&'static str> {
    match fate {
        Fate::Pending => Some("stays Pending, because no other node can take it with its volumes"),
        Fate::PendingUntilRemoved => {
            Some("stays Pending until the lost nodes are deleted, because of its spread constraint")
        }
        Fate::Rescheduled => Some("starts on another node, once its pod is deleted"),
        Fate::Unknown => None,
    }
}

pub(super) fn with_database(mut record: Value, group: &Group) -> Value {
    for (key, value) in [
        ("kind", &group.kind),
        ("namespace", &group.namespace),
        ("name", &group.name),
        ("unit", &group.unit),
    ] {
        record[key] = json!((!value.is_empty()).then_some(value.as_str()));
    }
    record
}

//! The output of `risks --lose` and `risks --drain-order`. Its JSON form is a stable API.

use std::io::Write;
use std::num::NonZeroUsize;

use anyhow::{bail, ensure};
use serde_json::{Value, json};

use super::{RiskInput, RisksArgs, RisksFormat, in_cluster};
use crate::inventory::{Group, Inventory};
use crate::object::escape_to_one_line;
use crate::policy::{did_you_mean, nearest};
use crate::report::{self, VERSION};
use crate::risk::{Domain, Safety, drain_order, lose};
use crate::terminal::sanitize::write_sanitized;

const PROCEDURE: &str = "Cordon all of these nodes first, so that pods move only to nodes that are done. Start a wave when every database is healthy.";

/// A report in both of its formats.
struct Output<'c> {
    /// The cluster that is being added.
    cluster: &'c str,
    json: Value,
    lines: Vec<String>,
    worst: Safety,
}

impl RisksArgs {
    /// Fails unless the pods are placed, and each domain to lose exists in some cluster.
    fn check_domains(&self, clusters: &[(String, RiskInput)]) -> anyhow::Result<()> {
        ensure!(
            clusters.iter().all(|(_, input)| !input.inventory.assumed()),
            "manifests do not say where pods run, expected a live cluster or a snapshot"
        );
        for (domain, name) in &self.lose {
            let names = || {
                clusters
                    .iter()
                    .flat_map(|(_, input)| input.inventory.nodes())
                    .filter_map(|(_, node)| domain.of_node(node))
            };
            if names().all(|known| known != name) {
                bail!(
                    "{} {name:?} not found{}",
                    domain.name(),
                    did_you_mean(nearest(name, names()))
                );
            }
        }
        Ok(())
    }

    /// Writes the answer, and returns whether the work is known to be safe.
    pub(super) fn write_maintenance(
        &self,
        clusters: &[(String, RiskInput)],
        mut gaps: Vec<String>,
        out: &mut dyn Write,
    ) -> anyhow::Result<bool> {
        self.check_domains(clusters)?;
        let json = if self.drain_order {
            json!({"waves": [], "blocked": [], "notes": []})
        } else {
            json!({"databases": []})
        };
        let mut output = Output { cluster: "", json, lines: Vec::new(), worst: Safety::Safe };
        for (cluster, RiskInput { inventory, .. }) in clusters {
            output.cluster = cluster;
            gaps.extend(inventory.unreadable().iter().map(|gap| in_cluster(cluster, gap)));
            if self.drain_order {
                gaps.extend(inventory.budgets_unavailable().map(|gap| in_cluster(cluster, gap)));
                output.add_waves(
                    inventory,
                    self.wave_size.map_or(inventory.nodes().len().div_ceil(3), NonZeroUsize::get),
                );
            } else {
                output.add_losses(inventory, &self.lose);
            }
        }
        self.conclude(output, &gaps, out)
    }

    fn conclude(
        &self,
        output: Output<'_>,
        gaps: &[String],
        out: &mut dyn Write,
    ) -> anyhow::Result<bool> {
        let Output { mut json, mut lines, worst, .. } = output;
        let worst = if gaps.is_empty() { worst } else { worst.min(Safety::Unknown) };
        lines.extend(gaps.iter().map(|gap| format!("incomplete: {gap}")));
        let conclusion = match worst {
            _ if self.drain_order => PROCEDURE,
            Safety::Outage => "No: a database would stop serving.",
            Safety::Unknown => "Unknown: not everything could be assessed.",
            Safety::Disrupted => {
                "Yes, with disruptions: do any switchover first, and drain before stopping."
            }
            Safety::Safe => "Yes: every database keeps serving.",
        };
        if self.format == RisksFormat::Json {
            (json["version"], json["result"], json["gaps"]) =
                (json!(VERSION), json!(format!("{worst:?}")), json!(gaps));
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
    fn record(&mut self, list: &str, mut record: Value) {
        if !self.cluster.is_empty() {
            record["cluster"] = json!(self.cluster);
        }
        if let Some(records) = self.json[list].as_array_mut() {
            records.push(record);
        }
    }

    fn line(&mut self, text: &str) {
        self.lines.push(in_cluster(self.cluster, text));
    }

    fn add_losses(&mut self, inventory: &Inventory, domains: &[(Domain, String)]) {
        for consequence in lose(inventory, domains) {
            let group = inventory.group(consequence.group);
            let result = format!("{:?}", consequence.safety);
            self.worst = self.worst.min(consequence.safety);
            self.line(&format!("{result:9}  {group}: {}", consequence.evidence));
            if let Some(instruction) = &consequence.switchover {
                self.line(&format!("{:9}  first: {instruction}", ""));
            }
            let record = json!({"result": result, "evidence": consequence.evidence, "switchover": consequence.switchover});
            self.record("databases", with_database(record, group));
        }
    }

    fn add_waves(&mut self, inventory: &Inventory, wave_size: usize) {
        let order = drain_order(inventory, wave_size);
        for (number, wave) in (1..).zip(&order.waves) {
            self.line(&format!("Wave {number}"));
            let mut switchovers = Vec::new();
            for switchover in &wave.switchovers {
                let group = inventory.group(switchover.group);
                let instruction = &switchover.instruction;
                let [from, to] =
                    [switchover.from, switchover.to].map(|pod| inventory.pod(pod).name.as_str());
                self.line(&format!("  switch over {group}: {instruction}"));
                switchovers.push(with_database(
                    json!({"from": from, "to": to, "instruction": instruction}),
                    group,
                ));
            }
            let nodes: Vec<&str> =
                wave.nodes.iter().map(|node| inventory.node(*node).name.as_str()).collect();
            self.line(&format!("  drain {}", nodes.join(" ")));
            self.record(
                "waves",
                json!({"wave": number, "switchovers": switchovers, "nodes": nodes}),
            );
        }
        for (node, causes) in &order.blocked {
            let node = inventory.node(*node).name.as_str();
            self.worst = Safety::Outage;
            self.line(&format!("Blocked: {node}"));
            for cause in causes {
                self.line(&format!("  {cause}"));
            }
            self.record("blocked", json!({"node": node, "causes": causes}));
        }
        for note in &order.notes {
            self.line(&format!("note: {note}"));
            self.record("notes", json!({"message": note}));
        }
    }
}

fn with_database(mut record: Value, group: &Group) -> Value {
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

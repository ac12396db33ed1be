//! The output of `risks --drain-order` and `risks --may-drain`. Its JSON form is a stable API.

use std::num::NonZeroUsize;

use serde_json::{Value, json};

use super::maintenance::{Output, with_database};
use super::{RiskInput, RisksArgs};
use crate::base::advice::{Command, command};
use crate::model::inventory::{Inventory, NodeId};
use crate::operators::Promotion;
use crate::risk::{DrainCheck, DrainOrder, Outage, PENDING_LABEL, Safety, Wave};

/// Time for which the printed commands wait.
const WAIT: &str = "15m";

/// One step of a wave. Without a command, the user does it by other means.
struct Step {
    description: String,
    command: Option<String>,
}

fn node_names<'i>(nodes: &[NodeId], inventory: &'i Inventory) -> Vec<&'i str> {
    nodes.iter().map(|node| inventory.node(*node).name.as_str()).collect()
}

impl RisksArgs {
    /// Returns the steps of the first wave.
    fn steps(&self, order: &DrainOrder, wave: &Wave, input: &RiskInput) -> Vec<Step> {
        let inventory = &input.inventory;
        // These steps drain real nodes, so files cannot say when that is safe.
        let destination = &self.cluster.live.destination();
        let step = |description: &str, command: Option<Command>| Step {
            description: description.to_owned(),
            command: command.map(|command| command.line(destination)),
        };
        let nodes = node_names(&wave.nodes, inventory);
        let is_last = order.waves.len() == 1 && order.blocked.is_empty();

        let mut steps = Vec::new();
        if !order.is_resumed {
            let label = command!("kubectl label nodes --all {}=pending", PENDING_LABEL);
            steps.push(step("Mark the nodes that have yet to be done", Some(label)));
        }
        for switchover in &wave.switchovers {
            let purpose = format!("Switch over {}", inventory.group(switchover.group));
            steps.push(match &switchover.instruction {
                Promotion::Command(command) => step(&purpose, Some(command.clone())),
                Promotion::ByHand(how) => {
                    step(&format!("{purpose}: {}", how.sentence(destination)), None)
                }
            });
        }

        let risks = command!("firebreak risks").flag("--policy", &self.policy);
        let drain = risks
            .clone()
            .append(command!("--may-drain {} --wait {} && kubectl drain", nodes.join(","), WAIT))
            .args(&nodes)
            .args(["--ignore-daemonsets", "--delete-emptydir-data"])
            .switch("--force", wave.outages.iter().any(|outage| outage.is_bare))
            .flag("--timeout", [WAIT]);
        steps.push(step(
            "Drain its nodes once that is safe. If this fails, uncordon them and stop",
            Some(drain),
        ));
        steps.push(step("Upgrade or replace them", None));

        let release = command!("kubectl label nodes")
            .args(&nodes)
            .append(command!("{}- && kubectl uncordon", PENDING_LABEL))
            .args(&nodes);
        steps.push(step("Release those that were not replaced", Some(release)));
        if !is_last {
            let plan = risks
                .arg("--drain-order")
                .flag("--wave-size", self.wave_size)
                .flag("--wait", [WAIT]);
            steps.push(step("Plan the next wave", Some(plan)));
        }
        steps
    }
}

impl Output<'_> {
    pub(super) fn add_order(&mut self, args: &RisksArgs, input: &RiskInput) {
        let inventory = &input.inventory;
        let wave_size =
            args.wave_size.map_or(inventory.nodes().len().div_ceil(3), NonZeroUsize::get);
        let order = input.drains(args).order(wave_size);
        if order.is_resumed {
            let left = order.blocked.len()
                + order.waves.iter().map(|wave| wave.nodes.len()).sum::<usize>();
            let all = inventory.nodes().len();
            self.add_note(&format!(
                "{left} of {all} nodes are left: those with the label {PENDING_LABEL}"
            ));
        }
        for note in &order.notes {
            self.add_note(note);
        }
        self.add_warnings(&order, inventory);
        for (number, wave) in (1..).zip(&order.waves) {
            let steps = if number == 1 { args.steps(&order, wave, input) } else { Vec::new() };
            self.add_wave(number, wave, &steps, input);
        }
    }

    fn add_note(&mut self, note: &str) {
        self.line(&format!("note: {note}"));
        self.record("notes", json!({"message": note}));
    }

    fn add_warnings(&mut self, order: &DrainOrder, inventory: &Inventory) {
        for missing in &order.missing_nodes {
            let like = inventory.node(missing.like);
            let pods = missing.pods.iter().map(|pod| inventory.pod(*pod));
            let pods: Vec<String> =
                pods.map(|pod| format!("{}/{}", pod.namespace, pod.name)).collect();
            let zone = (!like.zone.is_empty()).then_some(like.zone.as_str());
            self.record(
                "addNodes",
                json!({"count": missing.count, "like": &*like.name, "zone": zone, "pods": pods}),
            );
        }
        for (id, domain) in &order.less_spread {
            self.record(
                "lessSpread",
                with_database(json!({"domain": domain.name()}), inventory.group(*id)),
            );
        }
        for (node, obstacles) in &order.blocked {
            let node = inventory.node(*node).name.as_str();
            let causes: Vec<String> = obstacles
                .iter()
                .map(|obstacle| obstacle.message.sentence(&self.destination))
                .collect();
            self.worst = Safety::Outage;
            self.line(&format!("Blocked: {node}"));
            for cause in &causes {
                self.line(&format!("  {cause}"));
            }
            if obstacles.iter().all(|obstacle| obstacle.is_passing) {
                self.awaited = self.awaited.take().or(causes.first().cloned());
            }
            self.record("blocked", json!({"node": node, "causes": causes}));
        }
    }

    fn add_wave(&mut self, number: usize, wave: &Wave, steps: &[Step], input: &RiskInput) {
        let inventory = &input.inventory;
        self.line(&format!("Wave {number}{}", if number > 1 { " (forecast)" } else { "" }));
        let mut switchovers = Vec::new();
        for switchover in &wave.switchovers {
            let group = inventory.group(switchover.group);
            let instruction = switchover.instruction.line(&input.destination);
            let [from, to] =
                [switchover.from, switchover.to].map(|pod| inventory.pod(pod).name.as_str());
            self.line(&format!("  switch over {group} from {from} to {to}"));
            switchovers.push(with_database(
                json!({"from": from, "to": to, "instruction": instruction}),
                group,
            ));
        }
        let nodes = node_names(&wave.nodes, inventory);
        self.line(&format!("  drain {}", nodes.join(" ")));
        let down = self.add_outages(&wave.outages, inventory);
        for (number, step) in (1..).zip(steps) {
            self.line(&format!(
                "  {number}. {}{}",
                step.description,
                if step.command.is_some() { ":" } else { "." }
            ));
            // A command has no prefix, so that it can be pasted.
            self.lines.extend(step.command.iter().map(|command| format!("       {command}")));
        }
        let steps: Vec<Value> = steps
            .iter()
            .map(|step| json!({"description": step.description, "command": step.command}))
            .collect();
        self.record("waves", json!({"wave": number, "switchovers": switchovers, "nodes": nodes, "down": down, "steps": steps}));
    }

    /// Prints what a drain takes down, and returns it as records.
    fn add_outages(&mut self, outages: &[Outage], inventory: &Inventory) -> Vec<Value> {
        let record = |outage: &Outage| {
            let group = inventory.group(outage.group);
            let message = outage.describe(inventory);
            self.line(&format!("  {message}"));
            self.worst = self.worst.min(outage.safety(inventory));
            with_database(json!({"message": message}), group)
        };
        outages.iter().map(record).collect()
    }

    pub(super) fn add_gate(&mut self, args: &RisksArgs, input: &RiskInput) {
        let inventory = &input.inventory;
        let named = inventory
            .nodes()
            .filter(|(_, node)| args.may_drain.iter().any(|name| node.name == *name));
        let nodes: Vec<NodeId> = named.map(|(id, _)| id).collect();
        let check = input.drains(args).may_drain(&nodes);
        self.worst = self.worst.min(check.safety(inventory));
        let DrainCheck { obstacles, outages, notes, down_already, .. } = check;
        for note in &notes {
            self.add_note(note);
        }
        for name in &down_already {
            self.add_note(&format!("{name} is down already"));
            self.has_earlier_outage = true;
        }
        if !outages.is_empty() {
            self.line("With this drain:");
        }
        for record in self.add_outages(&outages, inventory) {
            self.record("down", record);
        }
        for obstacle in obstacles {
            let message = obstacle.message.sentence(&self.destination);
            self.line(&format!("Blocked: {message}"));
            self.record("obstacles", json!({"message": message}));
            self.has_lasting_obstacle |= !obstacle.is_passing;
            self.awaited.get_or_insert(message);
        }
    }
}

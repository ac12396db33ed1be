//! Renders experiments and verdicts for the expected blocks of `tests/spec`.

use std::fmt::Write;

use firebreak::base::calendar::format_duration;
use firebreak::base::object::Object;
use firebreak::base::request::Request;
use firebreak::chaos;
use firebreak::chaos::{
    Experiment, Fault, FaultTarget, Intensity, Lifetime, NodeTarget, Overlap, Target,
};
use firebreak::guard::judge::judge;
use firebreak::guard::policy::PolicySet;
use firebreak::model::inventory::{Inventory, SelectionTime};

/// Renders the experiment that an object is read as, and the pods it can hit in `world`.
pub(crate) fn render(object: &Object, world: &Inventory) -> String {
    match chaos::read(object, world.referenced_objects()) {
        Ok(None) => "no chaos object\n".to_owned(),
        Err(error) => format!("unreadable: {error}\n"),
        Ok(Some(experiment)) => render_experiment(&experiment, world),
    }
}

/// Time at which all requests are judged, a Tuesday.
const NOW: &str = "2026-11-24T12:00:00Z";

/// Renders the verdict as the requesting user sees it, or the reason why the request was not
/// judged.
pub(crate) fn render_verdict(request: &Request, world: &Inventory, policies: &[Object]) -> String {
    let policies = PolicySet::compile(policies).unwrap_or_else(|errors| panic!("{errors:#?}"));
    let verdict = judge(world, &policies, request, NOW.parse().unwrap());
    let mut text = match verdict.passed {
        Some(reason) => format!("passed: {reason}\n"),
        None => without_exception_advice(&verdict.explain()),
    };
    for warning in verdict.warning_lines() {
        writeln!(text, "warning: {warning}").unwrap();
    }
    text
}

/// Removes the last line of a denial, which is nearly the same in all of them.
fn without_exception_advice(text: &str) -> String {
    let advice = ["  for an exception, ", "  no Exemption can lift "];
    let start = advice.iter().find_map(|it| text.rfind(it));
    format!("{}\n", text[..start.unwrap_or(text.len())].trim_end())
}

fn render_experiment(experiment: &Experiment, world: &Inventory) -> String {
    let mut text = String::new();
    if experiment.dormant {
        text += "dormant\n";
    }
    if let Some(recurrence) = &experiment.schedule {
        let gap = recurrence.shortest_gap;
        let gap =
            if gap == std::time::Duration::MAX { "never".to_owned() } else { format_duration(gap) };
        let zone = recurrence.time_zone.as_ref().map(|zone| format!(" in {zone}"));
        let zone = zone.unwrap_or_default();
        writeln!(text, "recurs: {:?}{zone}, shortest gap {gap}", recurrence.schedules.join(" "))
            .unwrap();
    }
    if experiment.faults.is_empty() {
        text += "no fault\n";
    }
    for fault in &experiment.faults {
        text += &headline(fault);
        text += &render_target(fault, world);
    }
    for refusal in &experiment.refusals {
        writeln!(text, "refused {refusal}").unwrap();
    }
    for note in &experiment.notes {
        writeln!(text, "note {}: {}", note.field, note.message).unwrap();
    }
    text
}

fn headline(fault: &Fault) -> String {
    let lifetime = match fault.lifetime {
        Lifetime::For(duration) => format!("for {}", format_duration(duration)),
        Lifetime::Instant => "in an instant".to_owned(),
        Lifetime::Forever => "for ever".to_owned(),
        Lifetime::Never => "never".to_owned(),
    };
    let overlap = match fault.overlap {
        Overlap::AtMost(1) => String::new(),
        Overlap::AtMost(count) => format!(", {count} at once"),
        Overlap::Unbounded => ", without bound at once".to_owned(),
    };
    let later = if fault.later { ", later" } else { "" };
    let action = fault.action.name();
    let effect = fault.effect.name();
    let intensity = intensity(fault.intensity);
    format!("{}: {action}, {effect} {lifetime}{overlap}{later}{intensity}\n", fault.field)
}

fn intensity(intensity: Intensity) -> String {
    let percent = [
        ("cpu", intensity.cpu_percent),
        ("memory", intensity.memory_percent),
        ("disk", intensity.disk_fill_percent),
        ("loss", intensity.loss_percent),
    ];
    let percents = percent.into_iter().filter_map(|(name, percent)| Some((name, percent?)));
    let mut text = String::new();
    for (name, percent) in percents {
        write!(text, ", {name} {percent} %").unwrap();
    }
    if let Some(latency) = intensity.latency {
        write!(text, ", latency {}", format_duration(latency)).unwrap();
    }
    text
}

fn render_target(fault: &Fault, world: &Inventory) -> String {
    match &fault.aim {
        FaultTarget::Pods(target) => format!("  {}\n", pods(fault, target, world)),
        FaultTarget::Each { target, sets, most } => {
            let view = if fault.later { SelectionTime::Later } else { SelectionTime::Now };
            let found = world.select(&target.selection, view);
            let sets = world.partition(&found, sets);
            let times = match fault.overlap {
                Overlap::AtMost(copies) => copies as usize,
                Overlap::Unbounded => usize::MAX,
            };
            let each = sets.iter().map(|set| {
                let draws = target.mode.max_draws(set.listed);
                draws.saturating_mul(times).min(set.pods.len())
            });
            let each: Vec<usize> = each.collect();
            let all = (*most as usize).saturating_mul(times);
            let all = all.min(each.iter().sum());
            let pods = pods(fault, target, world);
            let pods = pods.rsplit_once(": worst").map_or(&*pods, |(names, _)| names);
            format!("  {pods}: worst {each:?} of each set, {all} together\n")
        }
        FaultTarget::Cut { from, to } => {
            let from = pods(fault, from, world);
            let to = pods(fault, to, world);
            format!("  from {from}\n  to {to}\n")
        }
        FaultTarget::Nodes(target) => format!("  {}\n", nodes(fault, target, world)),
        FaultTarget::Isolation(isolation) => {
            format!("  whom it newly cuts off: {:?}\n", isolation.ties)
        }
        FaultTarget::Unknown(what) => format!("  unknown: {what}\n"),
    }
}

/// Renders the selected nodes with their pods, and the maximum number hit at once.
fn nodes(fault: &Fault, target: &NodeTarget, world: &Inventory) -> String {
    let machines = target.nodes.iter().flat_map(|nodes| &nodes.machines);
    let machines: Vec<&str> = machines.map(String::as_str).collect();
    let view = if fault.later { SelectionTime::Later } else { SelectionTime::Now };
    let found = world.select_nodes(target, view);
    let descriptions = found.iter().map(|id| {
        let node = world.node(*id);
        let pods = node.pods.iter().map(|pod| world.pod(*pod).name.as_str());
        let pods: Vec<&str> = pods.collect();
        if pods.is_empty() {
            format!("node {}", node.name)
        } else {
            format!("node {} with {}", node.name, pods.join(" "))
        }
    });
    let descriptions: Vec<String> = descriptions.collect();
    match (descriptions.is_empty(), machines.is_empty()) {
        (true, false) => format!("no node is the machine {}", machines.join(" ")),
        (true, true) => "no node".to_owned(),
        (false, _) => {
            let max_hits = target.mode.max_draws(found.len());
            format!("{}: worst {max_hits}", descriptions.join(", "))
        }
    }
}

/// Renders the candidates, and the maximum number that all overlapping draws hit at once.
fn pods(fault: &Fault, target: &Target, world: &Inventory) -> String {
    let view = if fault.later { SelectionTime::Later } else { SelectionTime::Now };
    let candidates = world.select(&target.selection, view);
    if candidates.fails {
        return "the selection fails".to_owned();
    }
    if candidates.pods.is_empty() {
        return "no candidate now".to_owned();
    }
    let name = |id| {
        let pod = world.pod(id);
        format!("{}/{}", pod.namespace, pod.name)
    };
    let distinct = candidates.pods.len();
    let names: Vec<String> = candidates.pods.iter().copied().map(name).collect();
    let listed = match candidates.listed {
        listed if listed == distinct => String::new(),
        listed => format!(" (listed {listed})"),
    };
    let copies = match fault.overlap {
        Overlap::AtMost(copies) => copies as usize,
        Overlap::Unbounded => usize::MAX,
    };
    let max_hits = target.mode.max_draws(candidates.listed).saturating_mul(copies).min(distinct);
    let min_hits = target.mode.min_draws(candidates.listed).min(distinct);
    let hits = if min_hits == 0 { format!("0 to {max_hits}") } else { max_hits.to_string() };
    format!("{}{listed}: worst {hits}", names.join(" "))
}

//! Reads stress tools that put load on their node.

use super::container::{ParsedContainer, argv, has_command, mentions};
use super::findings::Findings;
use super::placement;
use super::workload_spec::WorkloadSpec;
use crate::base::object::Field;
use crate::chaos::experiment::cpu_load;
use crate::chaos::shell::{Command, SHELLS, basename, is_literal};
use crate::chaos::workload::image;
use crate::chaos::{Action, Effect, Fault, FaultTarget, Intensity, Overlap, Unreadable};

/// Stress tools, each with the options that limit its duration.
const STRESSORS: &[(&str, &[&str])] = &[
    ("fio", &["--runtime"]),
    ("stress", &["--timeout", "-t"]),
    ("stress-ng", &["--timeout", "-t"]),
    ("sysbench", &["--time", "--max-time"]),
];

/// Stress tools whose names are not also ordinary words in other languages.
const UNAMBIGUOUS_STRESSORS: &[&str] = &["stress-ng", "sysbench"];

/// Stress tools that also serve as benchmarks, and so do not declare chaos.
const BENCHMARKS: &[&str] = &["fio", "sysbench"];

/// A kind of load and the options that request it.
struct LoadKind {
    options: &'static [&'static str],
    /// Option that sets the amount of load.
    amount_option: &'static str,
    effect: Effect,
    /// Resource whose limit protects the other pods on the node.
    resource: &'static str,
    set: fn(&mut Intensity, u32),
}

/// Option that sets the CPU percentage of each worker.
const CPU_LOAD: &str = "--cpu-load";

const LOAD_KINDS: &[LoadKind] = &[
    LoadKind {
        options: &["--cpu", "-c", "--matrix", "--all", "--sequential"],
        amount_option: CPU_LOAD,
        effect: Effect::Degraded,
        resource: "cpu",
        set: |intensity, percent| intensity.cpu_percent = Some(percent),
    },
    LoadKind {
        options: &["--vm", "-m", "--bigheap", "--brk", "--malloc", "--all", "--sequential"],
        amount_option: "--vm-bytes",
        effect: Effect::Down,
        resource: "memory",
        set: |intensity, percent| intensity.memory_percent = Some(percent),
    },
    LoadKind {
        options: &["--hdd", "-d", "--io", "-i", "--iomix", "--fallocate", "--all", "--sequential"],
        amount_option: "--hdd-bytes",
        effect: Effect::Down,
        resource: "ephemeral-storage",
        set: |intensity, percent| intensity.disk_fill_percent = Some(percent),
    },
];

/// Units of a time limit, in seconds.
const UNITS: &[(&str, u64)] =
    &[("", 1), ("s", 1), ("m", 60), ("h", 3_600), ("d", 86_400), ("w", 604_800), ("y", 31_556_926)];

/// Reads the load that a container generates.
///
/// A stress tool without resource limits declares chaos. With limits, only what can still take down a node that the pod
/// is pinned to is evidence.
pub(super) fn read(
    workload: &WorkloadSpec<'_>,
    container: &ParsedContainer<'_>,
) -> Result<Findings, Unreadable> {
    let mut findings = Findings::default();
    let field = &container.field;
    for command in stress_commands(container) {
        let faults = load_faults(workload, field, &command)?;
        if !BENCHMARKS.iter().any(|it| command.program().ends_with(it)) {
            findings.declared |= !has_limits(workload, field);
            if placement::is_pinned(workload)? {
                let harmful = faults.iter().filter(|it| it.effect.takes_down());
                findings.evidence.extend(harmful.cloned());
            }
        }
        findings.faults.extend(faults);
    }
    Ok(findings)
}

fn has_limits(workload: &WorkloadSpec<'_>, container: &Field<'_>) -> bool {
    let mut resources = LOAD_KINDS.iter().map(|load| load.resource);
    resources.any(|resource| workload.is_bounded(container, resource))
}

/// Returns the faults of a stress command.
pub(super) fn load_faults(
    workload: &WorkloadSpec<'_>,
    container: &Field<'_>,
    command: &Command,
) -> Result<Vec<Fault>, Unreadable> {
    let args = &command.words;
    let requested: Vec<&LoadKind> =
        LOAD_KINDS.iter().filter(|load| load.is_requested(args)).collect();
    // Unrecognized options may load any resource.
    let is_assumed = requested.is_empty();
    let loads = if is_assumed { LOAD_KINDS.iter().collect() } else { requested };
    let lifetime = workload.lifetime(time_limit(command))?;
    let target = placement::nodes(workload)?;
    let fault = |load: &LoadKind| {
        let mut intensity = Intensity::default();
        (load.set)(&mut intensity, load.percent(args));
        let bounded = workload.is_bounded(container, load.resource)
            || is_assumed && has_limits(workload, container);
        Fault {
            action: Action::NodeStress,
            // A container that exceeds its limit only takes itself down, and slows the other pods.
            effect: if bounded { Effect::Degraded } else { load.effect },
            aim: FaultTarget::Nodes(target.clone()),
            lifetime,
            overlap: Overlap::AtMost(1),
            intensity,
            field: container.path().to_owned(),
            duration_field: workload.deadline().path().to_owned(),
            later: workload.job.is_some(),
        }
    };
    Ok(loads.into_iter().map(fault).collect())
}

/// Returns the commands that generate load. Options and time limits that cannot be trusted are removed.
fn stress_commands(container: &ParsedContainer<'_>) -> Vec<Command> {
    let field = &container.field;
    let script = &container.script;
    let bare = |name: &str| Command { words: vec![name.to_owned()], ..Command::default() };
    let trusted = |command: &Command| {
        let is_literal = command.words.iter().all(|arg| is_literal(arg));
        let runs_once = !command.repeats && (script.is_complete() || script.commands.len() == 1);
        if is_literal && runs_once { command.clone() } else { bare(command.program()) }
    };
    let called = script.commands.iter().filter(|it| is_stressor(it.program()));
    let mut called: Vec<Command> = called.map(trusted).collect();
    let mut arguments = argv(field);
    let starts_shell = arguments.first().is_some_and(|it| SHELLS.contains(&basename(it)));
    let is_hidden = |it: &Command| !is_literal(it.program());
    if called.is_empty() && is_stressor_image(image(field)) {
        if !has_command(field) && !starts_shell {
            arguments.insert(0, image(field).to_owned());
            called.push(Command { words: arguments, ..Command::default() });
        } else if !script.is_complete() || script.commands.iter().any(is_hidden) {
            called.push(bare(image(field)));
        }
    }
    let unparsed = UNAMBIGUOUS_STRESSORS.iter().filter(|it| mentions(&script.unparsed, &[it]));
    called.extend(unparsed.map(|it| bare(it)));
    called.retain(|it| !is_sql_client(it));
    called
}

/// Returns true for sysbench's database benchmarks, which load a server and not their node.
fn is_sql_client(command: &Command) -> bool {
    let is_sql = |arg: &String| arg.starts_with("--db-driver") || arg.contains("oltp");
    command.program().ends_with("sysbench") && command.words.iter().any(is_sql)
}

/// Returns true if a program is a stress tool.
pub(super) fn is_stressor(program: &str) -> bool {
    STRESSORS.iter().any(|row| row.0 == program)
}

/// Returns true if an image is named after a stress tool, or ends in `-` and such a name.
pub(super) fn is_stressor_image(image: &str) -> bool {
    let ends = |name: &str| image.strip_suffix(name).is_some_and(|it| it.ends_with('-'));
    STRESSORS.iter().any(|row| image == row.0 || ends(row.0))
}

/// Returns the command's own time limit, in seconds.
fn time_limit(command: &Command) -> Option<u64> {
    let row = STRESSORS.iter().find(|row| row.0 == command.program());
    // If only the image name identifies the tool, assume the options of stress-ng.
    let options = row.map_or(STRESSORS[2].1, |row| row.1);
    let own = option_value(&command.words, options).and_then(parse_seconds);
    let outer = command.limit.as_deref().and_then(parse_seconds);
    [own, outer].into_iter().flatten().min()
}

/// Returns the value of an option written as `--name value` or `--name=value`.
fn option_value<'a>(args: &'a [String], names: &[&str]) -> Option<&'a str> {
    args.iter().enumerate().find_map(|(index, arg)| match arg.split_once('=') {
        Some((name, value)) if names.contains(&name) => Some(value),
        _ if names.contains(&arg.as_str()) => args.get(index.saturating_add(1)).map(String::as_str),
        _ => None,
    })
}

impl LoadKind {
    fn is_requested(&self, args: &[String]) -> bool {
        args.iter().any(|arg| {
            let name = arg.split('=').next().unwrap_or_default();
            self.options.contains(&name) || name == self.amount_option
        })
    }

    /// Returns the requested percentage. An absolute amount may be the entire resource, so it
    /// counts as 100.
    fn percent(&self, args: &[String]) -> u32 {
        let text = option_value(args, &[self.amount_option]);
        let number = |text: &str| text.trim_end_matches('%').parse::<u32>().ok();
        let relative = |text: &&str| text.ends_with('%') || self.amount_option == CPU_LOAD;
        let percent = text.filter(relative).and_then(number).unwrap_or(100);
        if self.amount_option != CPU_LOAD {
            return percent;
        }
        // 0 means one worker for each CPU of the node. Without the option, other stressors load the
        // CPU fully.
        let workers = option_value(args, &["--cpu", "-c"]).and_then(number);
        cpu_load(workers.map_or(u32::MAX, |it| it.max(1)), percent)
    }
}

pub(super) fn parse_seconds(text: &str) -> Option<u64> {
    let unit = text.trim_start_matches(|c: char| c.is_ascii_digit());
    let number: u64 = text.strip_suffix(unit)?.parse().ok()?;
    let (_, factor) = UNITS.iter().find(|(name, _)| *name == unit)?;
    // 0 means no limit.
    number.checked_mul(*factor).filter(|seconds| *seconds > 0)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn stress_image_generates_load_unless_it_runs_another_program() {
        for (container, expected) in [
            (json!({"image": "stress", "args": ["-c", "1"]}), 1),
            (json!({"image": "stress", "command": ["sh", "-c", "$X"]}), 1),
            (json!({"image": "stress", "command": ["/srv/api"]}), 0),
            (json!({"command": ["sysbench", "oltp_read_only", "run"]}), 0),
            (json!({"command": ["sh", "-c", "echo stress -c 1"]}), 0),
            (json!({"command": ["sh", "-c", "stress-ng 'x"]}), 1),
        ] {
            let parsed = ParsedContainer::parse(&Field::at("", &container));
            assert_eq!(stress_commands(&parsed).len(), expected, "{container}");
        }
    }

    #[test]
    fn zero_time_limit_means_no_limit() {
        assert_eq!(parse_seconds("2m"), Some(120));
        assert_eq!(parse_seconds("0"), None);
    }
}

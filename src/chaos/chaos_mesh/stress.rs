//! Reader for StressChaos, which consumes CPU, memory or disk inside a container.

use super::chaos_spec::{ChaosSpec, Impact, SpecFindings};
use crate::base::object::Field;
use crate::chaos::experiment::cpu_load;
use crate::chaos::{Action, Effect, Intensity, Unreadable};

const FULL_PERCENT: u32 = 100;

/// stress-ng options that add no stressor.
const HARMLESS_OPTIONS: &[&str] = &["--timeout", "-t"];

/// stress-ng options that set the number of CPU workers.
const CPU_WORKER_OPTIONS: &[&str] = &["--cpu", "-c"];

/// Reads the stressors. `stressngStressors` takes precedence over `stressors`.
pub(super) fn read(chaos: &ChaosSpec<'_>, findings: &mut SpecFindings) -> Result<(), Unreadable> {
    let raw = chaos.spec.get("stressngStressors");
    let stressors = chaos.spec.get("stressors");
    let impacts = if raw.string()?.is_some_and(|text| !text.is_empty()) {
        findings.note(
            raw.path(),
            "stress-ng options are not parsed, so they are assumed to use all resources",
        );
        worst_case().to_vec()
    } else {
        let mut impacts = Vec::new();
        impacts.extend(cpu_impacts(&stressors.get("cpu"), findings)?);
        impacts.extend(memory_impacts(&stressors.get("memory"))?);
        impacts
    };
    if impacts.is_empty() {
        return Err(stressors.unreadable("cpu, memory or both"));
    }
    for impact in strongest_per_action(impacts) {
        findings.add_fault(chaos, impact, chaos.pods()?);
    }
    Ok(())
}

fn cpu_impacts(field: &Field<'_>, findings: &mut SpecFindings) -> Result<Vec<Impact>, Unreadable> {
    if !field.is_set() {
        return Ok(Vec::new());
    }
    let load = field.get("load").integer()?;
    let load = load.map_or(FULL_PERCENT, |load| u32::try_from(load).unwrap_or(FULL_PERCENT));
    let workers = field.get("workers");
    let set_by_option =
        option_names(field)?.iter().any(|name| CPU_WORKER_OPTIONS.contains(&name.as_str()));
    // Zero workers means one per CPU. Options override the field, and their values are not parsed.
    let worker_count =
        if set_by_option { 0 } else { u32::try_from(workers.integer()?.unwrap_or(1)).unwrap_or(0) };
    let total_load = cpu_load(if worker_count == 0 { u32::MAX } else { worker_count }, load);
    if total_load > load {
        let message = format!(
            "each worker uses {load}% of a CPU, in total {total_load}% for a pod with one CPU"
        );
        findings.note(workers.path(), message);
    }
    let mut impacts = option_impacts(field, CPU_WORKER_OPTIONS)?;
    impacts.push(Impact::new(Action::CpuStress, Effect::Degraded, cpu_intensity(total_load)));
    Ok(impacts)
}

fn memory_impacts(field: &Field<'_>) -> Result<Vec<Impact>, Unreadable> {
    if !field.is_set() {
        return Ok(Vec::new());
    }
    let workers = field.get("workers").integer()?.unwrap_or(1);
    let workers = u32::try_from(workers).unwrap_or(u32::MAX);
    let per_worker = memory_percent(&field.get("size"))?;
    let intensity = Intensity {
        memory_percent: per_worker.map(|percent| percent.saturating_mul(workers)),
        ..Intensity::default()
    };
    let mut impacts = option_impacts(field, &[])?;
    impacts.push(Impact::new(Action::MemoryStress, Effect::Down, intensity));
    Ok(impacts)
}

const SIZE: &str = "a size such as 256MB or 25%";

/// Returns the percentage of memory that one worker uses: 100 by default, or `None` for an absolute
/// size.
fn memory_percent(size: &Field<'_>) -> Result<Option<u32>, Unreadable> {
    match size.string()? {
        None | Some("") => Ok(Some(FULL_PERCENT)),
        Some(text) => match text.strip_suffix('%') {
            Some(_) => size_percent(size, text).map(Some),
            None if text.starts_with(|first: char| first.is_ascii_digit()) => Ok(None),
            None => Err(size.unreadable_unquoted(SIZE)),
        },
    }
}

fn size_percent(size: &Field<'_>, text: &str) -> Result<u32, Unreadable> {
    let number = text.trim_end_matches('%').trim().parse::<f64>();
    let number = number.map_err(|_| size.unreadable(SIZE))?;
    Ok(super::chaos_spec::round_up_percent(number))
}

/// Returns the worst case if there are options other than `own` and the harmless ones, because they
/// may start any stressor.
fn option_impacts(field: &Field<'_>, own: &[&str]) -> Result<Vec<Impact>, Unreadable> {
    let allowed = [HARMLESS_OPTIONS, own].concat();
    let harmless = |name: &String| allowed.contains(&name.as_str());
    if option_names(field)?.iter().all(harmless) {
        return Ok(Vec::new());
    }
    Ok(worst_case().to_vec())
}

/// Returns the names of the options in `field`.
fn option_names(field: &Field<'_>) -> Result<Vec<String>, Unreadable> {
    let values = field.get("options").strings()?.unwrap_or_default();
    let tokens = values.iter().flat_map(|text| text.split_whitespace());
    let options = tokens.filter(|token| token.starts_with('-'));
    let name = |option: &str| option.split('=').next().unwrap_or_default().to_owned();
    Ok(options.map(name).collect())
}

/// Returns the worst case of stress-ng.
fn worst_case() -> [Impact; 3] {
    let memory = Intensity { memory_percent: Some(FULL_PERCENT), ..Intensity::default() };
    [
        Impact::new(Action::CpuStress, Effect::Degraded, cpu_intensity(FULL_PERCENT)),
        Impact::new(Action::MemoryStress, Effect::Down, memory),
        Impact::new(Action::IoStress, Effect::Degraded, Intensity::default()),
    ]
}

fn cpu_intensity(percent: u32) -> Intensity {
    Intensity { cpu_percent: Some(percent), ..Intensity::default() }
}

/// Keeps only the strongest impact of each action.
fn strongest_per_action(mut impacts: Vec<Impact>) -> Vec<Impact> {
    let intensity_key =
        |impact: &Impact| (impact.intensity.cpu_percent, impact.intensity.memory_percent);
    impacts.sort_by_key(|impact| (impact.action, std::cmp::Reverse(intensity_key(impact))));
    impacts.dedup_by_key(|impact| impact.action);
    impacts
}

//! Reader for StressChaos, which consumes CPU, memory or disk inside a container.

use super::site::{Found, Harm, Site};
use crate::fault::experiment::cpu_load;
use crate::fault::{Action, Effect, Intensity, Unreadable};
use crate::object::Field;

const EVERYTHING: u32 = 100;

/// stress-ng options that add no stressor.
const HARMLESS_OPTIONS: &[&str] = &["--timeout", "-t"];

/// stress-ng options that set the number of CPU workers.
const WORKERS: &[&str] = &["--cpu", "-c"];

/// Reads the stressors. `stressngStressors` takes precedence over `stressors`.
pub(super) fn read(site: &Site<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let raw = site.spec.get("stressngStressors");
    let stressors = site.spec.get("stressors");
    let harms = if raw.text()?.is_some_and(|text| !text.is_empty()) {
        found.note(
            raw.path(),
            "stress-ng options are not parsed, so they are assumed to use all resources",
        );
        anything().to_vec()
    } else {
        let mut harms = Vec::new();
        harms.extend(cpu(&stressors.get("cpu"), found)?);
        harms.extend(memory(&stressors.get("memory"))?);
        harms
    };
    if harms.is_empty() {
        return Err(stressors.unreadable("cpu, memory or both"));
    }
    for harm in merged(harms) {
        found.hit(site, harm, site.pods()?);
    }
    Ok(())
}

fn cpu(field: &Field<'_>, found: &mut Found) -> Result<Vec<Harm>, Unreadable> {
    if !field.is_set() {
        return Ok(Vec::new());
    }
    let load = field.get("load").integer()?;
    let load = load.map_or(EVERYTHING, |load| u32::try_from(load).unwrap_or(EVERYTHING));
    let workers = field.get("workers");
    let told = options(field)?
        .iter()
        .any(|name| WORKERS.contains(&name.as_str()));
    // Zero workers means one per CPU. Options override the field, and their values are not parsed.
    let many = if told {
        0
    } else {
        u32::try_from(workers.integer()?.unwrap_or(1)).unwrap_or(0)
    };
    let together = cpu_load(if many == 0 { u32::MAX } else { many }, load);
    if together > load {
        let message = format!(
            "each worker uses {load}% of a CPU, in total {together}% for a pod with one CPU"
        );
        found.note(workers.path(), message);
    }
    let mut harms = with_options(field, WORKERS)?;
    harms.push(Harm::new(
        Action::CpuStress,
        Effect::Degraded,
        loaded(together),
    ));
    Ok(harms)
}

fn memory(field: &Field<'_>) -> Result<Vec<Harm>, Unreadable> {
    if !field.is_set() {
        return Ok(Vec::new());
    }
    let workers = field.get("workers").integer()?.unwrap_or(1);
    let workers = u32::try_from(workers).unwrap_or(u32::MAX);
    let each = memory_percent(&field.get("size"))?;
    let intensity = Intensity {
        memory_percent: each.map(|percent| percent.saturating_mul(workers)),
        ..Intensity::default()
    };
    let mut harms = with_options(field, &[])?;
    harms.push(Harm::new(Action::MemoryStress, Effect::Down, intensity));
    Ok(harms)
}

/// Returns the percentage of memory that one worker uses: 100 by default, or `None` for an absolute
/// size.
fn memory_percent(size: &Field<'_>) -> Result<Option<u32>, Unreadable> {
    match size.text()? {
        None | Some("") => Ok(Some(EVERYTHING)),
        Some(text) => match text.strip_suffix('%') {
            Some(_) => size_percent(size, text).map(Some),
            None => Ok(None),
        },
    }
}

fn size_percent(size: &Field<'_>, text: &str) -> Result<u32, Unreadable> {
    let number = text.trim_end_matches('%').trim().parse::<f64>();
    let number = number.map_err(|_| size.unreadable("a size such as 256MB or 25%"))?;
    Ok(super::site::whole_percent(number))
}

/// Returns the worst case if there are options other than `own` and the harmless ones, because they
/// may start any stressor.
fn with_options(field: &Field<'_>, own: &[&str]) -> Result<Vec<Harm>, Unreadable> {
    let known = [HARMLESS_OPTIONS, own].concat();
    let harmless = |name: &String| known.contains(&name.as_str());
    if options(field)?.iter().all(harmless) {
        return Ok(Vec::new());
    }
    Ok(anything().to_vec())
}

/// Returns the names of the options in `field`.
fn options(field: &Field<'_>) -> Result<Vec<String>, Unreadable> {
    let texts = field.get("options").texts()?.unwrap_or_default();
    let words = texts.iter().flat_map(|text| text.split_whitespace());
    let options = words.filter(|word| word.starts_with('-'));
    let name = |option: &str| option.split('=').next().unwrap_or_default().to_owned();
    Ok(options.map(name).collect())
}

/// Returns the worst case of stress-ng.
fn anything() -> [Harm; 3] {
    let memory = Intensity {
        memory_percent: Some(EVERYTHING),
        ..Intensity::default()
    };
    [
        Harm::new(Action::CpuStress, Effect::Degraded, loaded(EVERYTHING)),
        Harm::new(Action::MemoryStress, Effect::Down, memory),
        Harm::new(Action::IoStress, Effect::Degraded, Intensity::default()),
    ]
}

fn loaded(percent: u32) -> Intensity {
    Intensity {
        cpu_percent: Some(percent),
        ..Intensity::default()
    }
}

/// Keeps only the strongest impact of each action.
fn merged(mut harms: Vec<Harm>) -> Vec<Harm> {
    let strength = |harm: &Harm| (harm.intensity.cpu_percent, harm.intensity.memory_percent);
    harms.sort_by_key(|harm| (harm.action, std::cmp::Reverse(strength(harm))));
    harms.dedup_by_key(|harm| harm.action);
    harms
}

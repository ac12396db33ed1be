//! Detects databases without an operator from the labels, containers and volumes of workloads.

use std::collections::BTreeMap;

use super::engine::{self, SENTINEL, Way};
use super::part::{self, Part};
use super::program::Program;
use super::release::{Release, Share};
use super::sentinel;
use super::set::{INSTANCES, NAMES, Set, sets};
use crate::inventory::world::World;
use crate::inventory::{Group, Pod};

/// Annotation or label that declares pods to be a database of the named engine, or not a database.
const OVERRIDE: &str = "firebreak.dev/database";
/// Value of that annotation or label for pods that are not a database.
const NONE: &str = "none";

const VOWELS: [char; 5] = ['A', 'E', 'I', 'O', 'U'];

/// Labels that may name a chart.
const CHARTS: [&str; 2] = ["helm.sh/chart", "chart"];

/// Returns the databases among the pods that no operator claims.
pub(super) fn groups(world: &World<'_>, pods: &[Pod], claimed: &[bool]) -> Vec<Group> {
    let mut found = BTreeMap::<(&str, String), Vec<Share<'_>>>::new();
    for set in sets(world, pods, claimed) {
        if let Some(share) = recognise(set, world) {
            let key = (share.set.namespace, together(&share));
            found.entry(key).or_default().push(share);
        }
    }
    let releases = found.into_values().flat_map(Release::of_shares);
    let releases: Vec<Release<'_>> = releases.collect();
    // Each release scans all the releases passed to it, and only those in its namespace are
    // relevant.
    let namespaces = releases.chunk_by(|one, other| one.namespace() == other.namespace());
    let groups = namespaces.flat_map(|all| all.iter().filter_map(move |it| it.group(world, all)));
    groups.collect()
}

/// Returns the key that groups workloads into a database: the Helm release if the database spans
/// several workloads, otherwise the workload itself.
fn together(share: &Share<'_>) -> String {
    let Share {
        set, engine, part, ..
    } = share;
    let (instance, words) = (set.first_label(&INSTANCES), set.words());
    let spread = match engine::way(engine) {
        _ if *part == Part::Council => false,
        Way::Spread => true,
        Way::Follow => part::is_fixed(engine, &words),
        Way::Vote => part::votes_with_others(engine, &words),
    };
    if spread && !instance.is_empty() {
        return format!("release {instance} {engine} {}", set.label("shard"));
    }
    format!("{} {}", set.owner.kind, set.owner.name)
}

/// The detected engine of a workload, and the reason for it.
struct Sign {
    engine: String,
    reason: String,
    /// Whether the detection is a guess that may be wrong.
    probable: bool,
}

impl Sign {
    fn sure(engine: &str, reason: String) -> Self {
        Self {
            engine: engine.to_owned(),
            reason,
            probable: false,
        }
    }
}

fn recognise<'s>(set: Set<'s>, world: &World<'_>) -> Option<Share<'s>> {
    let sign = match marked(&set, world) {
        Some((NONE, _)) => None,
        Some((mark, place)) => {
            let engine = engine::by_name(mark).unwrap_or(mark);
            Some(Sign::sure(engine, format!("{OVERRIDE}={mark}{place}")))
        }
        None => told(&set),
    }?;
    let said = part::part(&sign.engine, &set.words());
    let decides = said == Part::Council;
    let both = decides && !is_dedicated(&set);
    let doubt = sign.probable.then(|| {
        let Sign { engine, reason, .. } = &sign;
        format!("it is assumed to be {engine} because it is {reason}; annotate it with {OVERRIDE}")
    });
    let probably = if sign.probable { "probably: " } else { "" };
    Some(Share {
        reason: format!("{probably}{}", sign.reason),
        engine: sign.engine,
        doubt,
        part: if both { Part::Member } else { said },
        size: set.size(world),
        decides,
        set,
    })
}

/// Returns the engine that the user declared, and a message suffix for where it was declared.
fn marked<'m>(set: &Set<'m>, world: &World<'m>) -> Option<(&'m str, &'static str)> {
    if let Some(mark) = set.own_mark(OVERRIDE) {
        return Some((mark, ""));
    }
    let serves = set.is_stateful() || set.keeps_data();
    let mark = set.namespace_mark(world, OVERRIDE)?;
    (serves && !is_beside(set)).then_some((mark, " on its namespace"))
}

/// Whether a workload is a batch job, or supports a database instead of being one.
fn is_beside(set: &Set<'_>) -> bool {
    let names = NAMES.iter().map(|key| set.label(key));
    let words: Vec<&str> = set.words().into_iter().chain(names).collect();
    set.is_work() || part::is_beside(&words)
}

/// Detects the engine from a workload's labels, images and ports.
fn told(set: &Set<'_>) -> Option<Sign> {
    if is_beside(set) {
        return None;
    }
    let words = set.words();
    let named = named(set).map(|(engine, label)| (part::nested(engine, &words), label));
    if sentinel::is_sentinel(set, named.as_ref().map(|it| it.0)) {
        return Some(Sign::sure(SENTINEL, "pods that run a Sentinel".to_owned()));
    }
    let part = named.as_ref().map(|it| part::part(it.0, &words));
    if part == Some(Part::Beside) {
        return None;
    }
    let votes = set.is_stateful() && part == Some(Part::Voter);
    if !votes && !set.keeps_data() {
        return None;
    }
    let kind = &set.owner.kind;
    let article = if kind.starts_with(VOWELS) { "an" } else { "a" };
    let with_volumes = |engine, rest: String, probable| Sign {
        probable,
        ..Sign::sure(engine, format!("{article} {kind} with volumes{rest}"))
    };
    if let Some((engine, label)) = named {
        let rest = format!(", labelled {label}");
        return Some(with_volumes(engine, rest, !set.is_stateful()));
    }
    let (engine, does) = probable(set)?;
    Some(with_volumes(engine, format!(" that {does}"), true))
}

/// Returns the engine that a label names, and that label.
fn named(set: &Set<'_>) -> Option<(&'static str, String)> {
    let found = |key: &&str, read: fn(&str) -> Option<&'static str>| {
        let value = set.label(key);
        Some((read(value)?, format!("{key}={value}")))
    };
    let names = NAMES.iter().find_map(|key| found(key, engine::by_name));
    names.or_else(|| CHARTS.iter().find_map(|key| found(key, engine::by_chart)))
}

/// Guesses the engine from an image, or failing that from a port.
fn probable(set: &Set<'_>) -> Option<(&'static str, String)> {
    let serves = |it: &&Program| !part::is_beside(&[engine::basename(&it.image)]);
    let by_image = |program: &Program| {
        let image = &program.image;
        Some((engine::by_image(image)?, format!("runs \"{image}\"")))
    };
    let by_port = |program: &Program| {
        let mut ports = program.ports.iter().map(|it| it.number);
        ports.find_map(|port| Some((engine::by_port(port)?, format!("listens on port {port}"))))
    };
    let programs = || set.programs().iter().filter(serves);
    let found = programs().find_map(by_image);
    found.or_else(|| programs().find_map(by_port))
}

/// Whether the pods only coordinate other members and hold no data.
fn is_dedicated(set: &Set<'_>) -> bool {
    let programs = set.programs().iter();
    let dedicated = programs.clone().any(|it| it.dedicated);
    // A Kafka controller that is not also a broker only listens for other controllers.
    let mut ports = programs.flat_map(|it| &it.ports).peekable();
    let listens = ports.peek().is_some();
    let for_others = ["controller", "metrics"];
    let controls = listens && ports.all(|it| for_others.contains(&it.name.as_str()));
    dedicated || controls
}

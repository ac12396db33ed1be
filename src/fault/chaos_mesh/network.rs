//! Reader for NetworkChaos: partitions and traffic shaping.

use super::selector::target;
use super::site::{Found, Harm, Site, delay_at, whole_percent};
use crate::fault::bandwidth::cuts_off;
use crate::fault::experiment::{EXTREME_DELAY, EXTREME_LOSS};
use crate::fault::{Action, Aim, Effect, Fault, Intensity, PodQuery, Target, Unreadable};
use crate::object::Field;

/// Size of a full packet. A packet that is larger than a queue is dropped.
const PACKET: i64 = 1_500;

const ACTIONS: &str = "one of netem, delay, loss, duplicate, corrupt, partition, bandwidth";

/// The endpoints of the affected traffic.
struct Ends {
    sources: Target,
    targets: Option<Target>,
    externals: Option<Target>,
}

/// Reads a NetworkChaos.
pub(super) fn read(site: &Site<'_>, found: &mut Found) -> Result<(), Unreadable> {
    let spec = &site.spec;
    let ends = ends(site)?;
    let harms = match spec.get("action").required_text()? {
        "partition" => vec![isolation(Action::NetworkPartition)],
        action => {
            refuse_directions(spec, &ends)?;
            shaping(site, action)?
        }
    };
    if ends.externals.is_some() {
        found.note(
            spec.get("externalTargets").path(),
            "the controller resolves these names once; the pods behind the addresses are also affected",
        );
    }
    note_short_queue(spec, found);
    for harm in harms {
        strike(site, found, harm, &ends);
    }
    Ok(())
}

/// Adds a note if a short queue blocks traffic, even though the rate looks high enough.
fn note_short_queue(spec: &Field<'_>, found: &mut Found) {
    let acts = spec.get("action").text().ok().flatten() == Some("bandwidth");
    if let Some(queue) = short_queue(&spec.get("bandwidth")).filter(|_| acts) {
        let message = "smaller than one packet, so almost no traffic gets through; use 10000 bytes or more to only slow it";
        found.note(queue.path(), message);
    }
}

/// Adds the faults for one impact. Without a remote endpoint, all traffic of the sources is
/// affected. A cut applies between two endpoints, while a slowdown affects both.
fn strike(site: &Site<'_>, found: &mut Found, harm: Harm, ends: &Ends) {
    let cuts = harm.effect.takes_down();
    let cut = |from: &Target, to: &Target| Aim::Cut {
        from: from.clone(),
        to: to.clone(),
    };
    let at_far_end = |far: &Target| {
        if cuts {
            cut(&ends.sources, far)
        } else {
            Aim::Pods(far.clone())
        }
    };
    let far = [&ends.targets, &ends.externals].map(Option::as_ref);
    if !cuts || far == [None, None] {
        found.hit(site, harm, Aim::Pods(ends.sources.clone()));
    }
    let mut aims: Vec<(&str, Aim)> = Vec::new();
    for (field, far) in ["target", "externalTargets"].into_iter().zip(far) {
        aims.extend(far.map(|far| (field, at_far_end(far))));
    }
    // In a partition, the targets also drop traffic from the external addresses.
    if let (true, [Some(targets), Some(externals)]) = (cuts, far) {
        aims.push(("externalTargets", cut(targets, externals)));
    }
    for (field, aim) in aims {
        found.faults.push(Fault {
            field: site.spec.get(field).path().to_owned(),
            ..site.fault(harm, aim)
        });
    }
}

fn ends(site: &Site<'_>) -> Result<Ends, Unreadable> {
    let field = site.spec.get("target");
    let targets = if field.is_set() {
        Some(target(&field, site.namespace)?)
    } else {
        None
    };
    Ok(Ends {
        sources: target(&site.spec, site.namespace)?,
        targets,
        externals: externals(&site.spec.get("externalTargets"))?,
    })
}

/// Reads `externalTargets`: addresses inside or outside the cluster, which may belong to a Service
/// or a pod.
fn externals(field: &Field<'_>) -> Result<Option<Target>, Unreadable> {
    let listed = field.texts()?.unwrap_or_default();
    if listed.is_empty() {
        return Ok(None);
    }
    let addresses = listed.iter().map(|entry| without_port(entry).to_owned());
    let query = PodQuery {
        addresses: Some(addresses.collect()),
        ..PodQuery::default()
    };
    Ok(Some(Target::all_of(query, field.path())))
}

fn without_port(entry: &str) -> &str {
    match entry.rsplit_once(':') {
        Some((host, port)) if !host.contains(':') && port.bytes().all(|b| b.is_ascii_digit()) => {
            host
        }
        Some(_) | None => entry,
    }
}

fn refuse_directions(spec: &Field<'_>, ends: &Ends) -> Result<(), Unreadable> {
    let direction = spec.get("direction");
    let needed = match direction.text()?.unwrap_or("to") {
        "from" | "both" if ends.targets.is_none() => "\"to\" when target is not set",
        "from" | "both" if ends.externals.is_some() => "\"to\" when externalTargets is set",
        "" | "to" | "from" | "both" => return Ok(()),
        _ => "one of to, from, both",
    };
    Err(direction.unreadable(needed))
}

/// Returns the impacts of traffic shaping. Chaos Mesh applies every block, regardless of the
/// action.
fn shaping(site: &Site<'_>, action: &str) -> Result<Vec<Harm>, Unreadable> {
    let named = match action {
        "bandwidth" => {
            return Ok(vec![narrow(
                Action::NetworkBandwidth,
                &site.spec.get("bandwidth"),
            )]);
        }
        "netem" => None,
        "delay" => Some(Action::NetworkDelay),
        "loss" => Some(Action::NetworkLoss),
        "duplicate" => Some(Action::NetworkDuplicate),
        "corrupt" => Some(Action::NetworkCorrupt),
        _ => return Err(site.spec.get("action").unreadable(ACTIONS)),
    };
    let mut harms = blocks(&site.spec)?;
    if let Some(action) = named.filter(|named| harms.iter().all(|harm| harm.action != *named)) {
        harms.push(Harm::new(action, Effect::Degraded, Intensity::default()));
    }
    if harms.is_empty() {
        let accepted = "netem with at least one of delay, loss, duplicate, corrupt, rate";
        return Err(site.spec.get("action").unreadable(accepted));
    }
    Ok(harms)
}

/// Returns one impact for each traffic control block under `parent`.
pub(super) fn blocks(holder: &Field<'_>) -> Result<Vec<Harm>, Unreadable> {
    let mut harms = Vec::new();
    let delay = holder.get("delay");
    if delay.is_set() {
        harms.push(slow(delay_at(&delay)?));
    }
    for (block, action) in [
        ("loss", Action::NetworkLoss),
        ("corrupt", Action::NetworkCorrupt),
    ] {
        if holder.get(block).is_set() {
            harms.push(lossy(action, percent(&holder.get(block).get(block))?));
        }
    }
    if holder.get("duplicate").is_set() {
        harms.push(Harm::new(
            Action::NetworkDuplicate,
            Effect::Degraded,
            Intensity::default(),
        ));
    }
    if holder.get("rate").is_set() {
        harms.push(narrow(Action::NetworkBandwidth, &holder.get("rate")));
    }
    Ok(harms)
}

/// Returns the impact of blocking all traffic to and from a pod.
pub(super) fn isolation(action: Action) -> Harm {
    Harm::new(action, Effect::Isolated, Intensity::default())
}

fn slow(latency: Option<std::time::Duration>) -> Harm {
    let lost = latency.is_some_and(|latency| latency >= EXTREME_DELAY);
    let intensity = Intensity {
        latency,
        ..Intensity::default()
    };
    Harm::new(Action::NetworkDelay, isolated_if(lost), intensity)
}

fn lossy(action: Action, percent: u32) -> Harm {
    let intensity = Intensity {
        loss_percent: Some(percent),
        ..Intensity::default()
    };
    Harm::new(action, isolated_if(percent >= EXTREME_LOSS), intensity)
}

/// Returns the impact of a bandwidth limit. It isolates the pod if no useful traffic gets through,
/// or if the rate cannot be parsed.
pub(super) fn narrow(action: Action, block: &Field<'_>) -> Harm {
    let rate = block.get("rate").text().ok().flatten();
    let lost = rate.and_then(cuts_off).unwrap_or(true) || short_queue(block).is_some();
    Harm::new(action, isolated_if(lost), Intensity::default())
}

/// Returns the first queue of a bandwidth limit that is too small for a full packet.
fn short_queue<'a>(block: &Field<'a>) -> Option<Field<'a>> {
    let peak = block.get("peakrate").is_set().then_some("minburst");
    let queues = ["limit", "buffer"].into_iter().chain(peak);
    let is_short = |queue: &Field<'_>| {
        let bytes = queue.integer().ok().flatten();
        bytes.is_some_and(|bytes| bytes < PACKET)
    };
    queues.map(|key| block.get(key)).find(is_short)
}

fn isolated_if(lost: bool) -> Effect {
    if lost {
        Effect::Isolated
    } else {
        Effect::Degraded
    }
}

fn percent(field: &Field<'_>) -> Result<u32, Unreadable> {
    let number = field.required_text()?.parse::<f64>();
    number
        .map(whole_percent)
        .map_err(|_| field.unreadable("a quoted percentage such as \"25\""))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{PACKET, short_queue, without_port};
    use crate::object::Field;

    #[test]
    fn a_port_is_left_out_and_the_end_of_an_address_is_not() {
        for (entry, host) in [
            ("pg.db.svc", "pg.db.svc"),
            ("pg.db.svc:5432", "pg.db.svc"),
            ("10.96.0.0/16:5432", "10.96.0.0/16"),
            ("fd00::10", "fd00::10"),
            ("pg:http", "pg:http"),
        ] {
            assert_eq!(without_port(entry), host);
        }
    }

    #[test]
    fn a_queue_is_short_where_it_has_no_room_for_a_packet() {
        for (limit, expected) in [(PACKET - 1, true), (PACKET, false)] {
            let block = json!({"limit": limit});
            let short = short_queue(&Field::at("bandwidth", &block)).is_some();
            assert_eq!(short, expected, "{limit}");
        }
    }
}

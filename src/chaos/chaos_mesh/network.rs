//! Reader for NetworkChaos: partitions and traffic shaping.

use super::chaos_spec::{ChaosSpec, Impact, SpecFindings, delay_at, round_up_percent};
use super::selector::target;
use crate::base::object::Field;
use crate::chaos::bandwidth::cuts_off;
use crate::chaos::experiment::{EXTREME_DELAY, EXTREME_LOSS};
use crate::chaos::{Action, Effect, FaultTarget, Intensity, Mode, PodQuery, Target, Unreadable};

/// Size of a full packet. A packet that is larger than a queue is dropped.
const PACKET_BYTES: i64 = 1_500;

const ACTIONS: &str = "one of netem, delay, loss, duplicate, corrupt, partition, bandwidth";

/// The endpoints of the affected traffic.
struct Endpoints {
    sources: Target,
    targets: Option<Target>,
    externals: Option<Target>,
}

impl Endpoints {
    /// Returns the other end of the sources' traffic. If there are both targets and external
    /// addresses, every target counts as drawn.
    fn far_end(&self) -> Option<Target> {
        let (Some(targets), Some(externals)) = (&self.targets, &self.externals) else {
            return self.targets.as_ref().or(self.externals.as_ref()).cloned();
        };
        let mut both = Target { mode: Mode::All, ..targets.clone() };
        let addresses = externals.selection.queries.iter().cloned();
        both.selection.queries.extend(addresses);
        Some(both)
    }
}

/// Reads a NetworkChaos.
pub(super) fn read(chaos: &ChaosSpec<'_>, findings: &mut SpecFindings) -> Result<(), Unreadable> {
    let spec = &chaos.spec;
    let endpoints = read_endpoints(chaos)?;
    let impacts = match spec.get("action").required_string()? {
        "partition" => vec![isolation_impact(Action::NetworkPartition)],
        action => {
            validate_direction(spec, &endpoints)?;
            shaping_impacts(chaos, action)?
        }
    };
    if endpoints.externals.is_some() {
        findings.note(
            spec.get("externalTargets").path(),
            "the controller resolves these names once, when it injects the fault",
        );
    }
    note_short_queue(spec, findings);
    for impact in impacts {
        add_faults(chaos, findings, impact, &endpoints);
    }
    Ok(())
}

/// Adds a note if a short queue blocks traffic, even though the rate looks high enough.
fn note_short_queue(spec: &Field<'_>, findings: &mut SpecFindings) {
    let is_bandwidth = spec.get("action").string().ok().flatten() == Some("bandwidth");
    if let Some(queue) = short_queue(&spec.get("bandwidth")).filter(|_| is_bandwidth) {
        let message = "smaller than one packet, so almost no traffic gets through; use 10000 bytes or more to only slow it";
        findings.note(queue.path(), message);
    }
}

/// Adds the faults for one impact. Without a far end, all traffic of the sources is affected.
/// Chaos Mesh draws each side once, so the faults of all impacts share their draws.
fn add_faults(
    chaos: &ChaosSpec<'_>,
    findings: &mut SpecFindings,
    impact: Impact,
    endpoints: &Endpoints,
) {
    let from = endpoints.sources.clone();
    let Some(to) = endpoints.far_end() else {
        return findings.add_fault(chaos, impact, FaultTarget::Pods(from));
    };
    findings.add_fault(chaos, impact, FaultTarget::Cut { from, to });
    // In a partition, the targets also drop their traffic with the external addresses.
    if let (Action::NetworkPartition, Some(from), Some(to)) =
        (impact.action, &endpoints.targets, &endpoints.externals)
    {
        let from = from.clone();
        let to = to.clone();
        findings.add_fault(chaos, impact, FaultTarget::Cut { from, to });
    }
}

fn read_endpoints(chaos: &ChaosSpec<'_>) -> Result<Endpoints, Unreadable> {
    let field = chaos.spec.get("target");
    let targets = if field.is_set() { Some(target(&field, chaos.namespace)?) } else { None };
    Ok(Endpoints {
        sources: target(&chaos.spec, chaos.namespace)?,
        targets,
        externals: read_external_targets(&chaos.spec.get("externalTargets"))?,
    })
}

/// Reads `externalTargets`: addresses inside or outside the cluster, which may belong to a Service
/// or a pod.
fn read_external_targets(field: &Field<'_>) -> Result<Option<Target>, Unreadable> {
    let listed = field.strings()?.unwrap_or_default();
    if listed.is_empty() {
        return Ok(None);
    }
    let addresses = listed.iter().map(|entry| without_port(entry).to_owned());
    let query = PodQuery { addresses: Some(addresses.collect()), ..PodQuery::default() };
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

fn validate_direction(spec: &Field<'_>, endpoints: &Endpoints) -> Result<(), Unreadable> {
    let direction = spec.get("direction");
    let expected = match direction.string()?.unwrap_or("to") {
        "from" | "both" if endpoints.targets.is_none() => "\"to\" when target is not set",
        "from" | "both" if endpoints.externals.is_some() => "\"to\" when externalTargets is set",
        "" | "to" | "from" | "both" => return Ok(()),
        _ => "one of to, from, both",
    };
    Err(direction.unreadable(expected))
}

/// Returns the impacts of traffic shaping. Chaos Mesh applies every block, regardless of the
/// action.
fn shaping_impacts(chaos: &ChaosSpec<'_>, action: &str) -> Result<Vec<Impact>, Unreadable> {
    let named = match action {
        "bandwidth" => {
            return Ok(vec![bandwidth_impact(
                Action::NetworkBandwidth,
                &chaos.spec.get("bandwidth"),
            )]);
        }
        "netem" => None,
        "delay" => Some(Action::NetworkDelay),
        "loss" => Some(Action::NetworkLoss),
        "duplicate" => Some(Action::NetworkDuplicate),
        "corrupt" => Some(Action::NetworkCorrupt),
        _ => return Err(chaos.spec.get("action").unreadable(ACTIONS)),
    };
    let mut impacts = tc_impacts(&chaos.spec)?;
    if let Some(action) = named.filter(|named| impacts.iter().all(|impact| impact.action != *named))
    {
        impacts.push(Impact::new(action, Effect::Degraded, Intensity::default()));
    }
    if impacts.is_empty() {
        let accepted = "netem with at least one of delay, loss, duplicate, corrupt, rate";
        return Err(chaos.spec.get("action").unreadable(accepted));
    }
    Ok(impacts)
}

/// Returns one impact for each traffic control block under `parent`.
pub(super) fn tc_impacts(parent: &Field<'_>) -> Result<Vec<Impact>, Unreadable> {
    let mut impacts = Vec::new();
    let delay = parent.get("delay");
    if delay.is_set() {
        impacts.push(delay_impact(delay_at(&delay)?));
    }
    for (block, action) in [("loss", Action::NetworkLoss), ("corrupt", Action::NetworkCorrupt)] {
        if parent.get(block).is_set() {
            impacts.push(loss_impact(action, percent(&parent.get(block).get(block))?));
        }
    }
    if parent.get("duplicate").is_set() {
        impacts.push(Impact::new(Action::NetworkDuplicate, Effect::Degraded, Intensity::default()));
    }
    if parent.get("rate").is_set() {
        impacts.push(bandwidth_impact(Action::NetworkBandwidth, &parent.get("rate")));
    }
    Ok(impacts)
}

/// Returns the impact of blocking all traffic to and from a pod.
pub(super) fn isolation_impact(action: Action) -> Impact {
    Impact::new(action, Effect::Isolated, Intensity::default())
}

fn delay_impact(latency: Option<std::time::Duration>) -> Impact {
    let isolated = latency.is_some_and(|latency| latency >= EXTREME_DELAY);
    let intensity = Intensity { latency, ..Intensity::default() };
    Impact::new(Action::NetworkDelay, isolated_if(isolated), intensity)
}

fn loss_impact(action: Action, percent: u32) -> Impact {
    let intensity = Intensity { loss_percent: Some(percent), ..Intensity::default() };
    Impact::new(action, isolated_if(percent >= EXTREME_LOSS), intensity)
}

/// Returns the impact of a bandwidth limit. It isolates the pod if no useful traffic gets through,
/// or if the rate cannot be parsed.
pub(super) fn bandwidth_impact(action: Action, block: &Field<'_>) -> Impact {
    let rate = block.get("rate").string().ok().flatten();
    let isolated = rate.and_then(cuts_off).unwrap_or(true) || short_queue(block).is_some();
    Impact::new(action, isolated_if(isolated), Intensity::default())
}

/// Returns the first queue of a bandwidth limit that is too small for a full packet.
fn short_queue<'a>(block: &Field<'a>) -> Option<Field<'a>> {
    let peak = block.get("peakrate").is_set().then_some("minburst");
    let queues = ["limit", "buffer"].into_iter().chain(peak);
    let is_short = |queue: &Field<'_>| {
        let bytes = queue.integer().ok().flatten();
        bytes.is_some_and(|bytes| bytes < PACKET_BYTES)
    };
    queues.map(|key| block.get(key)).find(is_short)
}

fn isolated_if(isolated: bool) -> Effect {
    if isolated { Effect::Isolated } else { Effect::Degraded }
}

fn percent(field: &Field<'_>) -> Result<u32, Unreadable> {
    let number = field.required_string()?.parse::<f64>();
    number.map(round_up_percent).map_err(|_| field.unreadable("a quoted percentage such as \"25\""))
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::{PACKET_BYTES, short_queue, without_port};
    use crate::base::object::Field;

    #[test]
    fn without_port_strips_only_a_numeric_port() {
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
    fn queue_smaller_than_a_packet_is_short() {
        for (limit, expected) in [(PACKET_BYTES - 1, true), (PACKET_BYTES, false)] {
            let block = json!({"limit": limit});
            let short = short_queue(&Field::at("bandwidth", &block)).is_some();
            assert_eq!(short, expected, "{limit}");
        }
    }
}

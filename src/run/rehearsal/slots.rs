//! Says whether what has happened to a twin would cost its original a logical replication slot. A backup has no slots, so
//! the twin itself cannot show that.

use std::collections::BTreeSet;

use super::Conclusion;
use super::fault::Fault;
use super::obstacles::Sample;
use crate::base::object::short_list;
use crate::recover::twin::Twin;

/// Returns a server's logical slots. The name of a slot has no spaces.
pub(crate) const SLOTS_QUERY: &str =
    "SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical' AND NOT temporary";

/// The logical slots of the original's members.
#[derive(Debug, Clone, Default)]
pub(crate) struct Slots {
    pub(crate) of_primary: BTreeSet<String>,
    pub(crate) of_standbys: Vec<BTreeSet<String>>,
}

/// Something that a slot may not survive.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum SlotRisk {
    NewMajorVersion,
    NewPrimary,
    /// The twin has kept its primary. With its load, the original may not.
    FaultOfPrimary,
    /// The change has replaced no pod, but the next one will, and needs no rehearsal to do so.
    LaterSwitchovers,
}

impl SlotRisk {
    /// Takes the twin before and after its change or its fault.
    pub(crate) fn of(
        twin: &Twin,
        before: &Sample,
        after: &Sample,
        fault: Option<&Fault>,
    ) -> Option<Self> {
        let switches_over =
            |sample: &Sample| (twin.switches_over)(&sample.resource.value()["spec"]);

        if before.major_version() != after.major_version() {
            Some(Self::NewMajorVersion)
        } else if before.primary() != after.primary() {
            Some(Self::NewPrimary)
        } else if fault.is_some_and(Fault::reaches_primary) {
            Some(Self::FaultOfPrimary)
        } else if switches_over(after) && !switches_over(before) {
            Some(Self::LaterSwitchovers)
        } else {
            None
        }
    }

    /// Takes the original's slots, or why they are unknown. Returns the result of a rehearsal that cannot pass.
    pub(crate) fn doubt(self, slots: Result<Slots, String>) -> Option<Conclusion> {
        let consequence = match slots.map(|slots| self.lost(slots)) {
            Ok(lost) if lost.is_empty() => return None,
            Ok(lost) => format!(
                "the original would then lose its logical replication slots ({}), and their consumers would miss changes",
                short_list(&lost)
            ),
            Err(cause) => format!(
                "whether the original would then lose a replication slot is unknown: {cause}"
            ),
        };

        let event = match self {
            Self::NewMajorVersion => "the major version changed",
            Self::NewPrimary => "another member became the primary",
            Self::FaultOfPrimary => "the same fault can make another member the primary",
            Self::LaterSwitchovers => "each later rollout will make another member the primary",
        };
        let message = format!("the twin works, but {event}; {consequence}");
        Some(Conclusion::inconclusive("SlotsAtRisk", &message))
    }

    fn lost(self, slots: Slots) -> BTreeSet<String> {
        let mut lost = slots.of_primary;

        // `pg_upgrade` drops the slots, or keeps them only if their consumers have read everything. Otherwise any standby
        // may take over, so each needs a copy.
        if self != Self::NewMajorVersion {
            lost.retain(|slot| slots.of_standbys.iter().any(|copies| !copies.contains(slot)));
        }
        lost
    }
}

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;
    use crate::api::experiment::restore::RestoreMethod;
    use crate::base::object::Object;
    use crate::run::rehearsal::fault::Means;

    fn sample(spec: &Value, primary: &str, version: u8) -> Sample {
        let resource = json!({"apiVersion": "postgresql.cnpg.io/v1", "kind": "Cluster",
            "metadata": {"name": "twin"}, "spec": spec});
        let server = |name: &str| {
            (name.to_owned(), json!({"isPrimary": name == primary, "majorVersion": version}))
        };
        Sample {
            resource: Object::new(resource).unwrap(),
            pods: Vec::new(),
            claims: Vec::new(),
            servers: ["twin-1", "twin-2"].map(server).into(),
        }
    }

    fn kill_of(victim: usize) -> Fault {
        let means = Means::Deletion { grace: None };
        Fault { action: "PodKill", victims: vec![victim], means, other_pods: 0 }
    }

    fn names(names: &[&str]) -> BTreeSet<String> {
        names.iter().map(|name| (*name).to_owned()).collect()
    }

    #[test]
    fn slots_are_at_risk_whenever_the_original_may_get_another_primary_or_version() {
        let twin = RestoreMethod::CloudNativePG.drill().unwrap().twin.as_ref().unwrap();
        let restart = json!({"primaryUpdateMethod": "restart"});
        let switchover = json!({"primaryUpdateMethod": "switchover"});
        let before = sample(&restart, "twin-1", 15);

        for (after, fault, expected) in [
            (before.clone(), None, None),
            (before.clone(), Some(kill_of(1)), None),
            (before.clone(), Some(kill_of(0)), Some(SlotRisk::FaultOfPrimary)),
            (sample(&restart, "twin-2", 15), None, Some(SlotRisk::NewPrimary)),
            (sample(&restart, "twin-2", 16), None, Some(SlotRisk::NewMajorVersion)),
            (sample(&switchover, "twin-1", 15), None, Some(SlotRisk::LaterSwitchovers)),
        ] {
            assert_eq!(SlotRisk::of(twin, &before, &after, fault.as_ref()), expected);
        }

        let already_switches_over = sample(&switchover, "twin-1", 15);
        assert_eq!(SlotRisk::of(twin, &already_switches_over, &already_switches_over, None), None);
    }

    #[test]
    fn slot_survives_only_another_primary_and_only_with_a_copy_on_every_standby() {
        let slots = Slots {
            of_primary: names(&["copied", "half"]),
            of_standbys: vec![names(&["copied", "half"]), names(&["copied"])],
        };
        assert_eq!(SlotRisk::NewPrimary.lost(slots.clone()), names(&["half"]));
        assert_eq!(SlotRisk::NewMajorVersion.lost(slots), names(&["copied", "half"]));
    }

    #[test]
    fn rehearsal_passes_without_slots_but_not_if_they_are_unknown() {
        assert_eq!(SlotRisk::NewMajorVersion.doubt(Ok(Slots::default())), None);

        let doubt = SlotRisk::NewPrimary.doubt(Err("orders-2 does not answer".to_owned())).unwrap();
        assert_eq!(doubt.reason, "SlotsAtRisk");
        assert!(doubt.message.ends_with("is unknown: orders-2 does not answer"), "{doubt:?}");
    }
}

//! Limits on the intensity of a fault.

use std::fmt;
use std::time::Duration;

use crate::api::policy::limits::IntensityLimits;
use crate::base::calendar::format_duration;
use crate::chaos::{Action, Fault, Intensity};
use crate::guard::policy::context::LimitContext;
use crate::guard::policy::{Reason, Violation};

/// An intensity value. Only values of the same variant are compared.
#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Amount {
    Percent(u32),
    Duration(Duration),
}

impl fmt::Display for Amount {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Percent(value) => write!(f, "{value}%"),
            Self::Duration(value) => f.write_str(&format_duration(*value)),
        }
    }
}

/// One dimension of intensity.
struct Dimension {
    limit: &'static str,
    /// What the author of an experiment has to lower.
    setting: &'static str,
    /// Actions that always have this dimension, so a missing value is a violation.
    actions: &'static [Action],
    /// Returns the value of a fault.
    measured: fn(&Intensity) -> Option<Amount>,
    /// Returns the limit of a policy.
    permitted: fn(&IntensityLimits) -> Option<Amount>,
}

const DIMENSIONS: &[Dimension] = &[
    Dimension {
        limit: "intensity.cpuPercent",
        setting: "the load of all CPU workers together",
        actions: &[Action::CpuStress],
        measured: |it| it.cpu_percent.map(Amount::Percent),
        permitted: |it| it.cpu_percent.map(Amount::Percent),
    },
    Dimension {
        limit: "intensity.memoryPercent",
        setting: "the share of memory that it takes",
        actions: &[Action::MemoryStress],
        measured: |it| it.memory_percent.map(Amount::Percent),
        permitted: |it| it.memory_percent.map(Amount::Percent),
    },
    Dimension {
        limit: "intensity.diskFillPercent",
        setting: "the share of the disk that it fills",
        actions: &[Action::DiskFill],
        measured: |it| it.disk_fill_percent.map(Amount::Percent),
        permitted: |it| it.disk_fill_percent.map(Amount::Percent),
    },
    Dimension {
        limit: "intensity.latency",
        setting: "the latency",
        actions: &[Action::NetworkDelay, Action::IoDelay, Action::BlockDelay],
        measured: |it| it.latency.map(Amount::Duration),
        permitted: |it| it.latency.map(|span| Amount::Duration(span.0)),
    },
    Dimension {
        limit: "intensity.lossPercent",
        setting: "the share of packets that it affects",
        actions: &[Action::NetworkLoss, Action::NetworkCorrupt],
        measured: |it| it.loss_percent.map(Amount::Percent),
        permitted: |it| it.loss_percent.map(Amount::Percent),
    },
];

pub(super) fn intensity(context: &LimitContext<'_>) -> Vec<Violation> {
    let Some(limits) = &context.policy.limits.intensity else {
        return Vec::new();
    };
    let applicable = context.faults.iter().map(|applicable| applicable.fault);
    applicable
        .flat_map(|fault| {
            let dimensions = DIMENSIONS.iter();
            dimensions.filter_map(|dimension| check_dimension(context, fault, dimension, limits))
        })
        .collect()
}

fn check_dimension(
    context: &LimitContext<'_>,
    fault: &Fault,
    dimension: &Dimension,
    limits: &IntensityLimits,
) -> Option<Violation> {
    let permitted = (dimension.permitted)(limits)?;
    let action = fault.action.name();
    let (measured, message) = match (dimension.measured)(&fault.intensity) {
        Some(amount) if amount <= permitted => return None,
        Some(amount) => {
            (amount.to_string(), format!("{action} of {amount} exceeds the limit of {permitted}"))
        }
        None if dimension.actions.contains(&fault.action) => {
            let message = format!(
                "the intensity of {action} is unknown and may exceed the limit of {permitted}"
            );
            ("unknown".to_owned(), message)
        }
        None => return None,
    };
    Some(Violation {
        measured,
        message,
        remedy: format!("set {} to {permitted} or less", dimension.setting).into(),
        permitted: permitted.to_string(),
        field: fault.field.clone(),
        ..context.violation(Reason::IntensityExceeded, dimension.limit)
    })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;
    use crate::guard::policy::fixture::Fixture;

    #[test]
    fn each_intensity_dimension_is_limited() {
        let mut fixture = Fixture::new(3, 1);
        fixture.fault().intensity = Intensity {
            cpu_percent: Some(95),
            memory_percent: Some(80),
            disk_fill_percent: Some(70),
            latency: Some(Duration::from_secs(2)),
            loss_percent: Some(60),
            ..Intensity::default()
        };
        let at_limit = json!({"cpuPercent": 95, "memoryPercent": 80, "diskFillPercent": 70,
            "latency": "2s", "lossPercent": 60});
        fixture.assert_satisfies(&json!({"intensity": at_limit}));
        let too_low = [
            ("cpuPercent", json!(94)),
            ("memoryPercent", json!(79)),
            ("diskFillPercent", json!(69)),
            ("latency", json!("1999ms")),
            ("lossPercent", json!(59)),
        ];
        for (name, bound) in too_low {
            let violation = fixture.single_violation(&json!({"intensity": {name: bound}}));
            assert_eq!(violation.limit, format!("intensity.{name}"));
        }
    }

    #[test]
    fn unknown_intensity_exceeds_any_limit_for_its_action() {
        let rows = [
            (Action::CpuStress, "cpuPercent", json!(100)),
            (Action::MemoryStress, "memoryPercent", json!(100)),
            (Action::DiskFill, "diskFillPercent", json!(100)),
            (Action::NetworkDelay, "latency", json!("1h")),
            (Action::IoDelay, "latency", json!("1h")),
            (Action::BlockDelay, "latency", json!("1h")),
            (Action::NetworkLoss, "lossPercent", json!(100)),
            (Action::NetworkCorrupt, "lossPercent", json!(100)),
        ];
        for (action, name, bound) in rows {
            let limits = json!({"intensity": {name: bound}});
            let mut fixture = Fixture::new(3, 1);
            fixture.assert_satisfies(&limits);
            fixture.fault().action = action;
            assert_eq!(fixture.single_violation(&limits).measured, "unknown", "{action:?}");
        }
    }
}

//! The defaults of a policy.
//!
//! Each field has the same default in every policy. An edition only adds the limits and sections of the baseline that a
//! policy leaves out, before the policy is compiled.

use std::borrow::Cow;
use std::fmt;
use std::str::FromStr;

use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize};
use serde_json::{Value, json};

use crate::base::object::Object;

/// A version of the baseline.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "u32", into = "u32")]
pub(crate) enum Edition {
    Of2027,
}

impl Edition {
    const ALL: [Self; 1] = [Self::Of2027];
    pub(crate) const LATEST: Self = Self::Of2027;

    pub(crate) fn year(self) -> u32 {
        match self {
            Self::Of2027 => 2027,
        }
    }

    /// Returns the edition that a policy names, if that is a known one.
    pub(crate) fn of(policy: &Object) -> Option<Self> {
        Self::deserialize(&policy.value()["spec"]["edition"]).ok()
    }

    /// Returns the spec that a policy of this edition has wherever it says nothing.
    fn baseline(self) -> Value {
        match self {
            Self::Of2027 => json!({
                "teams": {"isolate": true, "requireConsent": true},
                "drains": {},
                "deletions": {},
                "updates": {},
                "limits": {
                    "minHealthy": 1,
                    "maxSharePercent": 50,
                    "respectBudgets": true,
                    "maxConcurrent": 1,
                    "maxDuration": "1h",
                    "maxDurations": {"NetworkPartition": "10m"},
                    "intensity": {"cpuPercent": 95},
                    "database": {"primaryInRuns": "WithHealthyStandby", "maxUnits": 1},
                },
            }),
        }
    }
}

impl From<Edition> for u32 {
    fn from(edition: Edition) -> Self {
        edition.year()
    }
}

impl fmt::Display for Edition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.year().fmt(f)
    }
}

impl FromStr for Edition {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let known = Self::ALL.into_iter().find(|edition| edition.to_string() == text);
        known.ok_or_else(|| {
            let names = Self::ALL.map(|edition| edition.to_string()).join(" or ");
            format!("unknown edition {text:?}, expected {names}")
        })
    }
}

impl TryFrom<u32> for Edition {
    type Error = String;

    fn try_from(year: u32) -> Result<Self, String> {
        year.to_string().parse()
    }
}

impl JsonSchema for Edition {
    fn schema_name() -> Cow<'static, str> {
        "Edition".into()
    }

    fn json_schema(_: &mut SchemaGenerator) -> Schema {
        json_schema!({
            "type": "integer",
            "enum": Self::ALL.map(Self::year),
        })
    }
}

/// Returns a policy with the defaults of its edition, if it has one.
pub(crate) fn with_edition_defaults(policy: &Object) -> Cow<'_, Object> {
    let Some(edition) = Edition::of(policy) else {
        return Cow::Borrowed(policy);
    };
    let mut value = policy.value().clone();
    fill(&mut value["spec"], &edition.baseline());
    Object::new(value).map_or(Cow::Borrowed(policy), Cow::Owned)
}

/// Returns the spec of a valid policy with every default: those of its edition, and those of each field.
pub(crate) fn effective_spec(policy: &Object) -> Value {
    let mut spec = with_edition_defaults(policy).value()["spec"].clone();

    // Limits on databases guard their maintenance too.
    let limits = &spec["limits"];
    if limits["database"].is_object() || limits["protected"] == true {
        fill(&mut spec, &json!({"drains": {}}));
    }
    if spec["updates"].is_object() {
        fill(&mut spec, &json!({"updates": {"whenHarmful": "Deny"}}));
    }

    let always = json!({
        "enforcement": "Deny",
        "suspectedChaos": "Audit",
        "onBreach": "Abort",
        "protects": {},
        "updates": {"whenHarmful": "Warn"},
        "limits": {"effects": ["Down", "Isolated", "Degraded"]},
    });
    fill(&mut spec, &always);

    // These apply only within a section that the policy has.
    let enforcement = &spec["enforcement"];
    let primary = spec["limits"]["database"]["primary"].as_str().unwrap_or("Never");
    let sections = [
        ("/teams", json!({"enforcement": enforcement, "isolate": false, "requireConsent": false})),
        (
            "/drains",
            json!({"judgeAs": "Maintenance", "judgeAutoscalers": true, "whenStuck": "Warn"}),
        ),
        (
            "/deletions",
            json!({
                "enforcement": enforcement, "require": "Confirmation", "maxBackupAge": "26h",
                "maxConfirmationAge": "24h", "evenIfDataStays": true, "keepVolumes": true,
            }),
        ),
        ("/windows", json!({"timeZone": "UTC"})),
        ("/limits/optIn", json!({"scope": "Either"})),
        (
            "/limits/database",
            json!({
                "primary": primary, "primaryInRuns": primary, "minStandbys": 1, "quorum": "Keep",
                "state": "Healthy", "writeStalls": "Deny", "dependencies": "Warn",
            }),
        ),
        ("/limits/database/backup", json!({"maxArchiveLag": "1h", "onUnknown": "Deny"})),
    ];
    for (pointer, defaults) in sections {
        if let Some(section) = spec.pointer_mut(pointer).filter(|section| section.is_object()) {
            fill(section, &defaults);
        }
    }
    spec
}

/// Adds the defaults that a value lacks. One of the wrong type stays, so that validation reports it.
fn fill(value: &mut Value, defaults: &Value) {
    match (value, defaults) {
        (Value::Object(fields), Value::Object(defaults)) => {
            for (name, default) in defaults {
                fill(fields.entry(name).or_insert(Value::Null), default);
            }
        }
        (unset @ Value::Null, _) => *unset = defaults.clone(),
        _ => {}
    }
}

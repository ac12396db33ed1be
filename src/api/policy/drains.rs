//! API types for `spec.drains` of a BlastRadiusPolicy.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Strictness;

/// The section `drains` of a policy.
#[derive(Debug, Clone, Copy, PartialEq, Default, Serialize, Deserialize, JsonSchema)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DrainsSpec {
    /// `Maintenance` asks only whether the database keeps serving and keeps its data, one member at a
    /// time. `Chaos` applies every limit, window and rule of the policy. Defaults to `Chaos`.
    #[serde(default, skip_serializing_if = "JudgeAs::is_default")]
    pub(crate) judge_as: JudgeAs,
    /// Action to take if neither a retry nor a switchover can make an eviction satisfy the limits, as
    /// with a single member. `Deny` blocks the drain. Defaults to `Warn`.
    #[serde(default)]
    pub(crate) when_stuck: Strictness,
    /// If true, evictions by autoscalers and node managers in any namespace are judged too, such as
    /// those of Karpenter, cluster-autoscaler and the descheduler, and all from `kube-system`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) judge_autoscalers: bool,
}

/// How a policy judges the eviction or the deletion of a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default, Serialize, Deserialize, JsonSchema)]
pub(crate) enum JudgeAs {
    #[default]
    Chaos,
    Maintenance,
}

impl JudgeAs {
    #[expect(clippy::trivially_copy_pass_by_ref, reason = "serde passes a reference")]
    fn is_default(&self) -> bool {
        *self == Self::default()
    }
}

//! API types for `spec.drains` of a BlastRadiusPolicy.

use schemars::JsonSchema;
use serde::{Deserialize, Serialize};

use super::Strictness;

/// The section `drains` of a policy.
#[derive(Debug, Clone, Copy, PartialEq, Serialize, Deserialize, JsonSchema)]
#[serde(default, rename_all = "camelCase", deny_unknown_fields)]
pub(crate) struct DrainsSpec {
    /// `Maintenance` asks only whether the database keeps serving and keeps its data, one member at a
    /// time. `Chaos` applies every limit, window, rule and match condition of the policy. Defaults to `Maintenance`.
    pub(crate) judge_as: JudgeAs,
    /// Action to take if neither a retry nor a switchover can make an eviction satisfy the limits, as
    /// with a single member. `Deny` blocks the drain, and also has a primary wait for a switchover that nothing starts. Defaults to `Warn`.
    pub(crate) when_stuck: Strictness,
    /// If true, evictions by autoscalers and node managers in any namespace are judged too, such as
    /// those of Karpenter, cluster-autoscaler and the descheduler, and all from `kube-system`. Defaults to true.
    pub(crate) judge_autoscalers: bool,
}

impl Default for DrainsSpec {
    fn default() -> Self {
        Self {
            judge_as: JudgeAs::Maintenance,
            when_stuck: Strictness::Warn,
            judge_autoscalers: true,
        }
    }
}

/// How a policy judges the eviction or the deletion of a pod.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize, JsonSchema)]
pub(crate) enum JudgeAs {
    Chaos,
    Maintenance,
}

//! The main job from end to end: the webhooks of the binary, and a scheduled run.

pub(crate) mod scheduled_run;
pub(crate) mod webhooks;

//! Readers of chaos objects.

pub(crate) mod adversary;
pub(crate) mod argo;
pub(crate) mod chaos_mesh_selection;
pub(crate) mod litmus_selection;
pub(crate) mod tool_behaviour;
pub(crate) mod upstream;

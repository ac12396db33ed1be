//! Readers of chaos objects and of YAML.

pub(crate) mod adversary;
pub(crate) mod argo;
pub(crate) mod chaos_mesh_selection;
pub(crate) mod litmus_selection;
pub(crate) mod mangled;
pub(crate) mod tool_behaviour;
pub(crate) mod upstream;
pub(crate) mod yaml;

//! Points printed commands at the cluster that was read, which may not be the current context.

use super::live::LiveClusterArgs;
use crate::base::shell::shell_quote;
use crate::operators::DatabaseOperator;

/// The flags that select a cluster, each after a space.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterFlags(String);

impl ClusterFlags {
    pub(crate) const NONE: &'static Self = &Self(String::new());

    pub(crate) fn of(live: &LiveClusterArgs) -> Self {
        let file = live.kubeconfig.iter().map(|path| ("kubeconfig", path.to_string_lossy()));
        let context = live.context.iter().filter(|name| !name.is_empty());
        let flags = file.chain(context.map(|name| ("context", name.into())));
        Self(
            flags
                .map(|(flag, value)| format!(" --{flag} {}", shell_quote(&value)))
                .collect::<Vec<_>>()
                .concat(),
        )
    }

    /// Adds the flags to each call of kubectl or `firebreak stop` in a command. Other text is returned as it is.
    pub(crate) fn add_to(&self, command: &str) -> String {
        // A plugin's name must come before any flag.
        let plugins = DatabaseOperator::all().filter_map(|operator| operator.kubectl_plugin);
        let program =
            plugins.chain(["kubectl", "firebreak stop"]).find(|name| command.starts_with(name));
        let Some((program, rest)) = program.map(|name| command.split_at(name.len())) else {
            return command.to_owned();
        };
        let flags = &self.0;
        format!("{program}{flags}{}", rest.replace(" && kubectl ", &format!(" && kubectl{flags} ")))
    }
}

impl std::fmt::Display for ClusterFlags {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0)
    }
}

//! Points printed commands at the cluster that was read, which may not be the current context.

use super::live::LiveClusterArgs;
use crate::base::shell::shell_quote;
use crate::operators::DatabaseOperator;

/// The flags that select a cluster, each after a space.
#[derive(Debug, Clone, Default)]
pub(crate) struct ClusterFlags {
    live: String,
    /// The flags that select the files which were read in place of a cluster.
    world: String,
}

/// The commands in a fix that files cannot answer, or that follow a step which has changed the cluster.
const LIVE_COMMANDS: [&str; 5] = ["backups", "init backup-defaults", "plan", "status", "undelete"];

const ANY_CONTEXT: &str = " --context CONTEXT";

impl ClusterFlags {
    pub(crate) const NONE: &'static Self = &Self { live: String::new(), world: String::new() };

    pub(crate) fn of(live: &LiveClusterArgs) -> Self {
        let file = live.kubeconfig.iter().map(|path| ("kubeconfig", path.to_string_lossy()));
        let context = live.context.iter().filter(|name| !name.is_empty());
        let flags = file.chain(context.map(|name| ("context", name.into())));
        let flags: Vec<String> =
            flags.map(|(flag, value)| format!(" --{flag} {}", shell_quote(&value))).collect();
        Self { live: flags.concat(), world: String::new() }
    }

    /// Like [`Self::of`], and also names the impersonated user, for the next steps of a command that acts as that user.
    pub(crate) fn with_user(live: &LiveClusterArgs) -> Self {
        let user = live.read_as.iter().map(|name| format!(" --as {}", shell_quote(name)));
        let groups =
            live.read_as_group.iter().map(|name| format!(" --as-group {}", shell_quote(name)));
        let mut flags = Self::of(live);
        flags.live.extend(user.chain(groups));
        flags
    }

    pub(crate) fn of_world(paths: &[String]) -> Self {
        let flags: Vec<String> =
            paths.iter().map(|path| format!(" --world {}", shell_quote(path))).collect();
        Self { live: String::new(), world: flags.concat() }
    }

    /// Adds the flags to the commands in the steps of a fix.
    pub(crate) fn add_to_steps(&self, steps: &mut [String]) {
        let mut has_explained_context = false;
        for step in steps {
            *step = self.add_to_advice(step);
            if step.contains(ANY_CONTEXT) && !has_explained_context {
                step.push_str("; CONTEXT is the live cluster that the files describe");
                has_explained_context = true;
            }
        }
    }

    /// Adds the flags to each call of firebreak or kubectl between backticks.
    pub(crate) fn add_to_advice(&self, advice: &str) -> String {
        let mut parts: Vec<String> = advice.split('`').map(str::to_owned).collect();
        for code in parts.iter_mut().skip(1).step_by(2) {
            let pipeline = code.split(" | ").map(|command| {
                if command.starts_with("firebreak ") {
                    self.add_to_own(command)
                } else {
                    self.add_to(command)
                }
            });
            *code = pipeline.collect::<Vec<_>>().join(" | ");
        }
        parts.join("`")
    }

    /// Adds the flags to a call of firebreak, in place of its `--context` without a name.
    fn add_to_own(&self, command: &str) -> String {
        let arguments = command.trim_start_matches("firebreak ");
        let flags = if self.world.is_empty() {
            &self.live
        } else if LIVE_COMMANDS.iter().any(|name| arguments.starts_with(name)) {
            // The current context may be any other cluster.
            ANY_CONTEXT
        } else {
            &self.world
        };
        if flags.is_empty() || command.contains(" --world ") {
            return command.to_owned();
        }
        match command.split_once(" --context --") {
            Some((before, after)) => format!("{before}{flags} --{after}"),
            None => format!("{}{flags}", command.trim_end_matches(" --context")),
        }
    }

    /// Adds the flags to each call of kubectl or `firebreak stop` in a command. Other text is returned as it is.
    pub(crate) fn add_to(&self, command: &str) -> String {
        // A plugin's name must come before any flag.
        let plugins = DatabaseOperator::all().filter_map(|operator| operator.kubectl_plugin);
        let program = plugins
            .chain(["kubectl", "firebreak stop"])
            .find(|name| command.strip_prefix(name).is_some_and(|rest| rest.starts_with(' ')));
        let Some((program, rest)) = program.map(|name| command.split_at(name.len())) else {
            return command.to_owned();
        };
        let flags = &self.live;
        format!("{program}{flags}{}", rest.replace(" && kubectl ", &format!(" && kubectl{flags} ")))
    }
}

impl std::fmt::Display for ClusterFlags {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.live)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn steps_with(flags: &ClusterFlags) -> [String; 3] {
        let mut steps = [
            "set `spec.instances`, and run `firebreak databases shop/orders`",
            "run `firebreak plan --backup --context`",
            "run `firebreak undelete shop/orders`",
        ]
        .map(str::to_owned);
        flags.add_to_steps(&mut steps);
        steps
    }

    #[test]
    fn commands_of_a_fix_address_what_was_read() {
        assert_eq!(steps_with(ClusterFlags::NONE)[1], "run `firebreak plan --backup --context`");
        let named = ClusterFlags { live: " --context prod".to_owned(), world: String::new() };
        assert_eq!(
            steps_with(&named),
            [
                "set `spec.instances`, and run `firebreak databases shop/orders --context prod`",
                "run `firebreak plan --backup --context prod`",
                "run `firebreak undelete shop/orders --context prod`",
            ]
        );
        assert_eq!(
            steps_with(&ClusterFlags::of_world(&["my files".to_owned()])),
            [
                "set `spec.instances`, and run `firebreak databases shop/orders --world 'my files'`",
                "run `firebreak plan --backup --context CONTEXT`; CONTEXT is the live cluster that the files describe",
                "run `firebreak undelete shop/orders --context CONTEXT`",
            ]
        );
    }

    #[test]
    fn every_command_of_a_pipeline_addresses_what_was_read() {
        let named = ClusterFlags { live: " --context prod".to_owned(), world: String::new() };
        assert_eq!(
            named.add_to_advice(
                "set `kubectl`'s field `a | b`, and run `firebreak init policy --context | kubectl apply --filename -`"
            ),
            "set `kubectl`'s field `a | b`, and run `firebreak init policy --context prod | kubectl --context prod apply --filename -`"
        );
    }
}

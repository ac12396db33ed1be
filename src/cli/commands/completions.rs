//! `firebreak completions`: prints the completion script for a shell.

use std::io::Write;

use clap::Args;
use clap_complete::Shell;

use crate::cli::command;
use crate::cli::terminal::Outcome;

/// Start of the completion function for bash and zsh. The hooks below go first in it, and ask
/// `firebreak __complete`, which fails unless the word is a name.
const FUNCTION: &str = "_firebreak() {\n";

/// bash splits words at `=` and `:`, which occur in flags and in the names of contexts. So this splits
/// the line itself, and returns only what replaces `$2`.
const BASH_HOOK: &str = r#"    local line="${COMP_LINE:0:COMP_POINT}" typed names name
    IFS=$' \t' read -a typed <<<"$line"
    if [[ "$line" == *" " ]]; then typed+=(""); fi
    if names="$(firebreak __complete "${typed[@]:1}" 2>/dev/null </dev/null)"; then
        local kept="${typed[${#typed[@]}-1]%"$2"}"
        COMPREPLY=()
        while IFS= read -r name; do
            if [[ -n "$name" ]]; then COMPREPLY+=("$(printf %q "${name#"$kept"}")"); fi
        done <<<"$names"
        COMPREPLY=("${COMPREPLY[@]//\\,/,}")
        compopt +o default +o bashdefault 2>/dev/null
        return 0
    fi
"#;

const ZSH_HOOK: &str = r#"    local names
    if names="$(firebreak __complete "${(@Q)words[2,CURRENT]}" 2>/dev/null </dev/null)"; then
        compadd -- ${(f)names}
        return
    fi
"#;

const FISH_HOOK: &str = r#"function __fish_firebreak_names
    set -l word (commandline -ct | string replace -r -- '^--[a-z]+=' '')
    set -l flag (commandline -ct | string match -rg -- '^(--[a-z]+)=')
    firebreak __complete (commandline -opc)[2..] $flag "$word" 2>/dev/null </dev/null
end
complete -c firebreak -a '(__fish_firebreak_names)'
for flag in context contexts namespace database stop
    complete -c firebreak -n "__fish_prev_arg_in --$flag; or string match -q -- '--$flag=*' (commandline -ct)" -l $flag -x -a '(__fish_firebreak_names)'
end
complete -c firebreak -n '__fish_prev_arg_in -n' -s n -x -a '(__fish_firebreak_names)'
"#;

/// Arguments of `completions`.
#[derive(Debug, Clone, Args)]
pub(crate) struct CompletionsArgs {
    /// Shell to generate completions for
    shell: Shell,
}

impl CompletionsArgs {
    /// Prints the completion script.
    ///
    /// # Errors
    /// Fails if the output cannot be written.
    pub(crate) fn run(&self, out: &mut dyn Write) -> anyhow::Result<Outcome> {
        // Generate into a buffer, because clap_complete panics on a broken pipe.
        let mut script = Vec::new();
        clap_complete::generate(self.shell, &mut command(), "firebreak", &mut script);
        let script = String::from_utf8(script)?;
        let with_hook = |hook| script.replacen(FUNCTION, &format!("{FUNCTION}{hook}"), 1);
        let script = match self.shell {
            Shell::Bash => with_hook(BASH_HOOK),
            Shell::Zsh => with_hook(ZSH_HOOK),
            Shell::Fish => script + FISH_HOOK,
            Shell::Elvish | Shell::PowerShell | _ => script,
        };
        out.write_all(script.as_bytes())?;
        Ok(Outcome::Fine)
    }
}

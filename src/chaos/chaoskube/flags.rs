//! Command-line flags of a container. Arguments take precedence over environment variables named
//! after the binary and the flag.

use std::collections::BTreeMap;

use crate::base::object::Field;
use crate::chaos::Unreadable;
use crate::chaos::shell::SHELLS;

/// Prefix of a variable reference that Kubernetes expands.
const EXPANSION_PREFIX: &str = "$(";

/// Prefix of an argument that names a file of further arguments.
const ARGS_FILE_PREFIX: char = '@';

const EXPECTED_LITERAL: &str = "literal values in the manifest";

/// Flag values by name.
#[derive(Debug)]
pub(super) struct Flags {
    values: BTreeMap<String, String>,
    /// Field path of the arguments.
    field: String,
    /// Error for a value that is only known at run time.
    unresolved: Option<Unreadable>,
}

impl Flags {
    /// Reads the flags of a container, or returns `None` if it does not run `binary`.
    /// `image_matches` is true if the container uses that binary's image.
    pub(super) fn from_container(
        container: &Field<'_>,
        binary: &str,
        image_matches: bool,
    ) -> Result<Option<Self>, Unreadable> {
        let args = container.get("args");
        let command = container.get("command").strings()?.unwrap_or_default();
        let argv = args.strings()?.unwrap_or_default();
        let (tokens, expansion_prefix) = tokenize(command.into_iter().chain(argv).collect());
        let runs = |token: &String| token.rsplit('/').next() == Some(binary);
        if !image_matches && !tokens.iter().any(runs) {
            return Ok(None);
        }
        let is_dynamic = |token: &&String| {
            token.contains(expansion_prefix) || token.starts_with(ARGS_FILE_PREFIX)
        };
        let mut flags = Self {
            values: BTreeMap::new(),
            field: args.path().to_owned(),
            unresolved: tokens.iter().find(is_dynamic).map(|token| {
                Unreadable::new(args.path(), format!("\"{token}\""), EXPECTED_LITERAL)
            }),
        };
        flags.read_env(container, binary)?;
        flags.read_args(&tokens);
        Ok(Some(flags))
    }

    /// Reads flags from environment variables: `BINARY_SOME_FLAG` sets `--some-flag`.
    fn read_env(&mut self, container: &Field<'_>, binary: &str) -> Result<(), Unreadable> {
        let prefix = format!("{}_", binary.to_uppercase());
        for env_var in container.get("env").items()? {
            let name = env_var.get("name").string()?.unwrap_or_default();
            let Some(flag) = name.strip_prefix(&prefix) else {
                continue;
            };
            let value = env_var.get("value").string()?.unwrap_or_default();
            if env_var.get("valueFrom").is_set() || value.contains(EXPANSION_PREFIX) {
                self.unresolved = Some(env_var.unreadable(EXPECTED_LITERAL));
            }
            let flag = flag.to_lowercase().replace('_', "-");
            self.values.insert(flag, value.to_owned());
        }
        let env_from = container.get("envFrom");
        if !env_from.items()?.is_empty() {
            self.unresolved = Some(env_from.unreadable(EXPECTED_LITERAL));
        }
        Ok(())
    }

    /// Parses `--flag=value`, `--flag value`, `--flag` and `--no-flag`.
    fn read_args(&mut self, tokens: &[String]) {
        let mut tokens = tokens.iter().peekable();
        while let Some(token) = tokens.next() {
            let Some(flag) = token.strip_prefix("--").filter(|flag| !flag.is_empty()) else {
                continue;
            };
            let (name, value) = match (flag.split_once('='), flag.strip_prefix("no-")) {
                (Some((name, value)), _) => (name, value.to_owned()),
                (None, Some(name)) => (name, "false".to_owned()),
                (None, None) => {
                    let next = tokens.next_if(|next| !next.starts_with("--"));
                    (flag, next.map_or_else(|| "true".to_owned(), String::clone))
                }
            };
            self.values.insert(name.to_owned(), value);
        }
    }

    /// Returns the value of a flag. An empty value counts as unset.
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        let value = self.values.get(name).map(String::as_str);
        value.filter(|text| !text.is_empty())
    }

    /// Whether a boolean flag is on. A value that is invalid or only known at run time counts as
    /// off, not as the default.
    pub(super) fn is_on(&self, name: &str, default: bool) -> bool {
        match self.text(name) {
            None => default && self.unresolved.is_none(),
            Some(text) => text == "true",
        }
    }

    /// Fails if any flag value is only known at run time.
    pub(super) fn require_resolved(&self) -> Result<(), Unreadable> {
        self.unresolved.clone().map_or(Ok(()), Err)
    }

    /// Returns the field path of a flag, whether or not it is set.
    pub(super) fn path(&self, name: &str) -> String {
        format!("{} --{name}", self.field)
    }

    pub(super) fn unreadable(&self, name: &str, accepted: &str) -> Unreadable {
        let value = self.text(name).unwrap_or_default();
        Unreadable::new(self.path(name), format!("\"{value}\""), accepted)
    }
}

/// Returns the tokens of a command line, and the prefix that marks an expansion in them. The
/// arguments of a shell are split further, as the shell would do.
fn tokenize(argv: Vec<String>) -> (Vec<String>, &'static str) {
    let shell = argv.first().and_then(|token| token.rsplit('/').next());
    if !shell.is_some_and(|name| SHELLS.contains(&name)) {
        return (argv, EXPANSION_PREFIX);
    }
    let unquote = |token: &str| token.replace(['"', '\''], "");
    let tokens = argv.iter().flat_map(|text| text.split_whitespace());
    (tokens.map(unquote).collect(), "$")
}

//! Command-line flags of a container. Arguments take precedence over environment variables named
//! after the binary and the flag.

use std::collections::BTreeMap;

use crate::fault::Unreadable;
use crate::fault::shell::SHELLS;
use crate::object::Field;

/// Prefix of a variable reference that Kubernetes expands.
const EXPANDED: &str = "$(";

/// Prefix of an argument that names a file of further arguments.
const FROM_FILE: char = '@';

const LITERAL: &str = "literal values in the manifest";

/// Flag values by name.
#[derive(Debug)]
pub(super) struct Flags {
    all: BTreeMap<String, String>,
    /// Field path of the arguments.
    field: String,
    /// Error for a value that is only known at run time.
    unsettled: Option<Unreadable>,
}

impl Flags {
    /// Reads the flags of a container, or returns `None` if it does not run `binary`.
    /// `image_matches` is true if the container uses that binary's image.
    pub(super) fn of(
        container: &Field<'_>,
        program: &str,
        image: bool,
    ) -> Result<Option<Self>, Unreadable> {
        let args = container.get("args");
        let command = container.get("command").texts()?.unwrap_or_default();
        let given = args.texts()?.unwrap_or_default();
        let (words, live) = words([command, given].concat());
        let runs = |word: &String| word.rsplit('/').next() == Some(program);
        if !image && !words.iter().any(runs) {
            return Ok(None);
        }
        let is_live = |word: &&String| word.contains(live) || word.starts_with(FROM_FILE);
        let mut flags = Self {
            all: BTreeMap::new(),
            field: args.path().to_owned(),
            unsettled: words
                .iter()
                .find(is_live)
                .map(|word| Unreadable::new(args.path(), format!("\"{word}\""), LITERAL)),
        };
        flags.variables(container, program)?;
        flags.arguments(&words);
        Ok(Some(flags))
    }

    /// Reads flags from environment variables: `BINARY_SOME_FLAG` sets `--some-flag`.
    fn variables(&mut self, container: &Field<'_>, program: &str) -> Result<(), Unreadable> {
        let prefix = format!("{}_", program.to_uppercase());
        for variable in container.get("env").items()? {
            let name = variable.get("name").text()?.unwrap_or_default();
            let Some(flag) = name.strip_prefix(&prefix) else {
                continue;
            };
            let value = variable.get("value").text()?.unwrap_or_default();
            if variable.get("valueFrom").is_set() || value.contains(EXPANDED) {
                self.unsettled = Some(variable.unreadable(LITERAL));
            }
            let flag = flag.to_lowercase().replace('_', "-");
            self.all.insert(flag, value.to_owned());
        }
        let whole = container.get("envFrom");
        if !whole.items()?.is_empty() {
            self.unsettled = Some(whole.unreadable(LITERAL));
        }
        Ok(())
    }

    /// Parses `--flag=value`, `--flag value`, `--flag` and `--no-flag`.
    fn arguments(&mut self, words: &[String]) {
        let mut words = words.iter().peekable();
        while let Some(word) = words.next() {
            let Some(flag) = word.strip_prefix("--").filter(|flag| !flag.is_empty()) else {
                continue;
            };
            let (name, value) = match (flag.split_once('='), flag.strip_prefix("no-")) {
                (Some((name, value)), _) => (name, value.to_owned()),
                (None, Some(name)) => (name, "false".to_owned()),
                (None, None) => {
                    let next = words.next_if(|next| !next.starts_with("--"));
                    (flag, next.map_or_else(|| "true".to_owned(), String::clone))
                }
            };
            self.all.insert(name.to_owned(), value);
        }
    }

    /// Returns the value of a flag. An empty value counts as unset.
    pub(super) fn text(&self, name: &str) -> Option<&str> {
        let found = self.all.get(name).map(String::as_str);
        found.filter(|text| !text.is_empty())
    }

    /// Whether a boolean flag is on. A value that is invalid or only known at run time counts as
    /// off, not as the default.
    pub(super) fn is_on(&self, name: &str, default: bool) -> bool {
        match self.text(name) {
            None => default && self.unsettled.is_none(),
            Some(text) => text == "true",
        }
    }

    /// Fails if any flag value is only known at run time.
    pub(super) fn settled(&self) -> Result<(), Unreadable> {
        self.unsettled.clone().map_or(Ok(()), Err)
    }

    /// Returns the field path of a flag, whether or not it is set.
    pub(super) fn path(&self, name: &str) -> String {
        format!("{} --{name}", self.field)
    }

    pub(super) fn unreadable(&self, name: &str, accepted: &str) -> Unreadable {
        let found = self.text(name).unwrap_or_default();
        Unreadable::new(self.path(name), format!("\"{found}\""), accepted)
    }
}

/// Returns the tokens of a command line, and the prefix that marks an expansion in them. The
/// arguments of a shell are split further, as the shell would do.
fn words(given: Vec<String>) -> (Vec<String>, &'static str) {
    let shell = given.first().and_then(|word| word.rsplit('/').next());
    if !shell.is_some_and(|name| SHELLS.contains(&name)) {
        return (given, EXPANDED);
    }
    let bare = |word: &str| word.replace(['"', '\''], "");
    let words = given.iter().flat_map(|text| text.split_whitespace());
    (words.map(bare).collect(), "$")
}

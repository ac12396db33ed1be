//! Parses shell scripts command by command.
//!
//! `brush-parser` tokenizes a script and parses its words (`syntax`); `split` groups the tokens
//! into simple commands. The crate's grammar for complete programs is not used: it rejects a script
//! for one bad line, and such a line must neither invalidate nor hide the others.

mod split;
mod syntax;

/// Replaces a value that is only known at run time. It is a valid object name and label value.
pub(super) const RUNTIME_VALUE: &str = "unresolved-value";

/// Programs that run a script.
pub(super) const SHELLS: &[&str] = &["sh", "bash", "ash", "dash", "zsh", "ksh"];

/// Programs that run their arguments as a command, each with its options that take a value.
const WRAPPERS: &[(&str, &[&str])] = &[
    ("chrt", &[]),
    ("env", &["-u"]),
    ("exec", &[]),
    ("ionice", &["-c", "-n"]),
    ("nice", &["-n"]),
    ("nohup", &[]),
    ("setsid", &[]),
    ("stdbuf", &["-i", "-o", "-e"]),
    ("sudo", &["-u"]),
    ("time", &[]),
    ("timeout", &["-s", "--signal", "-k", "--kill-after"]),
    ("xargs", &["-I", "-L", "-P", "-a", "-d", "-n"]),
];

/// Argo's executor, which runs the arguments after `--`.
const ARGO_EXECUTOR: &str = "argoexec";

/// Maximum depth of scripts within scripts: `$(…)`, `sh -c`, `eval`.
const MAX_DEPTH: usize = 6;

/// The simple commands of a script, in the order in which they would run.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Script {
    pub(super) commands: Vec<Command>,
    /// Every argument, assigned value and here-document, without quotes.
    pub(super) strings: Vec<String>,
    /// Lines and words that could not be parsed.
    pub(super) unparsed: Vec<String>,
    /// True if the commands may run in ways that the script does not show, for example through a function.
    pub(super) indirect: bool,
}

/// A simple command, without quotes, assignments and wrappers such as `timeout`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub(super) struct Command {
    /// The program and its arguments.
    pub(super) words: Vec<String>,
    /// The here-document on its standard input.
    pub(super) input: Option<String>,
    /// The duration given to a wrapping `timeout`.
    pub(super) limit: Option<String>,
    /// True inside a loop.
    pub(super) repeats: bool,
    /// True if its output is redirected to a file other than `/dev/null`.
    pub(super) writes_file: bool,
}

impl Script {
    /// Parses the text of a script.
    pub(super) fn parse(text: &str) -> Self {
        let mut script = Self::default();
        split::read(text, &mut script, Nesting::default());
        script
    }

    /// Reads the argument vector of a container.
    pub(super) fn from_argv(words: Vec<String>) -> Self {
        let mut script = Self::default();
        let command = Command { words, ..Command::default() };
        script.push(command, Nesting::default());
        script
    }

    /// Returns true if `commands` is everything that the script runs.
    pub(super) fn is_complete(&self) -> bool {
        self.unparsed.is_empty() && !self.indirect
    }

    /// Adds a command, or the commands of the script that it hands to a shell.
    fn push(&mut self, command: Command, nesting: Nesting) {
        let command = command.strip_wrappers();
        let Some(text) = command.inner_script() else {
            return self.commands.push(command);
        };
        // The script is already in `strings`; its parts would count twice.
        let strings = self.strings.len();
        self.indirect |= !is_literal(&text) || command.writes_file;
        split::read(&text, self, nesting.enter(command.repeats));
        self.strings.truncate(strings);
    }
}

/// Position of a script within others.
#[derive(Clone, Copy, Default)]
struct Nesting {
    depth: usize,
    in_loop: bool,
}

impl Nesting {
    fn enter(self, in_loop: bool) -> Self {
        Self { depth: self.depth.saturating_add(1), in_loop: self.in_loop || in_loop }
    }
}

impl Command {
    /// Returns the name of the program, without its directory.
    pub(super) fn program(&self) -> &str {
        basename(self.words.first().map_or("", String::as_str))
    }

    /// Strips leading assignments and wrappers.
    fn strip_wrappers(mut self) -> Self {
        let mut words = std::mem::take(&mut self.words).into_iter().peekable();
        let is_argo = words.peek().is_some_and(|it| basename(it) == ARGO_EXECUTOR);
        if is_argo && words.clone().any(|it| it == "--") {
            words.find(|it| it == "--");
        }
        let mut appends = false;
        loop {
            while words.next_if(|it| assigned_value(it).is_some()).is_some() {}
            let program = words.peek().map_or("", |it| basename(it));
            let Some((wrapper, value_options)) = WRAPPERS.iter().find(|row| row.0 == program)
            else {
                break;
            };
            words.next();
            while let Some(option) = words.next_if(|it| it.starts_with('-')) {
                if value_options.contains(&option.as_str()) {
                    words.next();
                }
            }
            if *wrapper == "timeout" {
                self.limit = words.next();
            }
            appends |= *wrapper == "xargs";
        }
        self.repeats |= appends;
        self.words = words.collect();
        self.words.extend(appends.then(|| RUNTIME_VALUE.to_owned()));
        self
    }

    /// Returns the script of `sh -c`, of `eval`, or of a shell that reads a here-document.
    fn inner_script(&self) -> Option<String> {
        let arguments = self.words.get(1..)?;
        if self.program() == "eval" {
            return Some(arguments.join(" "));
        }
        SHELLS.contains(&self.program()).then_some(())?;
        let mut has_command_flag = false;
        let mut arguments = arguments.iter();
        while let Some(argument) = arguments.next() {
            if !argument.starts_with(['-', '+']) {
                return has_command_flag.then(|| argument.clone());
            }
            if !argument.starts_with("--") {
                has_command_flag |= argument.contains('c');
                if argument.contains('o') {
                    arguments.next();
                }
            }
        }
        self.input.clone()
    }
}

/// Returns true if a word holds no run-time value.
pub(super) fn is_literal(word: &str) -> bool {
    !word.contains(RUNTIME_VALUE)
}

/// Returns a path without its directory.
pub(super) fn basename(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or_default()
}

/// Returns the value of `NAME=value`.
fn assigned_value(word: &str) -> Option<&str> {
    let (name, value) = word.split_once('=')?;
    let is_name = name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
    (is_name && !name.is_empty()).then_some(value)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(script: &Script) -> Vec<String> {
        let commands = script.commands.iter().filter(|it| !it.words.is_empty());
        let line = |it: &Command| it.words.join(" ").replace(RUNTIME_VALUE, "?");
        commands.map(line).collect()
    }

    #[test]
    fn scripts_are_split_into_simple_commands() {
        let cases: &[(&str, &[&str])] = &[
            ("a b; c && d | e", &["a b", "c", "d", "e"]),
            ("a \\\n b # c\n# d\ne\r\nf", &["a b", "e", "f"]),
            ("a b#c 'd $e; f' \"g h\"", &["a b#c d $e; f g h"]),
            (r#"a "{\"b\": \"\\c\"}" it\'s"#, &[r#"a {"b": "\c"} it's"#]),
            ("a > /dev/null 2>&1 || b 2 <c", &["a", "b 2"]),
            ("X=1 timeout -k 5 60 nice -n 5 env Y=2 a b", &["a b"]),
            ("a $b \"${c:-d}e\" $((1+2))", &["a ? ?e ?"]),
            ("echo \"$(date)\"; a `b`", &["date", "echo ?", "b", "a ?"]),
            ("a \"x `b c` y\"", &["b c", "a x ? y"]),
            ("X=$(a $(b)); c", &["b", "a ?", "c"]),
            ("if ! a; then b; elif c; then d; fi", &["a", "b", "c", "d"]),
            ("for i in x $(a); do b $i; done", &["a", "b ?"]),
            ("case $x in a|b) c;; (d) e;; esac; f", &["c", "e", "f"]),
            ("(a; { b; }) && c <(d)", &["a", "b", "c", "d"]),
            ("A=(a b c); d", &["d"]),
            ("a | xargs -r -n 1 b c", &["a", "b c ?"]),
            ("bash -euo pipefail -c 'a; eval \"b c\"'", &["a", "b c"]),
            ("sh <<E\na\nE\nsh file", &["a", "sh file"]),
            ("cat <<E\na\nE\nb", &["cat", "b"]),
            ("argoexec emissary --loglevel info -- a b", &["a b"]),
        ];
        for (text, expected) in cases {
            let script = Script::parse(text);
            assert_eq!(lines(&script), *expected, "{text}");
            assert!(script.is_complete(), "{text}");
        }
    }

    #[test]
    fn an_unparsable_line_does_not_hide_the_others() {
        for bad in ["echo it's", "echo \"a", "echo $(a", "echo `a", "echo ${a"] {
            let script = Script::parse(&format!("a 'x\ny'\n{bad}\nb \\\n c\n"));
            assert_eq!(lines(&script), ["a x\ny", "b c"], "{bad}");
            assert_eq!(script.unparsed, [format!("{bad}\n")]);
        }
    }

    #[test]
    fn functions_and_computed_scripts_make_a_script_incomplete() {
        for text in ["f() { a; }", "function f { a; }", "sh -c \"a $X\""] {
            let script = Script::parse(text);
            assert_eq!(script.commands.last().unwrap().program(), "a", "{text}");
            assert!(!script.is_complete(), "{text}");
        }
    }

    #[test]
    fn commands_in_loops_repeat() {
        let script = Script::parse("a; while b; do sh -c c; echo $(d); done; e");
        let repeats = script.commands.iter().map(|it| it.repeats);
        assert!(repeats.eq([false, true, true, true, true, false]));
    }

    #[test]
    fn here_documents_timeouts_and_redirections_are_recorded() {
        let last = |text: &str| Script::parse(text).commands.pop().unwrap();
        let input = |text: &str| last(text).input.map(|it| it.replace(RUNTIME_VALUE, "?"));
        assert_eq!(input("a <<'E'\nx: $Y\nE").unwrap(), "x: $Y\n");
        assert_eq!(input("cat <<E | a\nx: \"$Y\"\nE").unwrap(), "x: \"?\"\n");
        assert_eq!(input("a <<<'x y'").unwrap(), "x y");
        assert_eq!(input("sed s/x/y/ <<E | a\nx\nE"), None);
        assert_eq!(last("timeout 60 a").limit.as_deref(), Some("60"));
        assert!(last("echo b > /proc/sysrq-trigger").writes_file);
        assert!(!last("a >/dev/null 2>&1").writes_file);
    }

    #[test]
    fn deeply_nested_input_is_reported_as_unparsed() {
        for opener in ["$(", "\"$(", "${a:-", "${a[", "$((", "$[", "eval "] {
            for depth in [40, 20_000] {
                let script = Script::parse(&format!("{}\nb\n", opener.repeat(depth)));
                assert!(!script.is_complete(), "{opener}");
                assert_eq!(script.commands.last().unwrap().program(), "b", "{opener}");
            }
        }
        let closed = format!("a {}b{}", "\"$(".repeat(60), ")\"".repeat(60));
        assert!(!Script::parse(&closed).is_complete());
    }
}

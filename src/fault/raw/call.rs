//! A call of kubectl: its words, and what its flags choose.

use std::time::Duration;

use crate::calendar::parse_duration;
use crate::fault::Namespaces;
use crate::fault::shell::is_literal;
use crate::selector::LabelSelector;
use crate::selector_text;

/// Flags with a value that chooses what is hit, or where, or whether anything is, when, and how hard.
const CHOOSING: &[(&str, &str)] = &[
    ("-n", "namespace"),
    ("--namespace", "namespace"),
    ("-l", "selector"),
    ("--selector", "selector"),
    ("--field-selector", "fields"),
    ("--dry-run", "dry-run"),
    ("-f", "file"),
    ("--filename", "file"),
    ("-p", "patch"),
    ("--patch", "patch"),
    ("--replicas", "replicas"),
    ("--timeout", "timeout"),
    ("--grace-period", "grace"),
];
/// Flags with a value that chooses nothing.
const VALUED: &[&str] = &[
    "--current-replicas",
    "--field-manager",
    "--output",
    "--pod-selector",
    "--request-timeout",
    "--resource-version",
    "--skip-wait-for-delete-timeout",
    "--subresource",
    "--type",
    "--v",
    "-o",
    "-v",
];
/// Flags with a value that choose another cluster, or another account than that of the pod.
const ELSEWHERE: &[&str] = &[
    "--cluster",
    "--context",
    "--kubeconfig",
    "--server",
    "--token",
    "--user",
];
/// Flags without a value that choose nothing.
const PLAIN: &[&str] = &[
    "--delete-emptydir-data",
    "--delete-local-data",
    "--disable-eviction",
    "--ignore-daemonsets",
    "--ignore-not-found",
    "--insecure-skip-tls-verify",
    "--overwrite",
    "--recursive",
    "--server-side",
    "--wait",
    "-R",
];

/// Flags with which a command tells of changes for as long as it is let.
const FOLLOWING: &[&str] = &["--follow", "--watch", "--watch-only", "-w"];

/// How long `wait` waits where it does not say.
const WAIT: Duration = Duration::from_secs(30);

/// The values of `--dry-run` with which nothing is done. It takes those of a switch too: `false` is no dry run.
const DRY: &[&str] = &["client", "server", "true"];

/// Which pods count as hit when a command's selection cannot be followed exactly.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reach {
    /// All that it may select: the worst case.
    Possible,
    /// Only those that it is known to select: the evidence.
    Certain,
}

/// A call, its flags taken apart.
pub(super) struct Call<'c> {
    /// What is no flag.
    pub(super) words: Vec<String>,
    /// In which namespaces.
    pub(super) namespaces: Namespaces,
    /// Of which labels.
    pub(super) selector: Option<LabelSelector>,
    /// Of which fields.
    pub(super) fields: Option<String>,
    /// Whether all there are of a kind are meant.
    pub(super) all: bool,
    /// What is read from a file.
    pub(super) file: Option<String>,
    /// What is changed.
    pub(super) patch: Option<String>,
    /// How many pods are left.
    pub(super) keeps: Option<u32>,
    /// What becomes of the pods of an owner that is deleted.
    pub(super) cascade: Option<String>,
    /// How long it waits.
    timeout: Option<String>,
    /// How long pods have to stop.
    pub(super) haste: Haste,
    /// Whether nothing is done.
    pub(super) dry: bool,
    /// Whether every flag is known.
    pub(super) told: bool,
    /// Which pods count as hit.
    pub(super) reach: Reach,
    /// Where it stands.
    pub(super) field: &'c str,
}

impl<'c> Call<'c> {
    /// Takes the words behind `kubectl` apart; `None` where a flag lacks its value, or where an unknown one may have
    /// taken the word that looks like the command. In `namespace` is what names none, in any where that is empty.
    pub(super) fn read(namespace: &str, words: &[String], field: &'c str) -> Option<Self> {
        let mut call = Self {
            words: Vec::new(),
            namespaces: Namespaces::of(namespace),
            selector: None,
            fields: None,
            all: false,
            file: None,
            patch: None,
            keeps: None,
            cascade: None,
            timeout: None,
            haste: Haste::default(),
            dry: false,
            told: true,
            reach: Reach::Possible,
            field,
        };
        let mut everywhere = false;
        let mut words = words.iter();
        while let Some(word) = words.next() {
            if !word.starts_with('-') || word == "-" {
                call.words.push(word.clone());
                continue;
            }
            let (flag, value) = parted(word);
            call.told &= takes_value(flag) || is_resolved(word);
            match flag {
                "-A" | "--all-namespaces" => everywhere = true,
                "--all" => call.all = value != Some("false"),
                "--force" => call.haste.forces = value != Some("false"),
                "--now" => call.haste.now = value != Some("false"),
                _ if PLAIN.contains(&flag) => {}
                // Of logs: those of the container before, and those to come. Neither takes a value.
                "-p" | "-f" if call.words.first().is_some_and(|verb| verb == "logs") => {}
                // On its own it is the safe one.
                "--dry-run" if value.is_none() => call.dry = true,
                // It never takes the next word.
                "--cascade" => call.cascade = value.map(str::to_owned),
                _ if !takes_value(flag) && value.is_none() && call.words.is_empty() => return None,
                _ if !takes_value(flag) => call.told = false,
                _ => {
                    let value = match value {
                        Some(value) => value.to_owned(),
                        None => words.next()?.clone(),
                    };
                    call.told &= call.choose(flag, value).is_some();
                }
            }
        }
        // A namespace that is named as well does not narrow it, wherever it stands.
        if everywhere {
            call.namespaces = Namespaces::All;
        }
        Some(call)
    }

    fn choose(&mut self, flag: &str, value: String) -> Option<()> {
        let Some((_, what)) = CHOOSING.iter().find(|row| row.0 == flag) else {
            return is_idle(flag).then_some(());
        };
        match *what {
            // Neither changes what is hit.
            "timeout" => self.timeout = Some(value),
            "grace" if !is_resolved(&value) => {}
            _ if !is_resolved(&value) => return None,
            "namespace" if is_name(&value) => self.namespaces = Namespaces::Named(vec![value]),
            "selector" => self.selector = Some(selector_text::parse(&value).ok()?),
            "fields" => self.fields = Some(value),
            "dry-run" => self.dry = DRY.contains(&value.as_str()),
            "file" => self.file = Some(value),
            "patch" => self.patch = Some(value),
            "replicas" => self.keeps = Some(value.parse().ok()?),
            "grace" => self.haste.seconds = u64::try_from(value.parse::<i64>().ok()?).ok(),
            _ => return None,
        }
        Some(())
    }
}

/// What flags say of the time that pods have to stop.
#[derive(Default)]
pub(super) struct Haste {
    /// So many; below zero it is the pods' own matter, as where nothing is said.
    seconds: Option<u64>,
    now: bool,
    forces: bool,
}

impl Haste {
    /// The time of pods that are deleted. Nothing but `--force` makes it none: a client turns any other 0 into 1.
    pub(super) fn of_deleted(&self) -> Option<Duration> {
        let said = self.seconds.or(self.now.then_some(1));
        let seconds = if self.forces {
            Some(said.unwrap_or(0))
        } else {
            said.map(|it| it.max(1))
        };
        seconds.map(Duration::from_secs)
    }

    /// The time of pods that are drained from a node. There, `--force` only takes those without an owner along.
    pub(super) fn of_drained(&self) -> Option<Duration> {
        self.seconds.map(Duration::from_secs)
    }
}

/// How long a command waits for something to become of others; `None` for as long as that takes.
pub(super) fn waits(command: &[String]) -> Option<Duration> {
    let words = command.get(1..).unwrap_or_default();
    let Some(call) = Call::read("", words, "") else {
        return Some(Duration::ZERO);
    };
    let limit = call.timeout.as_deref().map(|it| parse_duration(it).ok());
    let has = |flags: &[&str]| words.iter().any(|it| flags.contains(&parted(it).0));
    let verb: Vec<&str> = call.words.iter().map(String::as_str).collect();
    match verb.as_slice() {
        ["wait", ..] => limit.unwrap_or(Some(WAIT)),
        // Nothing is no limit here.
        ["rollout", "status", ..] => limit.flatten().filter(|it| !it.is_zero()),
        ["logs", ..] if has(&["-f"]) => None,
        _ => (!has(FOLLOWING)).then_some(Duration::ZERO),
    }
}

fn takes_value(flag: &str) -> bool {
    is_idle(flag) || CHOOSING.iter().any(|row| row.0 == flag)
}

/// Whether the value of a flag says nothing of what is hit.
fn is_idle(flag: &str) -> bool {
    VALUED.contains(&flag) || ELSEWHERE.contains(&flag)
}

/// Whether a word is a flag by which a client leaves the account of its pod.
pub(super) fn leads_elsewhere(word: &str) -> bool {
    ELSEWHERE.contains(&parted(word).0)
}

/// Returns true if a word is a flag that may select another cluster.
pub(super) fn selects_cluster(word: &str) -> bool {
    leads_elsewhere(word) && !["--token", "--user"].contains(&parted(word).0)
}

/// Returns true if a word holds no run-time value, neither a shell's nor the kubelet's `$(NAME)`.
pub(super) fn is_resolved(word: &str) -> bool {
    is_literal(word) && !word.contains("$(")
}

/// A flag and the value that is written with it.
fn parted(word: &str) -> (&str, Option<&str>) {
    if let Some((flag, value)) = word.split_once('=')
        && (flag.starts_with("--") || flag.len() == 2)
    {
        return (flag, Some(value));
    }
    match word.split_at_checked(2) {
        Some((flag, value)) if !word.starts_with("--") && !value.is_empty() => (flag, Some(value)),
        Some(_) | None => (word, None),
    }
}

/// Whether a word is a name, and nothing else.
pub(super) fn is_name(text: &str) -> bool {
    let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-.".contains(c);
    !text.is_empty() && text.chars().all(plain) && is_literal(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(text: &str) -> Vec<String> {
        text.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn a_value_that_is_not_understood_leaves_a_call_untold() {
        let is_told = |text: &str| Call::read("db", &words(text), "").unwrap().told;
        assert!(is_told("scale --replicas 0"));
        assert!(!is_told("scale --replicas none"));
        assert!(is_told("delete pod pg-0 -n db"));
        assert!(!is_told("delete pod pg-0 -n $HOME"));
    }

    #[test]
    fn an_unknown_flag_takes_no_word_behind_the_command_and_perhaps_the_command() {
        let call = Call::read("db", &words("get --show-labels pods"), "").unwrap();
        assert_eq!(call.words, ["get", "pods"]);
        assert!(!call.told);
        assert!(Call::read("db", &words("--unknown get pods"), "").is_none());
    }

    #[test]
    fn a_value_is_written_with_its_flag_in_three_ways() {
        for (word, flag, value) in [
            ("--selector=app=pg", "--selector", Some("app=pg")),
            ("-n=db", "-n", Some("db")),
            ("-lapp=pg", "-l", Some("app=pg")),
            ("-l", "-l", None),
            ("--all", "--all", None),
        ] {
            assert_eq!(parted(word), (flag, value), "{word}");
        }
    }

    #[test]
    fn a_name_is_not_empty_and_nothing_a_shell_would_work_out() {
        assert!(is_name("pg-0.db"));
        for text in ["", "$POD", "pg-*"] {
            assert!(!is_name(text), "{text:?}");
        }
    }

    #[test]
    fn a_dry_run_without_a_value_does_not_take_the_next_word() {
        let call = Call::read("db", &words("delete --dry-run pod pg-0"), "").unwrap();
        assert!(call.dry);
        assert_eq!(call.words, ["delete", "pod", "pg-0"]);
    }

    #[test]
    fn only_by_force_is_a_pod_deleted_without_time_to_stop() {
        for (flags, seconds) in [
            ("--wait=false", None),
            ("--grace-period=-1", None),
            ("--grace-period 30", Some(30)),
            ("--grace-period=0", Some(1)),
            ("--now", Some(1)),
            ("--force", Some(0)),
            ("--force=false", None),
            ("--force --grace-period=0", Some(0)),
            ("--grace-period 0 --force", Some(0)),
        ] {
            let call = Call::read("db", &words(&format!("delete pod pg-0 {flags}")), "").unwrap();
            assert_eq!(
                call.haste.of_deleted(),
                seconds.map(Duration::from_secs),
                "{flags}"
            );
            assert_eq!(call.words, ["delete", "pod", "pg-0"], "{flags}");
            assert!(call.told, "{flags}");
        }
    }

    #[test]
    fn a_drain_gives_pods_the_time_that_it_says_whether_forced_or_not() {
        let grace = |flags: &str| {
            let call = Call::read("db", &words(&format!("drain n1 {flags}")), "").unwrap();
            call.haste.of_drained()
        };
        assert_eq!(grace("--force"), None);
        assert_eq!(grace("--grace-period=0"), Some(Duration::ZERO));
    }

    #[test]
    fn logs_end_unless_they_are_followed() {
        assert_eq!(waits(&words("kubectl logs pg-0")), Some(Duration::ZERO));
        assert_eq!(waits(&words("kubectl logs -f pg-0")), None);
        assert_eq!(waits(&words("kubectl logs pg-0 -f")), None);
        assert_eq!(waits(&words("kubectl logs pg-0 -f=true")), None);
    }

    #[test]
    fn a_rollout_is_waited_for_until_it_is_over_unless_a_limit_is_set() {
        let waited = |flags: &str| waits(&words(&format!("kubectl rollout status sts/pg{flags}")));
        assert_eq!(waited(" --timeout=5m"), Some(Duration::from_mins(5)));
        assert_eq!(waited(" --timeout=0s"), None);
        assert_eq!(waited(""), None);
    }
}

//! Parses the arguments and flags of a kubectl call.

use std::time::Duration;

use crate::calendar::parse_duration;
use crate::fault::Namespaces;
use crate::fault::shell::is_literal;
use crate::selector::LabelSelector;
use crate::selector_text;

/// Value flags that affect the targets, namespace, timing or intensity, or whether the call has any
/// effect.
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
/// Value flags that do not affect the outcome.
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
/// Value flags that select another cluster, or an identity other than the pod's ServiceAccount.
const ELSEWHERE: &[&str] = &[
    "--cluster",
    "--context",
    "--kubeconfig",
    "--server",
    "--token",
    "--user",
];
/// Boolean flags that do not affect the outcome.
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

/// Flags that make a command stream changes until it is stopped.
const FOLLOWING: &[&str] = &["--follow", "--watch", "--watch-only", "-w"];

/// Default timeout of `kubectl wait`.
const WAIT: Duration = Duration::from_secs(30);

/// Values of `--dry-run` that make the call a no-op. The flag also accepts booleans, and `false` is
/// not a dry run.
const DRY: &[&str] = &["client", "server", "true"];

/// Determines the pods that count as hit when a command's selection cannot be resolved exactly.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Reach {
    /// All that it may select: the worst case.
    Possible,
    /// Only those that it is known to select: the evidence.
    Certain,
}

/// A parsed kubectl call.
pub(super) struct Call<'c> {
    /// Positional arguments.
    pub(super) words: Vec<String>,
    /// Namespaces from `--namespace` or `--all-namespaces`, or else the default.
    pub(super) namespaces: Namespaces,
    /// Value of `--selector`.
    pub(super) selector: Option<LabelSelector>,
    /// Value of `--field-selector`.
    pub(super) fields: Option<String>,
    /// True if all objects of the kind are selected.
    pub(super) all: bool,
    /// Value of `--filename`.
    pub(super) file: Option<String>,
    /// Value of `--patch`.
    pub(super) patch: Option<String>,
    /// Value of `--replicas`.
    pub(super) keeps: Option<u32>,
    /// Value of `--cascade`.
    pub(super) cascade: Option<String>,
    /// Value of `--timeout`.
    timeout: Option<String>,
    /// Flags that set the grace period.
    pub(super) haste: Haste,
    /// True for a dry run.
    pub(super) dry: bool,
    /// True if every flag and its value was understood.
    pub(super) told: bool,
    /// Determines which pods count as hit.
    pub(super) reach: Reach,
    /// Path of the field that contains the call.
    pub(super) field: &'c str,
}

impl<'c> Call<'c> {
    /// Parses the arguments after `kubectl`. `namespace` is the default; if it is empty, any
    /// namespace may be meant.
    ///
    /// Returns `None` if a flag lacks its value, or if an unknown flag may have consumed the
    /// argument that looks like the subcommand.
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
                // For `logs` these mean `--previous` and `--follow`, which take no value.
                "-p" | "-f" if call.words.first().is_some_and(|verb| verb == "logs") => {}
                // Without a value it is a dry run.
                "--dry-run" if value.is_none() => call.dry = true,
                // It never consumes the next argument.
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
        // `--all-namespaces` overrides `--namespace` in either order.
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
            // Neither flag changes the targets.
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

/// Flags that set the grace period of pods.
#[derive(Default)]
pub(super) struct Haste {
    /// Value of `--grace-period`; `None` if unset or negative, so that the pod's own setting
    /// applies.
    seconds: Option<u64>,
    now: bool,
    forces: bool,
}

impl Haste {
    /// Returns the grace period of `kubectl delete`. Only `--force` makes it zero: kubectl
    /// otherwise turns 0 into 1.
    pub(super) fn of_deleted(&self) -> Option<Duration> {
        let said = self.seconds.or(self.now.then_some(1));
        let seconds = if self.forces {
            Some(said.unwrap_or(0))
        } else {
            said.map(|it| it.max(1))
        };
        seconds.map(Duration::from_secs)
    }

    /// Returns the grace period of `kubectl drain`, for which `--force` only adds pods without an
    /// owner.
    pub(super) fn of_drained(&self) -> Option<Duration> {
        self.seconds.map(Duration::from_secs)
    }
}

/// Returns how long a kubectl command may block; `None` if that has no bound.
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
        // Here a timeout of zero means no limit.
        ["rollout", "status", ..] => limit.flatten().filter(|it| !it.is_zero()),
        ["logs", ..] if has(&["-f"]) => None,
        _ => (!has(FOLLOWING)).then_some(Duration::ZERO),
    }
}

fn takes_value(flag: &str) -> bool {
    is_idle(flag) || CHOOSING.iter().any(|row| row.0 == flag)
}

/// Returns true for a value flag that does not affect the targets.
fn is_idle(flag: &str) -> bool {
    VALUED.contains(&flag) || ELSEWHERE.contains(&flag)
}

/// Returns true for a flag that makes kubectl use an identity other than the pod's ServiceAccount.
pub(super) fn leads_elsewhere(word: &str) -> bool {
    ELSEWHERE.contains(&parted(word).0)
}

/// Returns true for a flag that may select another cluster.
pub(super) fn selects_cluster(word: &str) -> bool {
    leads_elsewhere(word) && !["--token", "--user"].contains(&parted(word).0)
}

/// Returns true if a word holds no run-time value, neither a shell's nor the kubelet's `$(NAME)`.
pub(super) fn is_resolved(word: &str) -> bool {
    is_literal(word) && !word.contains("$(")
}

/// Splits an argument into the flag and its attached value.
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

/// Returns true if a string is a literal object name.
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

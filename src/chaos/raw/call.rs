//! Parses the arguments and flags of a kubectl call.

use std::time::Duration;

use crate::base::calendar::parse_duration;
use crate::base::selector::LabelSelector;
use crate::base::selector_text;
use crate::chaos::Namespaces;
use crate::chaos::shell::is_literal;

/// Value flags that affect the targets, namespace, timing or intensity, or whether the call has any
/// effect.
const SIGNIFICANT_FLAGS: &[(&str, &str)] = &[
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
const IGNORED_VALUE_FLAGS: &[&str] = &[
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
const KUBECONFIG_FLAGS: &[&str] =
    &["--cluster", "--context", "--kubeconfig", "--server", "--token", "--user"];
/// Boolean flags that do not affect the outcome.
const IGNORED_BOOL_FLAGS: &[&str] = &[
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
const STREAMING_FLAGS: &[&str] = &["--follow", "--watch", "--watch-only", "-w"];

/// Default timeout of `kubectl wait`.
const DEFAULT_WAIT_TIMEOUT: Duration = Duration::from_secs(30);

/// Values of `--dry-run` that make the call a no-op. The flag also accepts booleans, and `false` is
/// not a dry run.
const DRY_RUN_VALUES: &[&str] = &["client", "server", "true"];

/// Determines the pods that count as hit when a command's selection cannot be resolved exactly.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Certainty {
    /// All that it may select: the worst case.
    Possible,
    /// Only those that it is known to select: the evidence.
    Certain,
}

/// A parsed kubectl call.
pub(super) struct KubectlCall<'c> {
    /// Positional arguments.
    pub(super) positional: Vec<String>,
    /// Namespaces from `--namespace` or `--all-namespaces`, or else the default.
    pub(super) namespaces: Namespaces,
    /// Value of `--selector`.
    pub(super) selector: Option<LabelSelector>,
    /// Value of `--field-selector`.
    pub(super) field_selector: Option<String>,
    /// True if all objects of the kind are selected.
    pub(super) all: bool,
    /// Value of `--filename`.
    pub(super) file: Option<String>,
    /// Value of `--patch`.
    pub(super) patch: Option<String>,
    /// Value of `--replicas`.
    pub(super) replicas: Option<u32>,
    /// Value of `--cascade`.
    pub(super) cascade: Option<String>,
    /// Value of `--timeout`.
    timeout: Option<String>,
    /// Flags that set the grace period.
    pub(super) grace: GracePeriodFlags,
    /// True for a dry run.
    pub(super) dry_run: bool,
    /// True if every flag and its value was understood.
    pub(super) understood: bool,
    /// Determines which pods count as hit.
    pub(super) certainty: Certainty,
    /// Path of the field that contains the call.
    pub(super) field: &'c str,
}

impl<'c> KubectlCall<'c> {
    /// Parses the arguments after `kubectl`. `namespace` is the default; if it is empty, any
    /// namespace may be meant.
    ///
    /// Returns `None` if a flag lacks its value, or if an unknown flag may have consumed the
    /// argument that looks like the subcommand.
    pub(super) fn parse(namespace: &str, args: &[String], field: &'c str) -> Option<Self> {
        let mut call = Self {
            positional: Vec::new(),
            namespaces: Namespaces::of(namespace),
            selector: None,
            field_selector: None,
            all: false,
            file: None,
            patch: None,
            replicas: None,
            cascade: None,
            timeout: None,
            grace: GracePeriodFlags::default(),
            dry_run: false,
            understood: true,
            certainty: Certainty::Possible,
            field,
        };
        let mut all_namespaces = false;
        let mut args = args.iter();
        while let Some(arg) = args.next() {
            if !arg.starts_with('-') || arg == "-" {
                call.positional.push(arg.clone());
                continue;
            }
            let (flag, value) = split_flag(arg);
            call.understood &= takes_value(flag) || is_resolved(arg);
            match flag {
                "-A" | "--all-namespaces" => all_namespaces = true,
                "--all" => call.all = value != Some("false"),
                "--force" => call.grace.force = value != Some("false"),
                "--now" => call.grace.now = value != Some("false"),
                _ if IGNORED_BOOL_FLAGS.contains(&flag) => {}
                // For `logs` these mean `--previous` and `--follow`, which take no value.
                "-p" | "-f" if call.positional.first().is_some_and(|verb| verb == "logs") => {}
                // Without a value it is a dry run.
                "--dry-run" if value.is_none() => call.dry_run = true,
                // It never consumes the next argument.
                "--cascade" => call.cascade = value.map(str::to_owned),
                _ if !takes_value(flag) && value.is_none() && call.positional.is_empty() => {
                    return None;
                }
                _ if !takes_value(flag) => call.understood = false,
                _ => {
                    let value = match value {
                        Some(value) => value.to_owned(),
                        None => args.next()?.clone(),
                    };
                    call.understood &= call.set_flag(flag, value).is_some();
                }
            }
        }
        // `--all-namespaces` overrides `--namespace` in either order.
        if all_namespaces {
            call.namespaces = Namespaces::All;
        }
        Some(call)
    }

    fn set_flag(&mut self, flag: &str, value: String) -> Option<()> {
        let Some((_, setting)) = SIGNIFICANT_FLAGS.iter().find(|row| row.0 == flag) else {
            return is_ignored_flag(flag).then_some(());
        };
        match *setting {
            // Neither flag changes the targets.
            "timeout" => self.timeout = Some(value),
            "grace" if !is_resolved(&value) => {}
            _ if !is_resolved(&value) => return None,
            "namespace" if is_name(&value) => self.namespaces = Namespaces::Named(vec![value]),
            "selector" => self.selector = Some(selector_text::parse(&value).ok()?),
            "fields" => self.field_selector = Some(value),
            "dry-run" => self.dry_run = DRY_RUN_VALUES.contains(&value.as_str()),
            "file" => self.file = Some(value),
            "patch" => self.patch = Some(value),
            "replicas" => self.replicas = Some(value.parse().ok()?),
            "grace" => self.grace.seconds = u64::try_from(value.parse::<i64>().ok()?).ok(),
            _ => return None,
        }
        Some(())
    }
}

/// Flags that set the grace period of pods.
#[derive(Default)]
pub(super) struct GracePeriodFlags {
    /// Value of `--grace-period`; `None` if unset or negative, so that the pod's own setting
    /// applies.
    seconds: Option<u64>,
    now: bool,
    force: bool,
}

impl GracePeriodFlags {
    /// Returns the grace period of `kubectl delete`. Only `--force` makes it zero: kubectl
    /// otherwise turns 0 into 1.
    pub(super) fn for_delete(&self) -> Option<Duration> {
        let requested = self.seconds.or(self.now.then_some(1));
        let seconds =
            if self.force { Some(requested.unwrap_or(0)) } else { requested.map(|it| it.max(1)) };
        seconds.map(Duration::from_secs)
    }

    /// Returns the grace period of `kubectl drain`, for which `--force` only adds pods without an
    /// owner.
    pub(super) fn for_drain(&self) -> Option<Duration> {
        self.seconds.map(Duration::from_secs)
    }
}

/// Returns how long a kubectl command may block; `None` if that has no bound.
pub(super) fn blocking_time(command: &[String]) -> Option<Duration> {
    let args = command.get(1..).unwrap_or_default();
    let Some(call) = KubectlCall::parse("", args, "") else {
        return Some(Duration::ZERO);
    };
    let timeout = call.timeout.as_deref().map(|it| parse_duration(it).ok());
    let has = |flags: &[&str]| args.iter().any(|it| flags.contains(&split_flag(it).0));
    let positional: Vec<&str> = call.positional.iter().map(String::as_str).collect();
    match positional.as_slice() {
        ["wait", ..] => timeout.unwrap_or(Some(DEFAULT_WAIT_TIMEOUT)),
        // Here a timeout of zero means no limit.
        ["rollout", "status", ..] => timeout.flatten().filter(|it| !it.is_zero()),
        ["logs", ..] if has(&["-f"]) => None,
        _ => (!has(STREAMING_FLAGS)).then_some(Duration::ZERO),
    }
}

fn takes_value(flag: &str) -> bool {
    is_ignored_flag(flag) || SIGNIFICANT_FLAGS.iter().any(|row| row.0 == flag)
}

/// Returns true for a value flag that does not affect the targets.
fn is_ignored_flag(flag: &str) -> bool {
    IGNORED_VALUE_FLAGS.contains(&flag) || KUBECONFIG_FLAGS.contains(&flag)
}

/// Returns true for a flag that makes kubectl use an identity other than the pod's ServiceAccount.
pub(super) fn changes_identity(arg: &str) -> bool {
    KUBECONFIG_FLAGS.contains(&split_flag(arg).0)
}

/// Returns true for a flag that may select another cluster.
pub(super) fn selects_cluster(arg: &str) -> bool {
    changes_identity(arg) && !["--token", "--user"].contains(&split_flag(arg).0)
}

/// Returns true if a word holds no run-time value, neither a shell's nor the kubelet's `$(NAME)`.
pub(super) fn is_resolved(arg: &str) -> bool {
    is_literal(arg) && !arg.contains("$(")
}

/// Splits an argument into the flag and its attached value.
fn split_flag(arg: &str) -> (&str, Option<&str>) {
    if let Some((flag, value)) = arg.split_once('=')
        && (flag.starts_with("--") || flag.len() == 2)
    {
        return (flag, Some(value));
    }
    match arg.split_at_checked(2) {
        Some((flag, value)) if !arg.starts_with("--") && !value.is_empty() => (flag, Some(value)),
        Some(_) | None => (arg, None),
    }
}

/// Returns true if a string is a literal object name.
pub(super) fn is_name(text: &str) -> bool {
    let is_name_char = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || "-.".contains(c);
    !text.is_empty() && text.chars().all(is_name_char) && is_literal(text)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn words(text: &str) -> Vec<String> {
        text.split(' ').map(str::to_owned).collect()
    }

    #[test]
    fn invalid_flag_value_marks_the_call_as_not_understood() {
        let is_understood =
            |text: &str| KubectlCall::parse("db", &words(text), "").unwrap().understood;
        assert!(is_understood("scale --replicas 0"));
        assert!(!is_understood("scale --replicas none"));
        assert!(is_understood("delete pod pg-0 -n db"));
        assert!(!is_understood("delete pod pg-0 -n $HOME"));
    }

    #[test]
    fn unknown_flag_is_ambiguous_only_before_the_subcommand() {
        let call = KubectlCall::parse("db", &words("get --show-labels pods"), "").unwrap();
        assert_eq!(call.positional, ["get", "pods"]);
        assert!(!call.understood);
        assert!(KubectlCall::parse("db", &words("--unknown get pods"), "").is_none());
    }

    #[test]
    fn attached_flag_values_are_split_in_all_three_forms() {
        for (arg, flag, value) in [
            ("--selector=app=pg", "--selector", Some("app=pg")),
            ("-n=db", "-n", Some("db")),
            ("-lapp=pg", "-l", Some("app=pg")),
            ("-l", "-l", None),
            ("--all", "--all", None),
        ] {
            assert_eq!(split_flag(arg), (flag, value), "{arg}");
        }
    }

    #[test]
    fn name_is_non_empty_and_free_of_shell_expansions() {
        assert!(is_name("pg-0.db"));
        for text in ["", "$POD", "pg-*"] {
            assert!(!is_name(text), "{text:?}");
        }
    }

    #[test]
    fn bare_dry_run_does_not_consume_the_next_argument() {
        let call = KubectlCall::parse("db", &words("delete --dry-run pod pg-0"), "").unwrap();
        assert!(call.dry_run);
        assert_eq!(call.positional, ["delete", "pod", "pg-0"]);
    }

    #[test]
    fn delete_has_zero_grace_period_only_with_force() {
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
            let call =
                KubectlCall::parse("db", &words(&format!("delete pod pg-0 {flags}")), "").unwrap();
            assert_eq!(call.grace.for_delete(), seconds.map(Duration::from_secs), "{flags}");
            assert_eq!(call.positional, ["delete", "pod", "pg-0"], "{flags}");
            assert!(call.understood, "{flags}");
        }
    }

    #[test]
    fn drain_grace_period_ignores_force() {
        let grace = |flags: &str| {
            let call = KubectlCall::parse("db", &words(&format!("drain n1 {flags}")), "").unwrap();
            call.grace.for_drain()
        };
        assert_eq!(grace("--force"), None);
        assert_eq!(grace("--grace-period=0"), Some(Duration::ZERO));
    }

    #[test]
    fn logs_blocks_only_with_follow() {
        assert_eq!(blocking_time(&words("kubectl logs pg-0")), Some(Duration::ZERO));
        assert_eq!(blocking_time(&words("kubectl logs -f pg-0")), None);
        assert_eq!(blocking_time(&words("kubectl logs pg-0 -f")), None);
        assert_eq!(blocking_time(&words("kubectl logs pg-0 -f=true")), None);
    }

    #[test]
    fn rollout_status_blocks_unless_it_has_a_timeout() {
        let waited =
            |flags: &str| blocking_time(&words(&format!("kubectl rollout status sts/pg{flags}")));
        assert_eq!(waited(" --timeout=5m"), Some(Duration::from_mins(5)));
        assert_eq!(waited(" --timeout=0s"), None);
        assert_eq!(waited(""), None);
    }
}

//! Output and exit codes of the command line.

use std::fmt::Write as _;
use std::process::Stdio;

use crate::support::command::{CommandOutput, TempDir, firebreak_command};
use crate::support::shop::{LEDGER, POLICY, assert_output, kill_half, pod_failure, shop};

#[test]
fn denial_text_output() {
    let chart =
        format!("{LEDGER}---\n{POLICY}---\n# Source: shop/templates/chaos.yaml\n{}", kill_half());
    let ended = TempDir::with(&[("chart.yaml", &chart)]).run(&["check", "chart.yaml"]);
    let expected = "\
chart.yaml:25: PodChaos payments/kill-half is denied
  it can hit 6 of 10 pods of StatefulSet payments/ledger for 5m (mode fixed-percent, value \"60\")
    for example ledger-0, ledger-1, ledger-2, ledger-3, ledger-4 and 1 more

  BudgetExceeded    policies baseline, production, limit respectBudgets: disrupting 6 pods exceeds the limit \
of 2 set by PodDisruptionBudget payments/ledger
  MaxShareExceeded  policy production, limit maxSharePercent: 60% of StatefulSet payments/ledger \
(6 of 10 pods) exceeds the limit of 25%
                    for both, at spec.value: reduce the value to 20 or less
  MaxShareExceeded  policy baseline, limit maxSharePercent: 60% of StatefulSet payments/ledger \
(6 of 10 pods) exceeds the limit of 50%
                    at spec.value: reduce the value to 50 or less

  the request would be allowed with spec.value: \"20\"
  for an exception, `firebreak exempt chart.yaml --for 2h --reason TEXT` prints an Exemption

  warning: pods were inferred from manifests and assumed to be healthy

`firebreak explain BudgetExceeded` says more about a reason.
policies: baseline-system, baseline (built in); production (from the repository)
no database, and no chaos: PodDisruptionBudget 1, StatefulSet 1
3 read: 1 denied, 0 allowed, 2 no database
";
    assert_eq!(ended.out, expected);
    assert_eq!((ended.code, ended.err.as_str()), (Some(1), ""));
}

#[test]
fn kinds_lists_every_supported_kind() {
    let shop = shop();
    let ended = shop.run(&["kinds"]);
    for (group, kind) in firebreak::chaos::kinds() {
        let (kind, group) = match (kind, group) {
            ("*", group) => ("every other kind", format!("{group}: denied")),
            (kind, "") => (kind, "(core)".to_owned()),
            (kind, group) => (kind, group.to_owned()),
        };
        assert_output(&ended, 0, &[&format!("  {kind:<25} {group}\n")]);
    }
    assert_output(&ended, 0, &["specs are not read\n  chaos.datadoghq.com, chaosmeta.io, "]);
    for family in firebreak::model::inventory::families() {
        assert_output(&ended, 0, &[&format!("  {:<26}{} ", family.kind, family.group)]);
    }
    let report = shop.run(&["kinds", "--format", "json"]).json();
    let rows = report["chaos"].as_array().map(Vec::len);
    assert_eq!(rows, Some(firebreak::chaos::kinds().count()));
    assert_eq!(report["databases"][0]["kind"], "PerconaXtraDBCluster");
    assert_eq!(report["engines"][0], "cassandra");
}

#[test]
fn plan_text_output() {
    let ended = shop().run(&["plan", "half.yaml", "--world", "world"]);
    let expected = "\
half.yaml:1: PodChaos payments/kill-half
  PodFailure (Down), 5m
  StatefulSet payments/ledger: hits 6 of 10, 4 of 10 healthy left
  candidates: payments/ledger-0, payments/ledger-1, payments/ledger-2, payments/ledger-3, payments/ledger-4, \
payments/ledger-5, payments/ledger-6, payments/ledger-7, payments/ledger-8, payments/ledger-9
  for example: payments/ledger-0, payments/ledger-1, payments/ledger-2, payments/ledger-3, payments/ledger-4, \
payments/ledger-5

1 read: 1 measured
";
    assert_eq!(ended.out, expected);
}

#[test]
fn plan_omits_namespace_of_cluster_scoped_objects() {
    let file = "examples/one-drill/chaosblade.yaml";
    let mut plan = firebreak_command(&["plan", file, "--world", "examples/world"]);
    let ended = plan.current_dir(crate::support::source::root()).output().unwrap();
    assert_output(&CommandOutput::from(ended), 0, &[": ChaosBlade one-drill\n"]);
}

#[test]
fn exit_code_is_0_if_allowed_and_1_if_denied() {
    let shop = shop();
    let check = |file| {
        if file == "." { shop.run(&["check", "."]) } else { shop.run(&["check", file, "world"]) }
    };
    assert_output(&check("one.yaml"), 0, &["0 denied, 1 allowed (1 with warnings)"]);
    assert_output(&check("half.yaml"), 1, &["1 denied, 0 allowed"]);
    assert_output(&check("."), 1, &["1 denied, 1 allowed (1 with warnings)"]);
    assert_output(&shop.run(&["plan", "half.yaml", "world"]), 0, &["hits 6 of 10"]);
    assert_output(&shop.run(&["--version"]), 0, &["firebreak 0."]);
    assert_output(&shop.run(&["crds"]), 0, &["kind: CustomResourceDefinition"]);
}

#[test]
fn usage_error_exits_2() {
    let shop = shop();
    let cases: [(&[&str], &str); 9] = [
        (&[], "Usage: firebreak <COMMAND>"),
        (&["judge"], "unrecognized subcommand 'judge'"),
        (&["check"], "expected PATHS or a project file"),
        (&["plan"], "expected PATHS or a project file"),
        (&["check", "--bogus", "one.yaml"], "unexpected argument '--bogus'"),
        (&["check", "one.yaml", "--format", "xml"], "possible values: text, json"),
        (&["check", "one.yaml", "--now", "noon"], "invalid value 'noon' for '--now"),
        (&["plan", "one.yaml", "--policy", "world"], "--backup"),
        (&["demo", "--listen", "nowhere"], "failed to listen on nowhere"),
    ];
    for (arguments, expected) in cases {
        assert_output(&shop.run(arguments), 2, &[expected]);
    }
}

#[test]
fn unreadable_input_exits_2_with_its_location() {
    let shop = shop();
    shop.add("bad.yaml", "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a\ndata: 1\n");
    shop.add("bad.json", "{\"kind\": \"ConfigMap\",\n \"metadata\": [}");
    shop.add("none.yaml", "# nothing\n");
    shop.add("wrong.yaml", &POLICY.replace("25", "many"));
    shop.add("rule.yaml", &POLICY.replace("limits:", "rules: [{name: a, expression: x}], limits:"));
    let cases: [(&[&str], &str); 12] = [
        (&["check", "missing.yaml"], "missing.yaml: No such file"),
        (&["check", "bad.yaml"], "bad.yaml:4:5: "),
        (&["check", "bad.json"], "bad.json:2:15: "),
        (&["plan", "bad.json"], "bad.json:2:15: "),
        (&["check", "none.yaml"], "none.yaml: no objects found, expected at least one"),
        (&["check", "one.yaml", "--world", "bad.yaml"], "failed to read world: bad.yaml:4:5: "),
        (&["plan", "one.yaml", "--world", "away"], "failed to read world: away: No such file"),
        (&["check", "one.yaml", "--policy", "bad.yaml"], "failed to read policy: bad.yaml:4:5: "),
        (&["check", "one.yaml", "--policy", "away"], "failed to read policy: away: No such file"),
        (&["check", "one.yaml", "--policy", "wrong.yaml"], "spec.limits.maxSharePercent: "),
        (
            &["check", "one.yaml", "--policy", "rule.yaml"],
            "spec.rules[0].expression: rule \"a\", line 1, column 1: undeclared variable `x`",
        ),
        (&["check", "one.yaml", "--policy", "half.yaml"], "no BlastRadiusPolicy in half.yaml"),
    ];
    for (arguments, expected) in cases {
        assert_output(&shop.run(arguments), 2, &[expected]);
    }
}

#[test]
fn syntax_error_names_the_expected_token() {
    let shop = shop();
    for text in ["a: [1, 2", "a: 'b", "a: b: c\n", "\tx: 1", "{\"a\": 1,, }", "a: *b"] {
        let ended = shop.run_with_stdin(&["check", "-"], text);
        assert_output(&ended, 2, &["-:1:", "expected"]);
    }
}

#[test]
fn readable_inputs_are_judged_despite_unreadable_ones() {
    let shop = shop();
    shop.add("bad.yaml", "a: [\n");
    let ended = shop.run(&["check", "bad.yaml", "missing.yaml", "half.yaml", "one.yaml", "world"]);
    let expected = [
        "half.yaml:1: PodChaos payments/kill-half is denied",
        "one.yaml:1: PodChaos payments/kill-one is allowed",
        "4 read: 1 denied, 1 allowed (1 with warnings), 2 no database, 2 unreadable",
    ];
    assert_output(&ended, 2, &expected);
}

#[test]
fn output_to_a_pipe_is_colored_only_if_forced() {
    let shop = shop();
    let arguments = ["check", "half.yaml", "world"];
    assert!(!shop.run(&arguments).out.contains('\u{1b}'), "output to a pipe must not be colored");
    let forced = |variables: &[(&str, &str)]| {
        let mut command = firebreak_command(&["check", "examples/pake/cpu-100.yaml"]);
        command.current_dir(crate::support::source::root()).envs(variables.iter().copied());
        CommandOutput::from(command.output().unwrap()).out.contains('\u{1b}')
    };
    assert!(forced(&[("CLICOLOR_FORCE", "1")]));
    assert!(!forced(&[("NO_COLOR", "1")]));
}

#[test]
#[ignore = "needs script"]
fn output_to_a_terminal_is_colored_unless_disabled() {
    let shop = shop();
    let command = format!("{} check half.yaml world", env!("CARGO_BIN_EXE_firebreak"));
    let script = |variables: &[(&str, &str)]| {
        let mut script = shop.command("script");
        script.args(["-qec", &command, "/dev/null"]).env("TERM", "xterm");
        script.env_remove("NO_COLOR").envs(variables.iter().copied());
        script.stdin(Stdio::null()).output().expect("util-linux `script` should be installed")
    };
    let plain = script(&[("NO_COLOR", "1")]);
    let colored = script(&[]);
    let red = |output| CommandOutput::from(output).out.contains("\u{1b}[31m");
    assert!(red(colored), "output to a terminal must be colored");
    assert!(!red(plain), "NO_COLOR must disable color on a terminal");
}

#[test]
fn broken_pipe_exits_2_without_panic() {
    for arguments in [
        &["check", "examples", "--world", "examples/world"][..],
        &["check", "examples", "--world", "examples/world", "--format", "json"],
        &["plan", "examples", "--world", "examples/world"],
        &["crds"],
    ] {
        let (reader, writer) = std::io::pipe().unwrap();
        drop(reader);
        let child = firebreak_command(arguments)
            .current_dir(crate::support::source::root())
            .stdout(writer)
            .stderr(Stdio::piped())
            .spawn()
            .unwrap();
        let ended: CommandOutput = child.wait_with_output().unwrap().into();
        assert_eq!((ended.code, ended.err.as_str()), (Some(2), ""), "{arguments:?}");
    }
}

#[test]
fn ten_thousand_manifests_are_judged_in_one_call() {
    let mut text = LEDGER.to_owned();
    for number in 0..5_000 {
        let _ = write!(text, "---\n{}", pod_failure(&format!("one-{number}"), "mode: one"));
        let _ =
            write!(text, "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {{name: c-{number}}}\n");
    }
    let dir = TempDir::with(&[("policy.yaml", POLICY), ("all.yaml", &text)]);
    let ended = dir.run(&["check", "all.yaml", "--policy", "policy.yaml", "--format", "json"]);
    let report = ended.json();
    assert_eq!(report["summary"]["allowed"], 5_000);
    assert_eq!(report["summary"]["notJudged"]["no chaos object"]["ConfigMap"], 5_000);
    assert_eq!(ended.code, Some(0));
}

#[test]
fn rules_eval_evaluates_an_expression() {
    let shop = shop();
    shop.add("one.yaml", &crate::support::shop::pod_failure("one", "mode: one"));
    let world =
        "apiVersion: v1\nkind: Namespace\nmetadata: {name: payments, labels: {team: ledger}}\n";
    shop.add("world.yaml", world);
    let eval = |expression: &str, extra_args: &[&str]| {
        let mut arguments = vec!["rules", "eval", expression, "--object", "one.yaml"];
        arguments.extend(extra_args);
        shop.run(&arguments)
    };
    let now = ["--now", "2026-11-21T10:00:00Z"];
    let valid = [
        ("object.spec.mode", "\"one\"\n"),
        ("experiment.duration", "\"300s\"\n"),
        ("now", "\"2026-11-21T10:00:00Z\"\n"),
        ("oldObject", "null\n"),
    ];
    for (expression, expected) in valid {
        assert_output(&eval(expression, &now), 0, &[expected]);
    }
    let world = ["--world", "world.yaml", "--as", "sre", "--as-group", "dba"];
    assert_output(&eval("namespaceObject.metadata.labels.team", &world), 0, &["\"ledger\""]);
    assert_output(&eval("request.userInfo", &world), 0, &["\"sre\"", "\"dba\""]);
    assert_output(&eval("blast.hits", &world), 0, &["0"]);
    let old = ["--old", "one.yaml"];
    assert_output(
        &eval("oldObject == object && request.operation == 'UPDATE'", &old),
        0,
        &["true"],
    );
    let invalid = [
        ("blast.hits", "blast is unavailable: no cluster state was given"),
        ("namespaceObject", "namespaceObject is unavailable: no cluster state was given"),
        ("object.spec.none", "no such key `none`"),
        ("blst", "undeclared variable `blst`; did you mean `blast`?"),
    ];
    for (expression, expected) in invalid {
        assert_output(&eval(expression, &[]), 2, &[expected]);
    }
}

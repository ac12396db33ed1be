//! Tests of the renderer.

use super::*;

#[test]
fn command_for_any_reader_reaches_no_cluster_until_its_context_is_filled_in() {
    let lines = [
        command!("kubectl delete pod pg-1"),
        command!("helm rollback shop"),
        command!("firebreak approve shop/failover"),
        command!("firebreak plan --backup --context"),
    ];

    let expected = [
        "kubectl --context CONTEXT delete pod pg-1",
        "helm --kube-context CONTEXT rollback shop",
        "firebreak approve shop/failover --context CONTEXT",
        "firebreak plan --backup --context CONTEXT",
    ];
    assert_eq!(lines.map(|command| command.for_any_reader()), expected);
}

fn production() -> Destination {
    Destination { context: Some("eu prod".to_owned()), ..Destination::default() }
}

#[test]
fn value_is_one_argument_whatever_it_contains() {
    let pieces = ["a", " ", "'", "\"", "$(id)", "`id`", "|", "&&", "{}", "\\", "\n", ";", "*", "é"];
    let mut rng = fastrand::Rng::with_seed(113);

    for _ in 0..2_000 {
        let name: String = (0..rng.usize(..6)).map(|_| rng.choice(pieces).unwrap()).collect();
        let line = command!("kubectl delete pod/{} --namespace {}", name, name).line(&production());

        let pod = format!("pod/{name}");
        let expected = ["kubectl", "--context", "eu prod", "delete", &pod, "--namespace", &name];
        assert_eq!(shlex::split(&line).unwrap(), expected, "{line}");
    }
}

#[test]
fn each_program_gets_the_cluster_and_the_user_in_its_own_way() {
    let destination = Destination { user: Some("ann".to_owned()), ..production() };
    for (command, line) in [
        (command!("kubectl get pods"), "kubectl --context 'eu prod' --as ann get pods"),
        (command!("kubectl plugin status"), "kubectl plugin --context 'eu prod' --as ann status"),
        (
            command!("helm history db"),
            "helm --kube-context 'eu prod' --kube-as-user ann history db",
        ),
        (command!("firebreak stop --all"), "firebreak stop --all --context 'eu prod' --as ann"),
        (
            command!("firebreak init policy --context --audit | kubectl apply -f -"),
            "firebreak init policy --context 'eu prod' --as ann --audit | kubectl --context 'eu prod' --as ann apply -f -",
        ),
        (command!("firebreak explain NoBackup"), "firebreak explain NoBackup"),
        (command!("echo kubectl"), "echo kubectl"),
    ] {
        assert_eq!(command.line(&destination), line);
    }
}

#[test]
fn command_that_reads_files_by_default_keeps_its_bare_context() {
    assert_eq!(command!("firebreak plan --context").plain(), "firebreak plan --context");
}

#[test]
fn files_answer_what_they_can_and_never_stand_for_the_current_context() {
    let files = Destination { worlds: vec!["my files".to_owned()], ..Destination::default() };
    let steps = advice!["see ", command!("firebreak databases {}", ANY_DATABASE)]
        .then(advice!["run ", command!("firebreak undelete {}", ANY_DATABASE)])
        .for_database("shop/orders");

    assert_eq!(
        steps.step_texts(&files),
        [
            "see `firebreak databases shop/orders --world 'my files'`",
            "run `firebreak undelete shop/orders --context CONTEXT`; CONTEXT is the live cluster that the files describe"
        ]
    );
}

#[test]
fn steps_have_a_layout_for_each_medium() {
    let steps = Advice::run("confirm that", command!("kubectl annotate pod/a a=b"))
        .and(advice!["or set ", Advice::edit("spec.size", "3")]);

    assert_eq!(steps.plain(), "confirm that\n  kubectl annotate pod/a a=b\nor set `spec.size: 3`");
    assert_eq!(
        steps.sentence(Destination::CURRENT),
        "confirm that: kubectl annotate pod/a a=b; or set `spec.size: 3`"
    );
    assert_eq!(
        serde_json::to_value(steps.pieces(Destination::CURRENT)).unwrap(),
        serde_json::json!([
            [{"type": "prose", "text": "confirm that"},
             {"type": "command", "text": "kubectl annotate pod/a a=b", "onOwnLine": true}],
            [{"type": "prose", "text": "or set "}, {"type": "edit", "field": "spec.size", "value": "3"}],
        ])
    );
}

#[test]
fn warning_never_has_half_a_command() {
    let step = Advice::run("free it", command!("kubectl delete pods --selector app=orders"));
    assert_eq!(step.warning(40), "free it…");
    assert_eq!(Advice::from("é".repeat(10)).warning(10), "ééé…");
}

#[test]
fn stored_argument_never_becomes_syntax() {
    let steps = Advice::run("run", command!("echo {} | kubectl create -f -", "&&"));
    let stored = serde_json::to_string(&StoredAdvice::from(steps.clone())).unwrap();
    assert_eq!(serde_json::from_str::<StoredAdvice>(&stored).unwrap().advice(), steps);
}

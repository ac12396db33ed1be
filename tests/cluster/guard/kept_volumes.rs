//! Kept volumes, the records of databases and `undelete`, behind a real API server and its volume controller.

use std::io::{Read as _, Write as _};
use std::net::TcpStream;
use std::thread::sleep;
use std::time::Duration;

use serde_json::{Value, json};

use crate::guard::deletions::Fixture;
use crate::harness::audit::ACCOUNT;
use crate::harness::process::Process;
use crate::harness::{TestCluster, until, within};
use crate::support::guarded::SYNC_TIMEOUT;
use crate::support::sandbox::ensure;

const RIGHTS: &str = include_str!("../../../manifests/volumes.yaml");
const PAGES: &str = "/apis/firebreak.dev/v1alpha1/historypages";
const FIRST_POLICY: &str = "firebreak.dev/first-reclaim-policy";

fn volume(cluster: &TestCluster, name: &str) -> Value {
    let mut all = cluster.list("/api/v1/persistentvolumes").into_iter();
    all.find(|volume| volume["metadata"]["name"] == name).unwrap()
}

fn reclaim_policy(cluster: &TestCluster, name: &str) -> Value {
    volume(cluster, name)["spec"]["persistentVolumeReclaimPolicy"].clone()
}

fn wait_for_output(fixture: &Fixture<'_>, arguments: &[&str], expected: &str) -> String {
    within(SYNC_TIMEOUT, expected, || {
        let output = fixture.command(arguments);
        ensure(output.contains(expected), &output).map(|()| output)
    })
}

/// Counts firebreak's writes to these resources.
fn writes(cluster: &TestCluster, resources: &[&str]) -> usize {
    let events = cluster.audit_events();
    let own = events
        .iter()
        .filter(|event| event.user == ACCOUNT && resources.contains(&event.resource.as_str()));
    own.filter(|event| !["get", "list", "watch"].contains(&event.verb.as_str())).count()
}

pub(crate) fn database_comes_back_on_volumes_that_firebreak_can_only_retain(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let mut fixture = Fixture::start(cluster);
        cluster.apply(RIGHTS);
        fixture.add_etcd("votes");
        fixture.add_database("shop", "recent");
        fixture.require(&json!({"require": "Confirmation"}));
        until("both databases are on record", || {
            let pages = json!(cluster.list(PAGES)).to_string();
            assert!(!pages.contains("hunter2"), "a credential is on record: {pages}");
            ensure(pages.contains("votes-data-etcd-2") && pages.contains("shop-orders-2"), pages)
        });
        assert_eq!(writes(cluster, &["persistentvolumes"]), 0, "no policy keeps volumes");
        fixture.require(&json!({"require": "Confirmation", "keepVolumes": true}));
        for name in ["shop-orders-1", "shop-orders-2", "votes-data-etcd-2"] {
            until("the volume is retained", || {
                ensure(reclaim_policy(cluster, name) == "Retain", name)
            });
        }
        assert_eq!(reclaim_policy(cluster, "shop-uploads"), "Delete");
        check_token(&fixture);
        // A volume that is only reserved is guarded as one of a deleted database is.
        until("the volume is bound", || {
            ensure(volume(cluster, "shop-orders-2")["status"]["phase"] == "Bound", "it is not")
        });
        let reset =
            r#"patch pv/shop-orders-2 --patch={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}"#;
        assert_eq!(fixture.send("ann", "shop", reset).code, Some(0));
        check_undelete(&fixture);
        assert_eq!(reclaim_policy(cluster, "shop-orders-2"), "Delete", "a reset is not fought");
        wait_for_output(&fixture, &["backups", "--volumes"], "shop-orders-2 is no longer retained");
        check_guard_after_restart(&mut fixture);
        check_left_by_an_operator(&fixture);
        check_console(&mut fixture);
    });
}

fn check_token(fixture: &Fixture<'_>) {
    // `kubectl patch` gets the object first, which the server does not.
    fixture
        .cluster
        .kubectl(&["create", "clusterrole", "kubectl", "--verb=get", "--resource=pv"])
        .succeeds();
    fixture
        .cluster
        .kubectl(&[
            "create",
            "clusterrolebinding",
            "kubectl",
            "--clusterrole=kubectl",
            "--user",
            ACCOUNT,
        ])
        .succeeds();
    let patch = |name: &str, first: &str, spec: Value| {
        let patch = json!({"metadata": {"annotations": {FIRST_POLICY: first}}, "spec": spec});
        fixture.send(
            ACCOUNT,
            "shop",
            &format!("patch pv/{name} --dry-run=server --type=merge --patch={patch}"),
        )
    };
    let allowed =
        patch("shop-uploads", "Delete", json!({"persistentVolumeReclaimPolicy": "Retain"}));
    assert_eq!(allowed.code, Some(0), "{}", allowed.describe());
    for spec in [
        json!({"persistentVolumeReclaimPolicy": "Delete"}),
        json!({"claimRef": null}),
        json!({"claimRef": {"namespace": "votes"}}),
    ] {
        let output = patch("shop-orders-1", "Retain", spec);
        assert!(output.stderr.contains("'firebreak-volumes'"), "{}", output.describe());
    }
    let deletion = fixture.send(ACCOUNT, "shop", "delete pv/shop-uploads --dry-run=server");
    assert!(deletion.stderr.contains("cannot delete"), "{}", deletion.describe());
}

fn check_undelete(fixture: &Fixture<'_>) {
    fixture.cluster.kubectl(&["label", "namespace/votes", "team=elections"]).succeeds();
    until("the label is on record", || {
        ensure(json!(fixture.cluster.list(PAGES)).to_string().contains("elections"), "it is not")
    });
    // Its retained volumes are no permission.
    fixture.confirm_and_finish("votes", "delete namespace/votes", "namespace/votes");
    check_only_copy(fixture);
    wait_for_output(
        fixture,
        &["backups", "--deleted", "votes/etcd"],
        "firebreak undelete votes/etcd",
    );
    let plan = fixture.command(&["undelete", "votes/etcd", "--dry-run"]);
    assert!(fixture.command(&["undelete", "votes/etcd"]).contains("Go on? [y/N]"));
    assert!(
        fixture
            .command(&["undelete", "votes/etcd", "--from=backup", "--yes"])
            .contains("No backup of it")
    );
    assert!(
        fixture
            .command(&["undelete", "votes/etcd", "--primary=etcd-7", "--yes"])
            .contains("expected one of etcd-0")
    );
    assert_ne!(fixture.send("ann", "votes", "get namespace/votes").code, Some(0), "{plan}");
    // A user creates it first to put a Secret there.
    fixture.cluster.ensure_namespace("votes");
    let output = fixture.command(&["undelete", "votes/etcd", "--yes", "--timeout=2m"]);
    for ordinal in 0..3 {
        let name = format!("votes-data-etcd-{ordinal}");
        assert_eq!(volume(fixture.cluster, &name)["status"]["phase"], "Bound", "{output}");
    }
    assert!(
        fixture
            .send("ann", "votes", "get namespace/votes --show-labels")
            .stdout
            .contains("team=elections")
    );
    fixture.cluster.wait_pods_ready("votes", "etcd", 3);
    fixture.expect("ann", "votes", "delete namespace/votes", false);
}

/// Neither a list nor the patch of an earlier release destroys the volumes of a deleted database.
fn check_only_copy(fixture: &Fixture<'_>) {
    until("the volume is released", || {
        ensure(
            volume(fixture.cluster, "votes-data-etcd-0")["status"]["phase"] == "Released",
            "it is not",
        )
    });
    for arguments in [&["backups", "--volumes"][..], &["backups", "--volumes", "votes/etcd"]] {
        let listing = wait_for_output(fixture, arguments, "may be the only copy");
        assert!(!listing.contains("--type json"), "{listing}");
    }
    let asked = ["backups", "--volumes", "votes/etcd", "--include-only-copy"];
    wait_for_output(
        fixture,
        &asked,
        "patch pv votes-data-etcd-0 votes-data-etcd-1 votes-data-etcd-2 ",
    );
    let free =
        r#"patch pv/votes-data-etcd-0 --patch={"spec":{"persistentVolumeReclaimPolicy":"Delete"}}"#;
    let denial = fixture.expect("ann", "votes", free, false);
    assert!(
        denial.contains("destroys the data of the deleted claim votes/data-etcd-0"),
        "{denial}"
    );
    fixture.expect(
        "ann",
        "votes",
        r#"patch pv/votes-data-etcd-0 --patch={"spec":{"claimRef":null}}"#,
        false,
    );
}

fn check_guard_after_restart(fixture: &mut Fixture<'_>) {
    let keep_claims = r#"patch statefulset/etcd --patch={"spec":{"persistentVolumeClaimRetentionPolicy":{"whenDeleted":"Retain"}}}"#;
    assert_eq!(fixture.send("ann", "votes", keep_claims).code, Some(0));
    until("the claims have no owner", || {
        let claims = fixture.cluster.list("/api/v1/namespaces/votes/persistentvolumeclaims");
        ensure(claims.iter().all(|claim| claim["metadata"]["ownerReferences"].is_null()), "one has")
    });
    fixture.expect("ann", "votes", "delete statefulset/etcd", true);
    fixture.finish("ann", "votes", "delete statefulset/etcd", "pods");
    within(SYNC_TIMEOUT, "its team has a notice", || {
        let notices = fixture.send("ann", "votes", "get restoretests --output=name");
        ensure(notices.stdout.contains("/deleted-"), notices.describe())
    });
    fixture.guarded.guards.all[0].restart();
    fixture.guarded.wait_synced();
    fixture.expect("ann", "votes", "delete pvc/data-etcd-0", false);
}

fn check_left_by_an_operator(fixture: &Fixture<'_>) {
    let orphaned =
        fixture.send("ann", "shop", "delete cluster.postgresql.cnpg.io/orders --cascade=orphan");
    assert_eq!(orphaned.code, Some(0), "{}", orphaned.describe());
    fixture.finish(
        "system:serviceaccount:kube-system:generic-garbage-collector",
        "shop",
        "delete pods --all",
        "pods",
    );
    for (name, is_admitted) in [("pipeline", false), ("cnpg-manager", true)] {
        let account = format!("system:serviceaccount:tools:{name}");
        fixture.cluster.grant_cluster_admin(&account);
        fixture.expect(&account, "shop", "delete pvc/orders-1", is_admitted);
    }
    let plan = fixture.command(&["undelete", "shop/orders", "--from=backup", "--yes"]);
    assert!(plan.contains("may be a credential") && plan.contains("Nothing was changed"), "{plan}");
}

fn check_console(fixture: &mut Fixture<'_>) {
    fixture.add_etcd("polls");
    let access = format!("--kubeconfig={}", fixture.cluster.kubeconfig().display());
    let console = Process::start(
        "console",
        fixture.cluster.dir(),
        &crate::harness::firebreak(),
        ["ui", &access],
    );
    let shows = |expected: &str| {
        within(SYNC_TIMEOUT, expected, || {
            let log = console.log();
            let (host, token) = log
                .lines()
                .find_map(|line| line.strip_prefix("Open http://")?.split_once('/'))
                .ok_or(&log)?;
            let mut stream = TcpStream::connect(host).unwrap();
            write!(
                stream,
                "GET /{token}databases HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n"
            )
            .unwrap();
            let mut page = String::new();
            stream.read_to_string(&mut page).unwrap();
            ensure(page.contains(expected), page)
        });
    };
    shows("Guarded");
    shows("Comes back from its volumes");
    shows("firebreak undelete shop&#x2f;orders");
    fixture.guarded.guards.all[0].take_down();
    shows("Open: the webhook is off or down");
}

pub(crate) fn claims_deleted_at_the_same_moment_leave_a_quorum(cluster: &TestCluster) {
    cluster.with_temporary_cluster(|cluster| {
        let fixture =
            Fixture::with_replicas(cluster, 2, crate::harness::webhook::with_max_timeouts);
        fixture.add_etcd("votes");
        fixture.require(&json!({"require": "Confirmation"}));
        for _ in 0..10 {
            fixture.expect("ann", "votes", "delete statefulset/etcd", false);
            fixture.expect("ann", "votes", "delete pvc/data-etcd-2", true);
        }
        let results = std::thread::scope(|scope| {
            let paths = [0, 1, 2].map(|ordinal| {
                format!("/api/v1/namespaces/votes/persistentvolumeclaims/data-etcd-{ordinal}")
            });
            paths
                .map(|path| scope.spawn(move || cluster.request("DELETE", &path, None)))
                .map(|request| request.join().unwrap())
        });
        assert_eq!(results.iter().flatten().count(), 1, "{results:?}");
    });
}

/// Measures what the records of 5,000 databases add to a replica whose cache has all of them already.
pub(crate) fn benchmark(cluster: &TestCluster) {
    const DATABASES: usize = 5000;
    const QUIET: Duration = Duration::from_secs(40);
    let mut fixture = Fixture::start(cluster);
    fixture.guarded.guards.all[0].take_down();
    for index in 0..DATABASES {
        let namespace = format!("team-{}", index / 100);
        if index % 100 == 0 {
            cluster.ensure_namespace(&namespace);
        }
        let name = format!("orders{index}");
        let spec = json!({"spec": {"instances": 1, "storage": {"size": "1Gi"}}});
        let owner = fixture.create(&namespace, "postgresql.cnpg.io/v1", "Cluster", &name, spec);
        let owners = json!([{"apiVersion": owner["apiVersion"], "kind": "Cluster", "name": name, "uid": owner["metadata"]["uid"], "controller": true}]);
        fixture.add_claim(&namespace, &format!("{name}-1"), &owners);
    }
    fixture.guarded.guards.all[0].start_again();
    fixture.guarded.wait_synced();
    cluster.apply_all([json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BlastRadiusPolicy", "metadata": {"name": "none"},
        "spec": {"protects": {"namespaces": ["empty"]}, "deletions": {"require": "Confirmation"}}})]);
    let resident_mb = || fixture.guarded.guards.all[0].process.memory().unwrap() * 1024 / 1_000_000;
    sleep(QUIET);
    let before = resident_mb();
    fixture.require(&json!({"require": "Confirmation"}));
    within(Duration::from_mins(15), "every database is on record", || {
        sleep(Duration::from_secs(15));
        let count =
            cluster.list(PAGES).iter().filter(|page| page["spec"]["database"].is_object()).count();
        ensure(count == DATABASES, count.to_string())
    });
    let written = writes(cluster, &["historypages"]);
    sleep(QUIET);
    let idle_writes = writes(cluster, &["historypages"]) - written;
    println!(
        "{DATABASES} records: {before} MB without them, {} MB with them, {idle_writes} writes in {QUIET:?} without a change",
        resident_mb()
    );
}

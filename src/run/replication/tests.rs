//! Tables of samples and the health that they show.

use super::*;
use crate::run::observed::{Member, RunSubject};

type State = Result<ServerState, String>;

fn seconds(count: u64) -> Duration {
    Duration::from_secs(count)
}

fn wal(position: u64) -> Progress {
    Progress::Wal { position, replay_age: Some(seconds(3600)) }
}

fn binlog(position: &str, lag: &str) -> Progress {
    Progress::Binlog {
        position: position.parse().unwrap(),
        applier_lag: lag.parse().ok().map(seconds),
    }
}

/// Returns the state of a server with this name, such as `primary` or `standby@other`. The suffix
/// is its lineage. `peer:ID:SIZE` is a member of a primary component.
fn state(text: &str, instance: usize) -> State {
    let (name, lineage) = text.split_once('@').unwrap_or((text, "data"));
    let mut it = ServerState {
        instance: instance.to_string(),
        lineage: lineage.to_owned(),
        ..ServerState::default()
    };
    let standbys =
        |connected, synchronous| Some(Standbys { connected, synchronous, received: None });
    match name.split(':').collect::<Vec<_>>()[..] {
        ["down"] => return Err("timed out".to_owned()),
        ["primary"] => (it.writable, it.progress) = (true, wal(10)),
        ["primary", position] => {
            (it.writable, it.progress) = (true, wal(position.parse().unwrap()));
        }
        ["alone"] => (it.writable, it.standbys) = (true, standbys(0, None)),
        ["blocked"] => (it.writable, it.standbys) = (true, standbys(1, Some(0))),
        ["proxied"] => (it.writable, it.instance) = (true, "proxy".to_owned()),
        ["mysql"] => it.writable = true,
        ["source", position] => (it.writable, it.progress) = (true, binlog(position, "")),
        ["replica", position, lag] => {
            (it.link, it.progress) = (Link::Streaming, binlog(position, lag));
        }
        ["read-only"] => {}
        ["standby"] => (it.link, it.progress) = (Link::Streaming, wal(10)),
        ["standby", position] => {
            (it.link, it.progress) = (Link::Streaming, wal(position.parse().unwrap()));
        }
        ["stopped"] => it.link = Link::Broken("stopped".to_owned()),
        ["donor"] => it.link = Link::Donor("donor".to_owned()),
        ["hidden"] => it.link = Link::NeedsGrant("pg_monitor"),
        ["peer", id, size] => {
            let id = id.to_owned();
            let size = size.parse().unwrap();
            (it.writable, it.link, it.view) = (true, Link::Streaming, Some(View { id, size }));
        }
        _ => panic!("{text}"),
    }
    Ok(it)
}

/// Returns three ready members, `a`, `b` and `c`.
fn subject(has_primary: bool) -> RunSubject {
    let member = |name: &str| Member {
        name: name.to_owned(),
        uid: name.to_owned(),
        ready: true,
        ..Member::default()
    };
    RunSubject {
        size: 3,
        members: ["a", "b", "c"].map(member).to_vec(),
        has_primary,
        ..RunSubject::default()
    }
}

/// Records one round per second. Rounds are separated by `;`, and `ROUND * N` repeats one.
fn history(subject: &RunSubject, rounds: &str) -> (History, Duration) {
    let mut history = History::default();
    let mut now = Duration::ZERO;
    for round in rounds.split(';') {
        let (round, times) = round.split_once(" * ").unwrap_or((round, "1"));
        for _ in 0..times.parse().unwrap() {
            now += seconds(1);
            let states = round.split_whitespace().zip(&subject.members).enumerate();
            let samples = states.map(|(index, (text, member))| Sample {
                member: member.clone(),
                state: state(text, index),
            });
            history.record(Round { started: now, finished: now, samples: samples.collect() });
        }
    }
    (history, now)
}

fn health(subject: &RunSubject, rounds: &str) -> ReplicationHealth {
    let (history, now) = history(subject, rounds);
    assess(&history, subject, now)
}

/// Lists the findings, without their details.
fn findings(health: &ReplicationHealth) -> String {
    let lists = [
        ("broken", &health.broken),
        ("unsettled", &health.unsettled),
        ("unverified", &health.unverified),
    ];
    let of_members = lists
        .into_iter()
        .flat_map(|(name, list)| list.iter().map(move |it| format!("{name} {}", it.member)));
    let flags = [
        ("sampling", health.sampling),
        ("split", health.split_brain.is_some()),
        ("writer lost", health.writer_lost),
    ];
    let flags = flags.iter().filter(|it| it.1).map(|it| it.0.to_owned());
    flags.chain(of_members).collect::<Vec<_>>().join(", ")
}

#[track_caller]
fn check(has_primary: bool, rows: &[(&str, &str)]) {
    for (rounds, expected) in rows {
        let found = findings(&health(&subject(has_primary), rounds));
        assert_eq!(found, *expected, "{rounds}");
    }
}

/// Returns what a partition of `db-1` shows after this many seconds. The primary writes throughout, and
/// its slots have received up to `received`, as a function of its own position.
fn partition_effect(seconds: u64, received: fn(u64) -> u64) -> Option<FaultEffect> {
    effect_on(&["db-1"], seconds, received)
}

/// Like [`partition_effect`], with these standbys, of which only one is ever seen connected.
fn effect_on(standbys: &[&str], seconds: u64, received: fn(u64) -> u64) -> Option<FaultEffect> {
    const FAULT: u64 = 5;
    let mut history = History::default();
    for second in 0..=FAULT + seconds {
        let primary = ServerState {
            writable: true,
            progress: Progress::Wal { position: second, replay_age: None },
            standbys: Some(Standbys {
                connected: 1,
                synchronous: None,
                received: Some(received(second)),
            }),
            ..ServerState::default()
        };
        let sample = |name: &str, state| Sample {
            member: Member { name: name.to_owned(), ..Member::default() },
            state,
        };
        let at = Duration::from_secs(second);
        let unread = standbys.iter().map(|name| sample(name, Err("timed out".to_owned())));
        let samples = [sample("db-0", Ok(primary))].into_iter().chain(unread).collect();
        history.record(Round { started: at, finished: at, samples });
        if second == FAULT {
            history.close_baseline();
        }
    }
    let target = serde_json::json!({"namespace": "shop", "name": "db-1", "uid": ""});
    fault_effect(&history, &[serde_json::from_value(target).unwrap()], Duration::from_secs(seconds))
}

#[test]
fn partition_of_a_standby_that_cannot_be_read_shows_in_its_slot() {
    let seen = FaultEffect::Seen("a standby has received nothing from db-0 for 4s".to_owned());
    assert_eq!(partition_effect(5, |position| position.min(5)), Some(seen));
    let absent = FaultEffect::Absent("replication went on without lag".to_owned());
    assert_eq!(partition_effect(10, |position| position), Some(absent));
    assert_eq!(partition_effect(5, |position| position), None);
    // A slot that was behind before the fault shows nothing.
    assert_eq!(partition_effect(10, |_| 0), None);
    // Neither does the slot of another standby, as after a change of leader during the fault.
    assert_eq!(effect_on(&["db-1", "db-2"], 10, |position| position), None);
}

#[test]
fn ready_member_that_does_not_replicate_is_broken() {
    let rows = [
        ("primary standby standby", "sampling"),
        ("primary standby standby * 2", ""),
        ("primary stopped stopped * 2", "broken b, broken c"),
        ("mysql standby read-only * 2", "broken c"),
        ("blocked standby standby * 2", "unsettled a"),
        ("peer:1:3 peer:1:3 donor * 2", "unsettled c"),
        // A standby cluster has no writer.
        ("standby standby standby * 2", ""),
        ("primary standby standby; standby standby standby", "writer lost"),
    ];
    check(false, &rows);
}

#[test]
fn unread_member_is_not_broken() {
    let rows = [
        ("primary standby down * 2", "unverified c"),
        ("primary hidden hidden * 2", "unverified b, unverified c"),
        ("peer:1:3 peer:1:3 down * 2", "unverified c"),
        ("primary standby standby; primary standby down", "unsettled c"),
        ("primary standby standby; down standby standby", "unsettled a"),
        ("proxied proxied standby * 5", "unverified a, unverified b"),
        // Unless the primary reports that it has no standby.
        ("alone down down * 2", "broken b, broken c"),
    ];
    check(true, &rows);
    check(false, &[("alone down alone@other * 2", "unverified b")]);
}

#[test]
fn member_that_an_earlier_leader_has_read_must_answer_again() {
    let subject = subject(true);
    let (mut history, now) = history(&subject, "primary standby down * 2");
    history.add_answered(["a", "b", "c"]);
    assert_eq!(findings(&assess(&history, &subject, now)), "unsettled c");
}

#[test]
fn split_brain_needs_the_same_writers_in_three_rounds() {
    let rows = [
        ("primary primary standby * 3", "split"),
        ("primary primary standby * 2", "unsettled b"),
        ("primary standby standby; primary primary standby; standby primary standby", ""),
        ("primary primary standby; primary down standby; primary primary standby", "unsettled b"),
        ("primary primary standby * 2; primary standby primary", "unsettled c"),
    ];
    check(false, &rows);
}

#[test]
fn unrelated_writers_are_a_split_brain_only_if_one_is_expected() {
    let shards = "mysql@1 mysql@2 mysql@3 * 3";
    check(true, &[(shards, "split")]);
    let rows = [
        (shards, ""),
        ("mysql mysql mysql * 3", ""),
        ("primary@1 primary@2 primary@3 * 3", ""),
        ("mysql@1 standby@1 mysql@3 * 3", "broken c"),
        ("mysql@1 standby@1 standby@1; mysql@1 standby@1 mysql@3 * 3", "split, broken c"),
    ];
    check(false, &rows);
}

#[test]
fn cluster_is_split_only_into_disjoint_primary_components() {
    let all_unsettled = "split, unsettled a, unsettled b, unsettled c";
    let rows = [
        ("peer:1:3 peer:1:3 peer:1:3 * 3", ""),
        ("peer:2:2 peer:2:2 stopped * 3", "broken c"),
        // The member that is cut off has not noticed yet.
        ("peer:2:2 peer:2:2 peer:1:3 * 3", "unsettled a, unsettled b"),
        ("peer:2:2 peer:2:2 peer:3:1 * 3", all_unsettled),
        ("peer:1:1 peer:1:1 peer:1:1 * 3", all_unsettled),
        ("peer:1:3 peer:1:3 peer:1:3@other * 3", "split"),
    ];
    check(true, &rows);
}

#[test]
fn starting_mysql_server_is_not_a_second_writer() {
    let mut subject = subject(true);
    subject.members[1].ready = false;
    assert_eq!(findings(&health(&subject, "mysql mysql standby * 3")), "");
    let postgres = health(&subject, "primary primary standby * 3").split_brain;
    assert_eq!(postgres.as_deref(), Some("a and b both accept writes"));
}

#[test]
fn old_samples_are_not_evidence() {
    let mut subject = subject(true);
    let (mut history, now) = history(&subject, "primary primary stopped * 3");
    let after = |age| findings(&assess(&history, &subject, now + seconds(age)));
    let expected = ["split, broken c", "broken c, unsettled b", "sampling"];
    assert_eq!([4, 5, 11].map(after), expected);
    subject.members[1].restarts = 1;
    let restarted = findings(&assess(&history, &subject, now));
    assert_eq!(restarted, "sampling, broken c");
    history.invalidate(now + seconds(1));
    assert_eq!(findings(&assess(&history, &subject, now)), "sampling");
}

#[test]
fn standby_lags_since_the_primary_was_first_ahead() {
    for (rounds, expected) in [
        ("primary standby * 9", Some(0)),
        ("primary:20 standby:19; primary:30 standby:29", Some(0)),
        ("primary standby; primary:20 standby * 6", Some(5)),
        ("primary standby; primary:20 down * 5; primary:30 standby", Some(5)),
        ("primary standby; primary:20 standby * 6; primary:20 standby:20", Some(0)),
        // The standby was behind before the first sample.
        ("primary:20 standby * 2", Some(3600)),
        // WAL that a failover has discarded is not missing.
        ("primary standby; primary:20 standby * 6; standby primary", Some(0)),
        ("down standby * 2", None),
        ("primary * 2", None),
    ] {
        let lag = health(&subject(true), rounds).lag;
        assert_eq!(lag.map(|it| it.1.as_secs()), expected, "{rounds}");
    }
}

#[test]
fn mysql_replica_lags_by_what_it_has_not_received_or_not_applied() {
    for (rounds, lag, is_settled) in [
        ("source:9 replica:9:0 * 9", 0, true),
        ("source:9 replica:8:0; source:20 replica:19:0", 0, true),
        ("source:9 replica:9:0; source:20 replica:9:0 * 6", 5, true),
        ("source:9 replica:9:7 * 2", 7, true),
        ("down replica:9:7 * 2", 7, true),
        // The link stalled before the first sample.
        ("source:20 replica:9:0 * 3", 2, false),
        ("source:20 replica:9:0 * 3; source:20 replica:20:0", 0, true),
    ] {
        let health = health(&subject(true), rounds);
        assert_eq!(health.lag.unwrap().1, seconds(lag), "{rounds}");
        assert_eq!(health.unsettled.is_empty(), is_settled, "{rounds}");
    }
}

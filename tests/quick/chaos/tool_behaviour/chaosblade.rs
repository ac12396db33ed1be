//! ChaosBlade: dropped labels, ignored timeouts and remedies.

use super::{ALLOWED, Shop, blade};

const ONE: (&str, &str) = ("evict-count", "1");
const WEB: (&str, &str) = ("labels", "app=web");

#[test]
fn invalid_label_is_dropped_from_the_selection_and_denied() {
    let shop = Shop::new();
    let delete = |labels| blade("pod pod delete", &[("labels", labels)]);
    for labels in ["app=web, track=canary", "app=web,track!=stable", "app=web,track==canary"] {
        assert_eq!(shop.pods_hit(&delete(labels)), 4, "{labels}");
        shop.violation(&delete(labels), "Unreadable");
    }
    assert_eq!(shop.pods_hit(&delete("app=web,track=canary")), 0);
    assert_eq!(shop.reasons(&delete("app==web")), ["Unreadable"]);
    // Named pods are hit whatever their labels if no requirement is left.
    let named = blade("pod pod delete", &[("names", "pg-0"), ("labels", "role!=primary")]);
    assert_eq!(shop.reasons(&named), ["PrimaryAtRisk", "Unreadable"]);
}

#[test]
fn actions_of_the_operator_ignore_the_timeout() {
    let shop = Shop::new();
    let timed = |action| blade(action, &[WEB, ONE, ("timeout", "60")]);
    for action in ["pod pod fail", "pod pod IO"] {
        assert_eq!(shop.reasons(&timed(action)), ["DurationMissing"], "{action}");
        shop.assert_remedy(&timed(action), "DurationMissing", ".action", "use another fault");
        assert!(shop.warns(&timed(action), "ignores the timeout"));
    }
    assert_eq!(shop.reasons(&timed("container process stop")), ALLOWED);
}

#[test]
fn timeout_below_one_second_is_none() {
    let stop = |timeout| blade("container process stop", &[WEB, ONE, ("timeout", timeout)]);
    assert_eq!(Shop::new().reasons(&stop("500ms")), ["DurationMissing"]);
    assert_eq!(Shop::new().reasons(&stop("1500ms")), ALLOWED);
}

#[test]
fn fault_over_ssh_has_an_unknown_target() {
    let node = [("names", "node-3"), ("timeout", "60"), ("cpu-percent", "50")];
    let ssh = [&node[..], &[("channel", "ssh"), ("ssh-host", "192.0.2.1")]].concat();
    assert_eq!(Shop::new().reasons(&blade("node cpu load", &node)), ALLOWED);
    Shop::new().violation(&blade("node cpu load", &ssh), "Unresolvable");
}

#[test]
fn remedies_name_a_matcher_and_remove_the_violation() {
    let shop = Shop::new();
    let all = blade("pod pod delete", &[WEB]);
    shop.assert_remedy(&all, "MaxShareExceeded", "matchers", "evict-count, to hit at most 2 pods");
    let two = blade("pod pod delete", &[WEB, ("evict-count", "2")]);
    assert_eq!(shop.reasons(&two), ALLOWED);

    let full = blade("node cpu load", &[("names", "node-0")]);
    shop.assert_remedy(&full, "PrimaryAtRisk", "matchers[1].value", "nodes that do not run pg-0");
    shop.assert_remedy(&full, "IntensityExceeded", "matchers", "cpu-percent to 95%");
    shop.assert_remedy(&full, "DurationMissing", "matchers", "timeout to 1h");
    let followed = [("names", "node-1"), ("cpu-percent", "95"), ("timeout", "1h")];
    assert_eq!(shop.reasons(&blade("node cpu load", &followed)), ALLOWED);
}

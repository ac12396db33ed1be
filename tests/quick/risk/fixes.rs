//! What a fix needs before its patch can work.

use serde_json::json;

use crate::support::world::World;

#[test]
fn missing_nodes_are_named_first_and_the_patch_follows_them() {
    let mut world = World::with_zones(&[0]);
    world.postgres("pg", &[0]);
    let finding = world.findings("NodeLossTakesAllMembers").remove(0);
    assert_eq!(finding["prerequisites"], json!(["add 2 nodes that can take a member"]));
    assert_eq!(finding["changes"], json!([]));
    world.objects.extend(World::with_zones(&[0, 0, 0]).objects.split_off(1));
    let finding = world.findings("NodeLossTakesAllMembers").remove(0);
    let patch = json!({"spec": {"instances": 3, "affinity": {"podAntiAffinityType": "required"}}});
    assert_eq!(finding["changes"][0]["patch"], patch);
    world.patch("n2", &json!({"spec": {"taints": [{"key": "gpu", "effect": "NoSchedule"}]}}));
    let finding = world.findings("NodeLossTakesAllMembers").remove(0);
    assert_eq!(finding["prerequisites"], json!(["add 1 node that can take a member"]));
}

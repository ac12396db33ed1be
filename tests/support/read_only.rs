//! Fake API servers whose objects firebreak must only read. As in a real cluster, each custom kind
//! has a CRD, and a kind that is not installed is missing.

use serde_json::json;

use super::fake_api::{Action, FakeApi, Reply, Request};
use super::objects::{merged, object, resource};
use super::world::World;

/// Returns a server for a command. It rejects every write.
pub(crate) fn read_only_api(world: &World) -> FakeApi {
    let api = installed(world);
    api.on(Request::is_write, Action::fail(405, "this cluster is only to be read"));
    api
}

/// Returns a server for `firebreak serve`. It accepts every write without storing it, so that the
/// replica becomes the leader.
pub(crate) fn write_discarding_api(world: &World) -> FakeApi {
    let api = installed(world);
    api.hook(|_, request| {
        if request.is_write() { Action::Respond(Reply::ok(&request.body)) } else { Action::Pass }
    });
    api
}

fn installed(world: &World) -> FakeApi {
    let api = FakeApi::default();
    api.configure(|settings| settings.only_served_kinds = true);
    api.serve("apiextensions.k8s.io/v1", "CustomResourceDefinition");

    // Tests assert that firebreak asks for no Secrets, so there must be one to ask for.
    api.put(resource("v1", "Secret", "databases/root", &json!({"data": {}})));

    for value in &world.objects {
        let reference = object(value.clone()).reference().clone();
        if reference.group.contains('.') && reference.kind != "CustomResourceDefinition" {
            api.install_crd(&reference.api_version(), &reference.kind);
        }

        // A snapshot must leave these out.
        let managed = json!({"metadata": {"managedFields": [{"manager": "test"}]}});
        api.put(merged(value.clone(), &managed));
    }
    api
}

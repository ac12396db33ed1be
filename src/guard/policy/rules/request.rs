//! The CEL variable `request`: the admission request, as in a ValidatingAdmissionPolicy.

use super::record::{boolean, items, non_empty_string, record, text, view};
use crate::base::object::ObjectRef;
use crate::base::request::{Operation, Request, ResourceRef, User};
use crate::cel::Value;

record! {
    /// API group, version and kind of an object.
    KIND = "GroupVersionKind" of ObjectRef {
        "group": "string", |it| text(&it.group),
            "API group, empty for the core group.", "request.kind.group == 'chaos-mesh.org'";
        "version": "string", |it| text(&it.version),
            "API version.", "request.kind.version == 'v1alpha1'";
        "kind": "string", |it| text(&it.kind),
            "Kind.", "request.kind.kind != 'KernelChaos'";
    }
}

record! {
    /// API group, version and name of a resource.
    RESOURCE = "GroupVersionResource" of ResourceRef {
        "group": "string", |it| text(&it.group),
            "API group, empty for the core group.",
            "!has(request.resource) || request.resource.group != ''";
        "version": "string", |it| text(&it.version),
            "API version.", "!has(request.resource) || request.resource.version != 'v1'";
        "resource": "string", |it| text(&it.resource),
            "Resource name, as in the URL path.",
            "!has(request.resource) || request.resource.resource != 'kernelchaos'";
    }
}

record! {
    /// The user who sent the request.
    USER = "UserInfo" of User {
        "username": "string", |it| text(&it.name),
            "Username; empty if `check` is run without a user.",
            "!request.userInfo.username.startsWith('system:serviceaccount:sandbox:')";
        "uid": "string", |it| non_empty_string(&it.uid),
            "UID of the user, if the API server provides it.",
            "request.userInfo.?uid.orValue('') != '0'";
        "groups": "list(string)", |it| items(&it.groups),
            "Groups.", "!('interns' in request.userInfo.groups)";
        "extra": "map(string, list(string))",
            |it| (!it.extra.is_empty()).then(|| view(&it.extra)).flatten(),
            "Additional information from the authenticator, if any.",
            "!('scopes' in request.userInfo.?extra.orValue({}))";
    }
}

record! {
    /// The admission request.
    REQUEST = "AdmissionRequest" of Request {
        "kind": "GroupVersionKind", |it| view(&it.target),
            "Kind of the object.", "request.kind.kind == 'PodChaos'";
        "resource": "GroupVersionResource", |it| it.wording.resource.as_ref().and_then(|it| view(it)),
            "Requested resource; absent in `check`, which has no request path.",
            "!has(request.resource) || request.resource.resource == 'podchaos'";
        "subResource": "string", |it| non_empty_string(&it.subresource),
            "Requested subresource; absent for the main resource.",
            "!has(request.subResource) || request.subResource == 'eviction'";
        "requestKind": "GroupVersionKind",
            |it| view(it.wording.request_kind.as_ref().unwrap_or(&it.target)),
            "Kind in the original request, before conversion.",
            "request.requestKind.kind == request.kind.kind";
        "requestResource": "GroupVersionResource",
            |it| it.wording.request_resource.as_ref().and_then(|it| view(it)),
            "Resource in the original request, before conversion; absent in `check`.",
            "!has(request.requestResource) || request.requestResource.version == 'v1alpha1'";
        "requestSubResource": "string", |it| non_empty_string(&it.wording.request_subresource),
            "Subresource in the original request; absent for the main resource.",
            "!has(request.requestSubResource)";
        "name": "string", |it| non_empty_string(&it.target.name),
            "Name of the object; absent until `generateName` is resolved.",
            "!has(request.name) || request.name.startsWith('drill-')";
        "namespace": "string", |it| non_empty_string(&it.target.namespace),
            "Namespace of the object; absent for cluster-scoped objects.",
            "!has(request.namespace) || request.namespace == 'chaos-testing'";
        "operation": "string", |it| text(operation(it.operation)),
            "`CREATE`, `UPDATE`, `DELETE` or `CONNECT`.", "request.operation == 'CREATE'";
        "userInfo": "UserInfo", |it| view(&it.user),
            "The user who sent the request.", "request.userInfo.username != 'intern'";
        "dryRun": "bool", |it| boolean(it.dry_run),
            "True for a dry run, which persists nothing.", "!request.dryRun";
        "options": "dyn",
            |it| (!it.wording.options.is_null()).then(|| Value::from_json(&it.wording.options)),
            "Options of the operation; absent in `check`.",
            "!has(request.options) || !has(request.options.fieldManager)";
    }
}

fn operation(operation: Operation) -> &'static str {
    match operation {
        Operation::Create => "CREATE",
        Operation::Update => "UPDATE",
        Operation::Delete => "DELETE",
        Operation::Connect => "CONNECT",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operation_names_match_the_api_server() {
        let all = [Operation::Create, Operation::Update, Operation::Delete, Operation::Connect];
        assert_eq!(all.map(operation), ["CREATE", "UPDATE", "DELETE", "CONNECT"]);
    }
}

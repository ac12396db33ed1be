//! The ServiceAccounts of the official charts, with the RBAC permissions in `tests/data/controllers/rbac.tsv`.

use serde_json::{Value, json};

use crate::harness::{TestCluster, until};

const TABLE: &str = include_str!("../../data/controllers/rbac.tsv");
const RBAC: &str = "rbac.authorization.k8s.io";

/// A ServiceAccount and a client that uses its token. Dropping it removes its roles.
pub(crate) struct Account<'a> {
    cluster: &'a TestCluster,
    pub(crate) user: String,
    pub(crate) client: kube::Client,
    rbac: Vec<Value>,
}

impl<'a> Account<'a> {
    /// Creates the ServiceAccount of a chart's controller.
    pub(crate) fn of_chart(cluster: &'a TestCluster, chart: &str) -> Self {
        let rows = TABLE.lines().map(|it| it.split('\t').collect::<Vec<_>>());
        let rows: Vec<_> = rows.filter(|row| row[0] == chart).collect();
        let grants: Vec<_> = rows.iter().map(|it| [it[2], it[3], it[4]]).collect();
        Self::new(cluster, rows[0][1], &grants)
    }

    /// Creates `namespace/name`. A grant is a scope (`cluster` or a namespace), `resource.group`, and verbs.
    pub(crate) fn new(cluster: &'a TestCluster, account: &str, grants: &[[&str; 3]]) -> Self {
        let (namespace, name) = account.split_once('/').unwrap();
        let client = cluster.client(&cluster.service_account_kubeconfig(namespace, name));
        let user = format!("system:serviceaccount:{namespace}:{name}");
        let role = |(index, grant)| role(&format!("{namespace}-{name}-{index}"), grant, &user);
        let rbac: Vec<Value> = grants.iter().enumerate().flat_map(role).collect();
        cluster.apply_all(rbac.iter().cloned());
        let account = Self { cluster, user, client, rbac };
        for grant in grants {
            account.wait_for(grant);
        }
        account
    }

    /// Sends a request as this account.
    pub(crate) fn request(
        &self,
        method: &str,
        path: &str,
        body: Option<&Value>,
    ) -> Result<Value, String> {
        let request = crate::harness::api_request(&self.client, method, path, body);
        self.cluster.block_on(request)
    }

    /// Waits until the API server's authorizer has seen a grant.
    fn wait_for(&self, [scope, resource, verbs]: &[&str; 3]) {
        let (resource, group) = resource.split_once('.').unwrap_or((resource, ""));
        let (resource, subresource) = resource.split_once('/').unwrap_or((resource, ""));
        let review = json!({"spec": {"user": self.user, "resourceAttributes": {
            "namespace": if *scope == "cluster" { "" } else { scope }, "verb": verbs.split(',').next(),
            "group": group, "resource": resource, "subresource": subresource}}});
        let path = "/apis/authorization.k8s.io/v1/subjectaccessreviews";
        until("the role is in effect", || {
            let status = self.cluster.request("POST", path, Some(&review))?["status"].take();
            let is_allowed = status["allowed"] == true;
            is_allowed.then_some(()).ok_or_else(|| status.to_string())
        });
    }
}

impl Drop for Account<'_> {
    fn drop(&mut self) {
        let documents: Vec<String> = self.rbac.iter().map(Value::to_string).collect();
        let delete = self.cluster.kubectl(&["delete", "-f", "-"]);
        drop(delete.input(format!("---\n{}", documents.join("\n---\n"))).run());
    }
}

/// Returns the role and the binding for one grant.
fn role(name: &str, [scope, resource, verbs]: &[&str; 3], user: &str) -> [Value; 2] {
    let (kind, metadata) = match *scope {
        "cluster" => ("ClusterRole", json!({"name": name})),
        namespace => ("Role", json!({"name": name, "namespace": namespace})),
    };
    let (resource, group) = resource.split_once('.').unwrap_or((resource, ""));
    let verbs: Vec<&str> = verbs.split(',').collect();
    [
        json!({"apiVersion": format!("{RBAC}/v1"), "kind": kind, "metadata": metadata,
            "rules": [{"apiGroups": [group], "resources": [resource], "verbs": verbs}]}),
        json!({"apiVersion": format!("{RBAC}/v1"), "kind": format!("{kind}Binding"), "metadata": metadata,
            "roleRef": {"apiGroup": RBAC, "kind": kind, "name": name},
            "subjects": [{"apiGroup": RBAC, "kind": "User", "name": user}]}),
    ]
}

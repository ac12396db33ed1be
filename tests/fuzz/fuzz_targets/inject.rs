//! Fuzzes backup injection on create and update. The patch only adds fields, is idempotent and
//! deterministic, and its warnings are short.
//!
//! Input: a database, a `---` line, and a list of related objects, both in JSON. CRDs come from the
//! examples.

#![no_main]

use std::sync::LazyLock;

use firebreak::backup::{
    self, ANNOTATION, ClusterLookup, Defaults, Injection, InjectionContext, MAX_WARNING_LEN,
    SecretState,
};
use firebreak::base::object::Object;
use firebreak::base::request::{Operation, Request, User};
use firebreak::cli::inputs::examples;
use firebreak::cli::inputs::manifest_lookup::ManifestLookup;
use libfuzzer_sys::fuzz_target;
use serde_json::Value;

static DEFAULTS: LazyLock<Defaults> =
    LazyLock::new(|| examples::backup_defaults().expect("shipped defaults should compile"));

/// The shipped defaults, with injection enabled on updates too.
static UPDATE_DEFAULTS: LazyLock<Defaults> = LazyLock::new(|| {
    let all = DEFAULTS.all().iter().map(|one| {
        let mut spec = one.spec.clone();
        spec.on_update = firebreak::api::backup_defaults::OnUpdate::Inject;
        spec.allow_restart = true;
        let value = serde_json::json!({"apiVersion": "firebreak.dev/v1alpha1", "kind": "BackupDefaults",
            "metadata": {"name": one.name}, "spec": spec});
        Object::new(value).expect("valid object")
    });
    Defaults::compile(&all.collect::<Vec<_>>()).expect("modified defaults should compile")
});

thread_local! {
    /// Related objects of the examples, loaded once.
    static EXAMPLES: ManifestLookup = examples::databases().expect("examples should load").vicinity;
}

/// Looks up objects in both the examples and the fuzzer's input.
struct MergedLookup<'a> {
    examples: &'a ManifestLookup,
    fuzzed: &'a ManifestLookup,
}

impl ClusterLookup for MergedLookup<'_> {
    fn namespace(&self, name: &str) -> Option<Object> {
        let namespaces = self.fuzzed.objects("", "Namespace", "").unwrap_or_default();
        let found = namespaces.into_iter().find(|it| it.reference().name == name);
        found.or_else(|| self.examples.namespace(name))
    }

    fn objects(&self, group: &str, kind: &str, namespace: &str) -> Option<Vec<Object>> {
        let all = [self.examples, self.fuzzed].map(|it| it.objects(group, kind, namespace));
        let is_known = all.iter().any(Option::is_some);
        is_known.then(|| all.into_iter().flatten().flatten().collect())
    }

    fn secret(&self, namespace: &str, name: &str) -> SecretState {
        match self.fuzzed.secret(namespace, name) {
            SecretState::Keyless => self.examples.secret(namespace, name),
            state => state,
        }
    }

    fn is_reachable(&self, defaults: &str) -> bool {
        self.examples.is_reachable(defaults)
    }
}

fn parse_related(json: &str) -> ManifestLookup {
    let mut lookup = ManifestLookup::default();
    let values: Vec<Value> = serde_json::from_str(json).unwrap_or_default();
    for object in values.into_iter().filter_map(|it| Object::new(it).ok()) {
        lookup.put(&object);
    }
    lookup
}

/// Asserts that all existing values are preserved. Only firebreak's own annotation may change.
fn assert_only_adds(before: &Value, after: &Value) {
    match (before, after) {
        (Value::Null, _) => {}
        (Value::Array(before), Value::Array(_) | Value::Object(_)) if before.is_empty() => {}
        (Value::Object(before), Value::Array(_)) if before.is_empty() => {}
        (Value::Object(before), Value::Object(after)) => {
            for (key, value) in before.iter().filter(|(key, _)| *key != ANNOTATION) {
                assert_only_adds(value, after.get(key).expect("an existing field was removed"));
            }
        }
        (before, after) => assert_eq!(before, after, "an existing value was changed"),
    }
}

fn check_injection(
    request: &Request,
    defaults: &Defaults,
    context: &InjectionContext<'_>,
) -> Injection {
    let injection = backup::inject(request, defaults, context);
    assert_eq!(injection, backup::inject(request, defaults, context));
    for warning in &injection.warnings {
        assert!(warning.len() <= MAX_WARNING_LEN && !warning.contains('\n'));
    }
    let object = request.object.as_ref().expect("request should have an object");
    let after = injection.applied(object).expect("patch should apply");
    // Fields that the annotation lists may be changed or removed.
    if object.annotation(ANNOTATION).is_none() {
        assert_only_adds(object.value(), &after);
    }
    let mut again = request.clone();
    again.object = Some(Object::new(after).expect("patched object should be valid"));
    let again = backup::inject(&again, defaults, context);
    assert!(again.patch.is_empty(), "injection is not idempotent: {again:?}");
    injection
}

fuzz_target!(|data: &str| EXAMPLES.with(|examples| check_input(data, examples)));

fn check_input(data: &str, examples: &ManifestLookup) {
    let (database, related) = data.split_once("\n---\n").unwrap_or((data, "[]"));
    let database = serde_json::from_str(database).ok();
    let Some(object) = database.and_then(|it: Value| Object::new(it).ok()) else {
        return;
    };
    let object = object.in_namespace("databases");
    let fuzzed = parse_related(related);
    let lookup = MergedLookup { examples, fuzzed: &fuzzed };
    let schema = examples.schema(object.reference());
    let context = InjectionContext { schema: schema.as_ref(), around: &lookup, operators: &[] };
    let mut request = Request::create(object.clone(), User::named("engineer"));
    let created = check_injection(&request, &DEFAULTS, &context);
    let _ = backup::unprotected_reason(&object, &lookup);
    let _ = backup::offer(&object, &DEFAULTS, &context);
    let _ = backup::companions(&object, &DEFAULTS, &context);
    request.operation = Operation::Update;
    request.old_object = Some(object.clone());
    check_injection(&request, &UPDATE_DEFAULTS, &context);
    if let Some(Ok(after)) = created.applied(&object).map(Object::new) {
        request.old_object = Some(after);
        check_injection(&request, &Defaults::default(), &context);
    }
}

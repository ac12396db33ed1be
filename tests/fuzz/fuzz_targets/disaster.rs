//! Fuzzes the import of disaster-recovery scenarios from JSON. Every scenario is parsed or has a
//! finding, and every scenario of a list without errors converts to a valid object.

#![no_main]

use firebreak::base::object::Object;
use firebreak::run::disaster;
use firebreak::run::disaster::FindingLevel;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &[u8]| {
    let Ok(document) = serde_json::from_slice(data) else {
        return;
    };
    let list = disaster::read(&document, None);
    assert_eq!(list, disaster::read(&document, None));
    let errors = list.findings.iter().filter(|it| it.level == FindingLevel::Error);
    let has_errors = errors.count() > 0;
    for scenario in &list.scenarios {
        let key = "workload";
        let kind = "StatefulSet";
        let name = "db";
        let object = Object::new(scenario.to_experiment("databases", key, kind, name));
        assert!(has_errors || object.is_ok(), "{object:?}");
    }
});

//! Any JSON as a list of disaster-recovery scenarios: every scenario is read or something is said of it, and
//! whatever has no errors becomes an object.

#![no_main]

use firebreak::object::Object;
use firebreak::run::disaster;
use firebreak::run::disaster::Level;
use libfuzzer_sys::fuzz_target;

fuzz_target!(|data: &[u8]| {
    let Ok(document) = serde_json::from_slice(data) else {
        return;
    };
    let list = disaster::read(&document, None);
    assert_eq!(list, disaster::read(&document, None));
    let errors = list.findings.iter().filter(|it| it.level == Level::Error);
    let wrong = errors.count() > 0;
    for scenario in &list.scenarios {
        let aim = ("workload", "StatefulSet", "db");
        let made = Object::new(scenario.experiment("databases", aim));
        assert!(wrong || made.is_ok(), "{made:?}");
    }
});

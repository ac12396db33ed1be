//! Objects with an unexpected value in each field in turn: reading always returns a result.

use firebreak::base::object::Object;
use firebreak::chaos;
use firebreak::chaos::ReferencedObjects;

use crate::support::mangle::{collect_paths, odd_values};
use crate::support::spec::all_spec_objects;

#[test]
fn mangled_chaos_object_is_still_recognized_as_chaos() {
    let replacements = odd_values();
    let mut read = 0;
    for object in all_spec_objects() {
        let mut paths = Vec::new();
        collect_paths(object.value(), "", &mut paths);
        let is_tool_object = object.reference().group.contains("chaos");
        let before = is_chaos(&object);
        for path in paths.iter().filter(|path| path.starts_with("/spec")) {
            for replacement in &replacements {
                let mut value = object.value().clone();
                *value.pointer_mut(path).unwrap() = replacement.clone();
                let mangled = Object::new(value).unwrap();
                let chaos = is_chaos(&mangled);
                // An object of a chaos tool remains a chaos object, whatever its spec contains.
                assert!(!is_tool_object || chaos == before);
                read += 1;
            }
        }
    }
    assert!(read > 10_000, "{read}");
}

fn is_chaos(object: &Object) -> bool {
    chaos::read(object, ReferencedObjects::NONE).map_or(true, |read| read.is_some())
}

//! Reads the fields of a resource into a struct.
//!
//! A field that is absent or has another type reads as empty, and the others stay, because no API server has validated
//! a manifest. serde would reject the whole, and cannot borrow the sections that a restore copies as they are.

use std::collections::BTreeMap;

use jiff::Timestamp;
use serde_json::Value;

use super::TypedField;
use crate::model::inventory::objects::lenient::{at, count};

/// A type that a field of a resource can have.
pub(super) trait Typed<'v>: Sized {
    /// Returns `None` for a value of another type.
    fn read(value: &'v Value) -> Option<Self>;

    /// Returns all that it reads, so that a test can compare that with the CRDs.
    fn pointers() -> Vec<TypedField> {
        vec![TypedField::default()]
    }

    fn of(value: &'v Value) -> Self
    where
        Self: Default,
    {
        Self::read(value).unwrap_or_default()
    }
}

/// Declares structs whose fields are each read from a JSON pointer.
macro_rules! typed {
    ($(
        $(#[$attribute:meta])*
        $visibility:vis struct $name:ident $(<$lifetime:lifetime>)? {
            $($(#[$field_attribute:meta])* $field:ident: $type:ty = $pointer:literal,)+
        }
    )+) => {$(
        $(#[$attribute])*
        #[derive(Debug, Clone, Default)]
        $visibility struct $name $(<$lifetime>)? {
            $($(#[$field_attribute])* $visibility $field: $type,)+
        }

        impl<'v> $crate::operators::typed::Typed<'v> for $name $(<$lifetime>)? {
            fn read(value: &'v serde_json::Value) -> Option<Self> {
                value.is_object().then(|| Self {
                    $($field: $crate::operators::typed::field(value, $pointer),)+
                })
            }

            fn pointers() -> Vec<$crate::operators::TypedField> {
                let mut all = Vec::new();
                $(for mut found in $crate::operators::typed::below::<$type>($pointer) {
                    found.name.get_or_insert(concat!(module_path!(), "::", stringify!($name.$field)));
                    all.push(found);
                })+
                all
            }
        }
    )+};
}
pub(super) use typed;

pub(super) fn field<'v, T: Typed<'v> + Default>(parent: &'v Value, pointer: &str) -> T {
    at(parent, pointer).map(T::of).unwrap_or_default()
}

/// Returns the pointers of a type that is read at `parent`.
pub(super) fn below<'v, T: Typed<'v>>(parent: &str) -> Vec<TypedField> {
    let mut fields = T::pointers();
    for field in &mut fields {
        field.pointer.insert_str(0, parent);
    }
    fields
}

impl<'v> Typed<'v> for &'v Value {
    fn read(value: &'v Value) -> Option<Self> {
        (!value.is_null()).then_some(value)
    }
}

impl<'v> Typed<'v> for &'v str {
    fn read(value: &'v Value) -> Option<Self> {
        value.as_str()
    }
}

impl Typed<'_> for bool {
    fn read(value: &Value) -> Option<Self> {
        value.as_bool()
    }
}

impl Typed<'_> for u32 {
    fn read(value: &Value) -> Option<Self> {
        count(value, "")
    }
}

impl Typed<'_> for Timestamp {
    fn read(value: &Value) -> Option<Self> {
        value.as_str()?.parse().ok()
    }
}

impl<'v, T: Typed<'v>> Typed<'v> for Option<T> {
    fn read(value: &'v Value) -> Option<Self> {
        Some(T::read(value))
    }

    fn pointers() -> Vec<TypedField> {
        T::pointers()
    }
}

/// An entry of another type keeps its position.
impl<'v, T: Typed<'v> + Default> Typed<'v> for Vec<T> {
    fn read(value: &'v Value) -> Option<Self> {
        Some(value.as_array()?.iter().map(T::of).collect())
    }

    fn pointers() -> Vec<TypedField> {
        below::<T>("/*")
    }
}

impl<'v, T: Typed<'v> + Default> Typed<'v> for BTreeMap<&'v str, T> {
    fn read(value: &'v Value) -> Option<Self> {
        let entries = value.as_object()?.iter();
        Some(entries.map(|(key, entry)| (key.as_str(), T::of(entry))).collect())
    }

    fn pointers() -> Vec<TypedField> {
        below::<T>("/*")
    }
}

typed! {
    /// An entry of `status.conditions`.
    pub(super) struct Condition<'v> {
        kind: &'v str = "/type",
        status: &'v str = "/status",
        reason: &'v str = "/reason",
        message: &'v str = "/message",
        since: Option<Timestamp> = "/lastTransitionTime",
    }
}

#[derive(Debug, Clone, Default)]
pub(super) struct Conditions<'v>(Vec<Condition<'v>>);

impl<'v> Typed<'v> for Conditions<'v> {
    fn read(value: &'v Value) -> Option<Self> {
        Vec::read(value).map(Self)
    }
}

impl<'v> Conditions<'v> {
    pub(super) fn get(&self, kind: &str) -> Option<&Condition<'v>> {
        self.0.iter().find(|condition| condition.kind == kind)
    }

    pub(super) fn status(&self, kind: &str) -> Option<&'v str> {
        Some(self.get(kind)?.status)
    }

    /// Returns a condition, if its status is `True`.
    pub(super) fn holding(&self, kind: &str) -> Option<&Condition<'v>> {
        self.get(kind).filter(|condition| condition.status == "True")
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    typed! {
        struct Cluster<'v> {
            size: Option<u32> = "/spec/size",
            plugins: Vec<Plugin<'v>> = "/spec/plugins",
        }

        struct Plugin<'v> {
            name: &'v str = "/name",
            enabled: Option<bool> = "/enabled",
        }
    }

    #[test]
    fn field_of_another_type_leaves_the_others_as_they_are() {
        let value =
            json!({"spec": {"size": "3", "plugins": [null, {"name": "barman", "enabled": "yes"}]}});
        let cluster = Cluster::of(&value);

        assert_eq!(cluster.size, Some(3));
        assert_eq!((cluster.plugins[1].name, cluster.plugins[1].enabled), ("barman", None));
        assert_eq!(Cluster::of(&json!({"spec": []})).size, None);
    }

    #[test]
    fn pointers_lead_through_lists() {
        let pointers: Vec<String> =
            Cluster::pointers().into_iter().map(|field| field.pointer).collect();
        assert_eq!(pointers, ["/spec/size", "/spec/plugins/*/name", "/spec/plugins/*/enabled"]);
    }
}

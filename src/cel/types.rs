//! Static types of expressions.

use std::fmt;
use std::sync::Arc;

/// The type of an expression, as inferred by the type checker.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Type {
    /// Not known until runtime.
    Dyn,
    /// `null`.
    Null,
    /// A boolean.
    Bool,
    /// A signed 64-bit integer.
    Int,
    /// An unsigned 64-bit integer.
    Uint,
    /// A 64-bit floating-point number.
    Double,
    /// A string.
    String,
    /// Bytes.
    Bytes,
    /// A timestamp.
    Timestamp,
    /// A duration.
    Duration,
    /// A list, with its element type.
    List(Box<Type>),
    /// A map, with its key and value types.
    Map(Box<Type>, Box<Type>),
    /// An optional value.
    Optional(Box<Type>),
    /// The type of a type.
    Type(Box<Type>),
    /// An opaque type from one of the Kubernetes libraries.
    Opaque(&'static str),
    /// A record whose fields are declared.
    Record(Arc<RecordType>),
    /// A type parameter, written as a capital letter in signatures and bound per call.
    Param(u32),
}

/// A named record type with typed fields.
#[derive(Debug, PartialEq, Eq)]
pub struct RecordType {
    /// Type name.
    pub(crate) name: &'static str,
    /// Field names and types.
    pub(crate) fields: Vec<(&'static str, Type)>,
}

impl RecordType {
    /// Returns the type of a field.
    #[must_use]
    pub(crate) fn field(&self, name: &str) -> Option<&Type> {
        let mut fields = self.fields.iter();
        fields.find(|(field, _)| *field == name).map(|(_, ty)| ty)
    }
}

impl fmt::Display for Type {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let label = match self {
            Self::Dyn | Self::Param(_) => "dyn",
            Self::Null => "null",
            Self::Bool => "bool",
            Self::Int => "int",
            Self::Uint => "uint",
            Self::Double => "double",
            Self::String => "string",
            Self::Bytes => "bytes",
            Self::Timestamp => "timestamp",
            Self::Duration => "duration",
            Self::Opaque(name) => name,
            Self::Record(record) => record.name,
            Self::List(item) => return write!(f, "list({item})"),
            Self::Map(key, value) => return write!(f, "map({key}, {value})"),
            Self::Optional(inner) => return write!(f, "optional({inner})"),
            Self::Type(described) => return write!(f, "type({described})"),
        };
        f.write_str(label)
    }
}

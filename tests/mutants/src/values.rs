//! Replacement return values for a function, by its return type.

use syn::{GenericArgument, PathArguments, PathSegment, Type};

const NUMBERS: &[&str] = &[
    "u8", "u16", "u32", "u64", "usize", "i8", "i16", "i32", "i64", "isize",
];

/// Returns expressions of a type. Not every type implements `Default`, so some do not compile and
/// are left out later.
pub(crate) fn values(of: &Type) -> Vec<String> {
    match of {
        Type::Tuple(tuple) => {
            let parts = tuple.elems.iter().map(values);
            let joined = parts.fold(vec![String::new()], |all, part| {
                let pairs = all
                    .iter()
                    .flat_map(|before| part.iter().take(2).map(move |it| (before, it)));
                pairs
                    .map(|(before, it)| format!("{before}{it}, "))
                    .collect()
            });
            joined
                .into_iter()
                .take(4)
                .map(|parts| format!("({parts})"))
                .collect()
        }
        Type::Reference(reference) => match &*reference.elem {
            Type::Path(path) if path.path.is_ident("str") => owned(&["\"\"", "\"xyzzy\""]),
            Type::Slice(_) if reference.mutability.is_none() => owned(&["&[]"]),
            _ => Vec::new(),
        },
        Type::Path(path) => path.path.segments.last().map(named).unwrap_or_default(),
        _ => Vec::new(),
    }
}

fn named(segment: &PathSegment) -> Vec<String> {
    let name = segment.ident.to_string();
    let inner = match &segment.arguments {
        PathArguments::AngleBracketed(generics) => {
            generics.args.iter().find_map(|argument| match argument {
                GenericArgument::Type(inner) => Some(values(inner)),
                _ => None,
            })
        }
        _ => None,
    };
    let each = |wrap: &dyn Fn(&String) -> String| inner.iter().flatten().map(wrap).collect();
    match name.as_str() {
        "bool" => owned(&["true", "false"]),
        "String" => owned(&["String::new()", "\"xyzzy\".into()"]),
        "Option" => [owned(&["None"]), each(&|it| format!("Some({it})"))].concat(),
        "Vec" => [owned(&["vec![]"]), each(&|it| format!("vec![{it}]"))].concat(),
        "Result" if inner.is_some() => each(&|it| format!("Ok({it})")),
        "Result" => owned(&["Ok(Default::default())"]),
        "Box" | "Arc" | "Rc" => each(&|it| format!("{name}::new({it})")),
        // These do not implement `Default`.
        "Self" | "Ordering" => Vec::new(),
        number if NUMBERS.contains(&number) => owned(&["0", "1"]),
        _ => owned(&["Default::default()"]),
    }
}

fn owned(values: &[&str]) -> Vec<String> {
    values.iter().map(|&value| value.to_owned()).collect()
}

//! Expands `${name}` as Flux does after a build. This file has no dependencies, so that the fuzzer
//! can include it.

/// Maximum depth of defaults within defaults.
const MAX_DEPTH: usize = 8;

/// What is known about a variable.
#[derive(Clone, Copy)]
pub(super) enum Variable<'a> {
    Set(&'a str),
    Unset,
    /// It may be set where firebreak cannot look.
    Unknown,
}

/// The result of an expansion.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Expanded {
    pub(super) text: String,
    /// The expressions whose value is not certain. One with a default gets that, and any other
    /// stays as it is.
    pub(super) unknown: Vec<String>,
}

/// Expands `${name}`, `${name:=default}`, `${name:-default}`, `${name=default}` and `$$`.
pub(super) fn expand<'a>(text: &str, lookup: &dyn Fn(&str) -> Variable<'a>) -> Expanded {
    let mut expanded = Expanded::default();
    expanded.append(text, lookup, 0);
    expanded
}

impl Expanded {
    fn append<'a>(&mut self, text: &str, lookup: &dyn Fn(&str) -> Variable<'a>, depth: usize) {
        let mut rest = text;
        while let Some((before, after)) = rest.split_once('$') {
            self.text.push_str(before);
            let Some(inside) = after.strip_prefix('{') else {
                self.text.push('$');
                rest = after.strip_prefix('$').unwrap_or(after);
                continue;
            };
            let Some((expression, after)) = split_at_closing_brace(inside) else {
                self.unknown.push("${".to_owned());
                self.text.push_str("${");
                self.text.push_str(inside);
                return;
            };
            self.evaluate(expression, lookup, depth);
            rest = after;
        }
        self.text.push_str(rest);
    }

    fn evaluate<'a>(
        &mut self,
        expression: &str,
        lookup: &dyn Fn(&str) -> Variable<'a>,
        depth: usize,
    ) {
        let operation = expression
            .trim_start_matches(|letter: char| letter.is_ascii_alphanumeric() || letter == '_');
        let name = expression.strip_suffix(operation).unwrap_or_default();
        let default =
            [":=", ":-", "="].iter().find_map(|operator| operation.strip_prefix(operator));
        let is_supported =
            !name.is_empty() && depth < MAX_DEPTH && (operation.is_empty() || default.is_some());
        let variable = if is_supported { lookup(name) } else { Variable::Unknown };
        match (variable, default.filter(|_| is_supported)) {
            (Variable::Set("") | Variable::Unset, Some(default)) => {
                self.append(default, lookup, depth + 1);
            }
            (Variable::Set(value), _) => self.text.push_str(value),
            (Variable::Unknown, Some(default)) => {
                self.unknown.push(format!("${{{name}}}"));
                self.append(default, lookup, depth + 1);
            }
            (Variable::Unset | Variable::Unknown, None) => {
                let written = format!("${{{expression}}}");
                self.text.push_str(&written);
                self.unknown.push(written);
            }
        }
    }
}

/// Splits the text after `${` at the brace that closes it.
fn split_at_closing_brace(text: &str) -> Option<(&str, &str)> {
    let mut open = 0_usize;
    let mut previous = ' ';
    for (index, letter) in text.char_indices() {
        match letter {
            '{' if previous == '$' => open += 1,
            '}' if open == 0 => return text.get(..index).zip(text.get(index + 1..)),
            '}' => open -= 1,
            _ => {}
        }
        previous = letter;
    }
    None
}

#[cfg(test)]
mod tests {
    use super::{Variable, expand};

    fn lookup(name: &str) -> Variable<'static> {
        match name {
            "mode" => Variable::Set("all"),
            "empty" => Variable::Set(""),
            "hidden" => Variable::Unknown,
            _ => Variable::Unset,
        }
    }

    #[test]
    fn variables_are_expanded_as_by_flux() {
        for (text, expected, unknown) in [
            ("${mode} $mode $${mode} $", "all $mode ${mode} $", ""),
            ("${mode:=one}${empty:-a}${other=b}${empty}", "allab", ""),
            ("${other:=${mode}-${empty:=é}}", "all-é", ""),
            ("${other}", "${other}", "${other}"),
            ("${hidden:=one}", "one", "${hidden}"),
            ("${mode/a/b}", "${mode/a/b}", "${mode/a/b}"),
            ("a ${mode", "a ${mode", "${"),
        ] {
            let expanded = expand(text, &lookup);
            assert_eq!(expanded.text, expected);
            assert_eq!(expanded.unknown.concat(), unknown, "{text}");
        }
    }
}

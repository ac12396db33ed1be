//! The named values of a profile, which its expressions read as `variables.NAME`.

use std::sync::OnceLock;

use super::expression::{ENVIRONMENT, INPUTS};
use crate::base::object::Unreadable;
use crate::cel::{Environment, Program};

/// A value as the profile defines it.
#[derive(Debug)]
pub(super) struct Definition {
    /// Path of the field with its expression.
    pub(super) field: String,
    pub(super) name: String,
    pub(super) source: String,
}

/// The values of one profile. They are compiled on first use, and each may read the earlier ones.
#[derive(Debug, Default)]
pub(super) struct Variables {
    definitions: Vec<Definition>,
    compiled: OnceLock<Result<CompiledVariables, Unreadable>>,
}

#[derive(Debug)]
pub(super) struct CompiledVariables {
    pub(super) environment: Environment,
    /// The program of each value, and the inputs that it reads.
    programs: Vec<(Program, [bool; INPUTS])>,
}

impl Variables {
    pub(super) fn new(definitions: Vec<Definition>) -> Self {
        Self { definitions, compiled: OnceLock::new() }
    }

    pub(super) fn compiled(&self) -> Result<&CompiledVariables, &Unreadable> {
        self.compiled.get_or_init(|| self.compile()).as_ref()
    }

    fn compile(&self) -> Result<CompiledVariables, Unreadable> {
        let mut compiled =
            CompiledVariables { environment: ENVIRONMENT.clone(), programs: Vec::new() };
        for Definition { field, name, source } in &self.definitions {
            let program = compiled.environment.compile(source);
            let program = program.map_err(|error| Unreadable::new(field, error.to_string(), ""))?;
            compiled.environment.declare(&format!("variables.{name}"), &program);
            let inputs = compiled.inputs_of(&program);
            compiled.programs.push((program, inputs));
        }
        Ok(compiled)
    }
}

impl CompiledVariables {
    /// Returns the program of the value in a slot.
    pub(super) fn program(&self, slot: usize) -> Option<&Program> {
        Some(&self.programs.get(slot.checked_sub(INPUTS)?)?.0)
    }

    /// Returns whether a program reads each input, itself or through a value.
    pub(super) fn inputs_of(&self, program: &Program) -> [bool; INPUTS] {
        std::array::from_fn(|input| {
            let mut values = (INPUTS..).zip(&self.programs);
            program.reads(input)
                || values.any(|(slot, (_, inputs))| program.reads(slot) && inputs[input])
        })
    }
}

//! The assessment of databases, through the commands that show it.

mod cases;
mod properties;
mod states;

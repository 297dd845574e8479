//! Collects validation errors so that one response names every invalid field.

use std::fmt::Display;

use deskbell_http::Problem;

#[derive(Default)]
pub(crate) struct FieldErrors {
    errors: Vec<(&'static str, String)>,
}

impl FieldErrors {
    pub(crate) fn check<T, E: Display>(&mut self, pointer: &'static str, parsed: Result<T, E>) -> Option<T> {
        parsed.map_err(|error| self.errors.push((pointer, error.to_string()))).ok()
    }

    pub(crate) fn into_problem(self) -> Problem {
        let problem = Problem::invalid("one or more fields are invalid");
        self.errors
            .into_iter()
            .fold(problem, |problem, (pointer, message)| problem.with_field(pointer, message))
    }
}

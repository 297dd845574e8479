//! All of Deskbell in one program: the services, together or one by one, and the operator's commands.

mod command;

use std::process::ExitCode;

use clap::Parser as _;

use crate::command::Arguments;

fn main() -> ExitCode {
    if let Some(code) = deskbell_files::decoder::run_if_requested() {
        return code;
    }
    let arguments = Arguments::parse();
    deskbell_runtime::main("deskbell", async |settings, shutdown| {
        Box::pin(command::execute(arguments, settings, shutdown)).await
    })
}

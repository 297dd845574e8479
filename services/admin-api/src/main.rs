use std::process::ExitCode;

fn main() -> ExitCode {
    deskbell_runtime::main("admin-api", deskbell_admin_api::run)
}

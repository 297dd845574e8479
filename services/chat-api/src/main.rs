use std::process::ExitCode;

fn main() -> ExitCode {
    if let Some(code) =
        deskbell_files::decoder::run_if_requested().or_else(|| deskbell_runtime::reject_arguments("chat-api"))
    {
        return code;
    }
    deskbell_runtime::main("chat-api", deskbell_chat_api::run)
}

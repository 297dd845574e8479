use std::process::ExitCode;

fn main() -> ExitCode {
    deskbell_runtime::main("chat-api", deskbell_chat_api::run)
}

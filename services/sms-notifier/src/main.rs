use std::process::ExitCode;

use deskbell_sms_notifier::fault_injection::Faults;

fn main() -> ExitCode {
    if let Some(code) = deskbell_files::decoder::run_if_requested()
        .or_else(|| deskbell_runtime::reject_arguments("sms-notifier"))
    {
        return code;
    }
    deskbell_runtime::main("sms-notifier", async |settings, shutdown| {
        deskbell_sms_notifier::run(settings, Faults::none(), shutdown).await
    })
}

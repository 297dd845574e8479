use std::process::ExitCode;

use deskbell_sms_notifier::faults::Faults;

fn main() -> ExitCode {
    deskbell_runtime::main("sms-notifier", async |settings, shutdown| {
        deskbell_sms_notifier::run(settings, Faults::none(), shutdown).await
    })
}

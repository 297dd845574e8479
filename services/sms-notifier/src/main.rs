use std::process::ExitCode;

use deskbell_sms_notifier::faults::Faults;

fn main() -> ExitCode {
    deskbell_runtime::main("sms-notifier", async |settings, shutdown| {
        #[cfg(feature = "fault-points")]
        let faults = Faults::from_arguments(std::env::args())?;
        #[cfg(not(feature = "fault-points"))]
        let faults = Faults::none();
        deskbell_sms_notifier::run(settings, faults, shutdown).await
    })
}

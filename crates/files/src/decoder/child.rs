//! The decoder process.

use std::fs::File;
use std::io::{self, Read as _, Write as _};
use std::os::fd::AsFd as _;
use std::process::ExitCode;

use deskbell_domain::conversations::files::FileKind;
use deskbell_media::{MediaRejection, SUPPORTS_HEIC, SanitizedFile};
use rustix::process::{Resource, Rlimit, getrlimit, nice, setrlimit};

use super::{ARGUMENT, output};

struct Job {
    decode: fn(Vec<u8>) -> Result<SanitizedFile, MediaRejection>,
    memory_bytes: u64,
    cpu_seconds: u64,
}

/// Room for 100 MB of pixels, the file, and the resized copy.
const PHOTO: Job = Job {
    decode: deskbell_media::sanitize_photo,
    memory_bytes: 140_000_000,
    cpu_seconds: if SUPPORTS_HEIC { 15 } else { 8 },
};
const VOICE: Job = Job { decode: deskbell_media::sanitize_voice, memory_bytes: 40_000_000, cpu_seconds: 2 };

/// Call this first in `main`. Returns the exit code if this process was started as a decoder.
pub fn run_if_requested() -> Option<ExitCode> {
    let mut arguments = std::env::args_os().skip(1);
    arguments.next().filter(|first| first == ARGUMENT)?;
    let job = if arguments.next()? == FileKind::Voice.as_str() { VOICE } else { PHOTO };
    Some(if job.run().is_ok() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

impl Job {
    fn run(&self) -> io::Result<()> {
        let mut bytes = Vec::new();
        let mut stdout = io::stdout().lock();
        // Unlike `Stdin`, a `File` allocates exactly its size.
        File::from(io::stdin().as_fd().try_clone_to_owned()?).read_to_end(&mut bytes)?;
        self.restrict_process()?;
        stdout.write_all(output::STARTED)?;
        stdout.flush()?;
        output::write(&mut stdout, (self.decode)(bytes))?;
        stdout.flush()
    }

    fn restrict_process(&self) -> io::Result<()> {
        // When the machine is short of CPU or memory, the server comes first.
        let _best_effort = (nice(10), std::fs::write("/proc/self/oom_score_adj", "1000"));
        // macOS rejects memory limits.
        if cfg!(target_os = "linux") {
            lower_limit(Resource::Data, self.memory_bytes, self.memory_bytes)?;
        }
        // The soft limit sends SIGXCPU, which the server can tell apart from an outside kill.
        lower_limit(Resource::Cpu, self.cpu_seconds, self.cpu_seconds + 1)?;
        // No core dumps of customers' photos, and no new files or sockets.
        [Resource::Core, Resource::Nofile].into_iter().try_for_each(|resource| lower_limit(resource, 0, 0))
    }
}

fn lower_limit(resource: Resource, soft: u64, hard: u64) -> io::Result<()> {
    let inherited = getrlimit(resource).maximum.unwrap_or(u64::MAX);
    Ok(setrlimit(
        resource,
        Rlimit { current: Some(soft.min(inherited)), maximum: Some(hard.min(inherited)) },
    )?)
}

//! CPU time and memory of processes, read from `/proc`.

use std::collections::HashMap;
use std::fs;
use std::time::Duration;

use anyhow::{Context as _, Result};

/// `sysconf(_SC_CLK_TCK)`, which is 100 on any current Linux.
const TICKS_PER_SECOND: u64 = 100;

/// In KiB.
#[derive(Debug, Clone, Copy)]
pub struct Memory {
    pub resident: u64,
    /// Resident memory, with each shared page divided among the processes that map it.
    pub proportional: u64,
}

pub fn memory(pid: u32) -> Result<Memory> {
    let text = fs::read_to_string(format!("/proc/{pid}/smaps_rollup"))?;
    let field = |name: &str| -> Option<u64> {
        text.lines().find_map(|line| line.strip_prefix(name)?.split_whitespace().next()?.parse().ok())
    };
    let memory = field("Rss:").zip(field("Pss:"));
    let (resident, proportional) = memory.context("smaps_rollup has no Rss and Pss")?;
    Ok(Memory { resident, proportional })
}

/// `RssAnon` in KiB: the process's data, without its code.
pub fn anonymous_memory(pid: u32) -> Result<u64> {
    status(pid, "RssAnon:")
}

/// Peak resident memory, in KiB.
pub fn peak_memory(pid: u32) -> Result<u64> {
    status(pid, "VmHWM:")
}

pub fn open_sockets(pid: u32) -> Result<u32> {
    let targets =
        fs::read_dir(format!("/proc/{pid}/fd"))?.filter_map(|fd| fs::read_link(fd.ok()?.path()).ok());
    Ok(targets.filter(|target| target.to_string_lossy().starts_with("socket:")).count().try_into()?)
}

fn status(pid: u32, name: &str) -> Result<u64> {
    let text = fs::read_to_string(format!("/proc/{pid}/status"))?;
    let field = text.lines().find_map(|line| line.strip_prefix(name)?.split_whitespace().next());
    Ok(field.with_context(|| format!("process status is missing {name}"))?.parse()?)
}

/// User and system time used by a process and its running descendants.
pub fn cpu_time(root: u32) -> Duration {
    let mut used = HashMap::new();
    for entry in fs::read_dir("/proc").into_iter().flatten().flatten() {
        let pid = entry.file_name().to_str().and_then(|name| name.parse::<u32>().ok());
        let Some(pid) = pid else { continue };
        // The process may have exited in the meantime.
        let Ok(stat) = fs::read_to_string(entry.path().join("stat")) else { continue };
        used.extend(parent_and_ticks(&stat).map(|known| (pid, known)));
    }
    let is_descendant = |pid: u32| {
        let mut ancestors = std::iter::successors(Some(pid), |pid| used.get(pid).map(|(parent, _)| *parent));
        ancestors.any(|pid| pid == root)
    };
    let ticks: u64 = used.iter().filter(|(pid, _)| is_descendant(**pid)).map(|(_, (_, ticks))| ticks).sum();
    Duration::from_millis(ticks * 1000 / TICKS_PER_SECOND)
}

/// From a line of `/proc/PID/stat` (proc(5)): fields 4, 14 and 15.
fn parent_and_ticks(stat: &str) -> Option<(u32, u64)> {
    // The name in parentheses may contain any character.
    let (_, rest) = stat.rsplit_once(')')?;
    let fields: Vec<&str> = rest.split_whitespace().collect();
    let ticks = |index: usize| fields.get(index)?.parse::<u64>().ok();
    Some((fields.get(1)?.parse().ok()?, ticks(11)? + ticks(12)?))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn stat_parser_handles_parentheses_in_process_name() {
        let stat = "42 (a) b (c) S 7 42 42 0 -1 4194304 100 0 0 0 11 5 0 0 20 0 1 0 1 1 1";
        assert_eq!(parent_and_ticks(stat), Some((7, 16)));
    }

    #[test]
    fn reads_memory_of_current_process() {
        let memory = memory(std::process::id()).unwrap();
        assert!(memory.resident >= memory.proportional && memory.proportional > 0);
        let anonymous = anonymous_memory(std::process::id()).unwrap();
        assert!(anonymous > 0 && anonymous < memory.resident);
    }
}

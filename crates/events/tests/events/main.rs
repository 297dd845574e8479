mod compatibility;
mod golden;
mod rubbish;
mod samples;

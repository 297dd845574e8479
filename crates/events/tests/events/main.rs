mod compatibility;
mod golden;
mod samples;
mod untrusted_input;

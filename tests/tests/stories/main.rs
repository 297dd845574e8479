//! End-to-end stories, run twice: in one process on SQLite, and as three services on PostgreSQL and RabbitMQ.

mod broker;
mod callbacks;
mod chat_numbers;
mod chats;
mod crowds;
mod demo;
mod doctor;
mod first_run;
mod floods;
mod link;
mod mail;
mod many_chats;
mod missed_sms;
mod owner;
mod privacy;
mod reaching;
mod recipients;
mod short_way;
mod side_by_side;
mod sms_answers;
mod starting;
mod stopping;
mod strangers;
mod twilio;
mod unclear;

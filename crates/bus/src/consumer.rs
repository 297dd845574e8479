use crate::{ReceivedEvent, memory, rabbit};

/// Consumers of the same queue compete for its events.
#[derive(Debug)]
pub struct EventConsumer(pub(crate) Source);

#[derive(Debug)]
pub(crate) enum Source {
    Memory(memory::MemoryConsumer),
    Rabbit(Box<rabbit::RabbitConsumer>),
}

impl EventConsumer {
    /// Waits for the next delivery, across reconnects. `None` once the bus is closed. Cancel safe.
    pub async fn next(&mut self) -> Option<ReceivedEvent> {
        match &mut self.0 {
            Source::Memory(consumer) => consumer.next().await,
            Source::Rabbit(consumer) => consumer.next().await,
        }
    }
}

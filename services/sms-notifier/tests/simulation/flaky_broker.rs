//! A broker that goes down, returns unroutable messages, confirms too late, or loses its disk.

use std::sync::{Arc, Mutex};
use std::time::Duration;

use deskbell_bus::{Bus, BusSettings, ConfirmOutcome, Event, EventConsumer, PublishError, check_confirm};
use rand::RngExt as _;
use rand::rngs::StdRng;

/// The queue itself is the in-process bus.
pub struct Broker {
    pub bus: Bus,
    pub events: EventConsumer,
    rng: Arc<Mutex<StdRng>>,
    pub faulty: bool,
}

fn empty_bus() -> Bus {
    let mut settings = BusSettings::new("memory:", "simulation");
    settings.retry_delay_min = Duration::ZERO;
    settings.retry_delay_max = Duration::ZERO;
    Bus::open(&settings).unwrap()
}

impl Broker {
    pub fn new(rng: Arc<Mutex<StdRng>>) -> Self {
        let bus = empty_bus();
        Self { events: bus.events(), bus, rng, faulty: true }
    }

    pub fn lose_disk(&mut self) {
        self.bus = empty_bus();
        self.events = self.bus.events();
    }

    /// Like the real bus, derives each publish's result from the broker's confirm.
    pub fn publisher(
        &self,
    ) -> impl Fn(Event) -> futures_util::future::BoxFuture<'static, Result<(), PublishError>> + use<> {
        let bus = self.bus.clone();
        let rng = Arc::clone(&self.rng);
        let faulty = self.faulty;
        move |event| {
            let roll: u32 = if faulty { rng.lock().unwrap().random_range(0..100) } else { 100 };
            let bus = bus.clone();
            Box::pin(async move {
                match roll {
                    0..10 => Err(PublishError::NotConnected),
                    // Accepted, but the confirm is lost.
                    10..20 => bus.publish(&event).await.and(Err(PublishError::Timeout)),
                    20..25 => Err(PublishError::ConnectionLost),
                    // No queue: the broker acknowledges and returns the message.
                    25..35 => check_confirm(ConfirmOutcome { acked: true, returned: true })
                        .inspect(|()| panic!("returned event was treated as published")),
                    35..40 => check_confirm(ConfirmOutcome { acked: false, returned: false }),
                    _ => bus
                        .publish(&event)
                        .await
                        .and(check_confirm(ConfirmOutcome { acked: true, returned: false })),
                }
            })
        }
    }
}

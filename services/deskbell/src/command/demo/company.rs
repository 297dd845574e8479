//! Sample data: Bright Homes, a home repair company, with its staff and conversations.

/// A recipient other than the owner.
pub(super) struct Phone {
    pub(super) name: &'static str,
    pub(super) number: &'static str,
    pub(super) verified: bool,
    pub(super) types: Option<&'static [&'static str]>,
    /// The statuses and error code that the Twilio stand-in reports.
    pub(super) sms_outcome: Option<(&'static [&'static str], u32)>,
}

pub(super) const PHONES: [Phone; 4] = [
    Phone { name: "Sofia Reyes", number: "+14155552672", verified: true, types: None, sms_outcome: None },
    Phone {
        name: "Workshop",
        number: "+14155552673",
        verified: true,
        types: Some(&["new_chat", "urgent_chat"]),
        sms_outcome: Some((&["sent", "undelivered"], 30_006)),
    },
    Phone {
        name: "Night service",
        number: "+14155552674",
        verified: true,
        types: Some(&["urgent_chat", "offline_hours"]),
        sms_outcome: Some((&["failed"], 30_034)),
    },
    Phone { name: "Tom (new)", number: "+14155552675", verified: false, types: None, sms_outcome: None },
];

pub(super) const OWNER: &str = "Alex Bright";
pub(super) const AGENT: (&str, &str) = ("Sofia Reyes", "sofia@brighthomes.example");
pub(super) const WEBSITE: &str = "https://www.brighthomes.example";

/// Added to the default quick replies.
pub(super) const QUICK_REPLY: (&str, &str) =
    ("Prices", "A visit is $95 and includes the first half hour. You get a price before we begin.");

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Writer {
    Customer,
    Owner,
    Agent,
    /// The agent's internal note.
    Note,
}

pub(super) struct Chat {
    pub(super) name: Option<&'static str>,
    pub(super) phone: Option<&'static str>,
    pub(super) email: Option<&'static str>,
    pub(super) page: &'static str,
    pub(super) locale: &'static str,
    pub(super) urgent: bool,
    /// Minutes ago, writer, text.
    pub(super) lines: &'static [(u64, Writer, &'static str)],
    /// How many minutes ago it was closed.
    pub(super) closed: Option<u64>,
}

const QUIET: Chat = Chat {
    name: None,
    phone: None,
    email: None,
    page: "/",
    locale: "en",
    urgent: false,
    lines: &[],
    closed: None,
};

use Writer::{Agent, Customer, Note, Owner};

pub(super) const CHATS: [Chat; 12] = [
    Chat {
        name: Some("Daniel Kim"),
        email: Some("daniel.kim@example.com"),
        page: "/services/heating",
        lines: &[
            (1_500, Customer, "Hi, do you also service heat pumps? Ours is a Daikin from 2019."),
            (1_492, Owner, "Hello Daniel, we do. Is it due for its yearly check or is something wrong?"),
            (1_488, Customer, "Just the yearly check."),
            (1_480, Owner, "Thursday at 10 would be free. Shall I put you down?"),
            (1_471, Customer, "Perfect, thank you!"),
        ],
        closed: Some(1_465),
        ..QUIET
    },
    Chat {
        name: Some("Carmen Ortega"),
        phone: Some("+1 415 555 0134"),
        page: "/es/contacto",
        locale: "es",
        lines: &[
            (1_330, Customer, "Buenas noches, se fue la luz en media casa. ¿Atienden mañana temprano?"),
            (1_322, Agent, "Buenas noches, Carmen. Sí, podemos estar ahí a las 8. ¿Cuál es su dirección?"),
            (1_318, Customer, "Calle Valencia 812, apartamento 3. Muchas gracias."),
            (1_316, Note, "Old building, fuse box is in the cellar. Bring the long ladder."),
            (1_310, Agent, "Anotado. Hasta mañana a las 8."),
        ],
        closed: Some(700),
        ..QUIET
    },
    Chat {
        name: Some("Olivia Brown"),
        email: Some("olivia@example.com"),
        page: "/prices",
        lines: &[
            (420, Customer, "What does it cost to have a dishwasher connected?"),
            (
                411,
                Agent,
                "A visit is $95 and includes the first half hour, which is enough for most dishwashers.",
            ),
            (405, Customer, "Great, I will call when it has arrived."),
        ],
        closed: Some(398),
        ..QUIET
    },
    Chat {
        name: Some("Raj Patel"),
        phone: Some("+1 415 555 0177"),
        page: "/services/plumbing",
        urgent: true,
        lines: &[
            (240, Customer, "Burst pipe in the basement! Water is coming up to the freezer."),
            (239, Owner, "Raj, turn off the main valve next to the meter. We are on our way, 20 minutes."),
            (236, Customer, "Found it, water has stopped. Thank you!!"),
            (150, Owner, "Good. The new piece of pipe is in; please keep an eye on it tonight."),
            (144, Customer, "All dry. You saved my evening."),
        ],
        closed: Some(130),
        ..QUIET
    },
    Chat {
        name: Some("Lucía Fernández"),
        email: Some("lucia.f@example.com"),
        page: "/es/servicios",
        locale: "es",
        lines: &[
            (190, Customer, "Hola, ¿pueden darme un presupuesto para cambiar la caldera?"),
            (181, Agent, "¡Hola, Lucía! Claro. ¿Nos puede enviar una foto de la placa de la caldera?"),
            (176, Customer, "Se la mando esta tarde cuando llegue a casa."),
        ],
        ..QUIET
    },
    Chat {
        name: Some("Grace Lee"),
        phone: Some("+1 415 555 0119"),
        page: "/contact",
        lines: &[
            (95, Customer, "The technician left his drill here yesterday. Shall I keep it or bring it by?"),
            (
                88,
                Agent,
                "Oh, thank you for telling us, Grace! We fetch it tomorrow around noon if you are in.",
            ),
            (86, Note, "Tom's drill. He passes her street tomorrow anyway."),
            (80, Customer, "I am in until 2. See you then."),
        ],
        ..QUIET
    },
    Chat {
        name: Some("Miguel Santos"),
        phone: Some("+1 415 555 0188"),
        page: "/es/contacto",
        locale: "es",
        urgent: true,
        lines: &[
            (52, Customer, "Huele a gas en la cocina desde hace una hora."),
            (
                51,
                Owner,
                "Miguel, abra las ventanas, no encienda nada y salga de la casa. Llame ya al 911. Vamos en camino.",
            ),
            (47, Customer, "Ya estamos fuera, los bomberos vienen."),
            (33, Owner, "Muy bien. Estamos delante de su casa en 5 minutos."),
        ],
        ..QUIET
    },
    Chat {
        page: "/",
        lines: &[
            (41, Customer, "Are you open on Saturday?"),
            (38, Agent, "Yes, from 9 to 1."),
            (37, Customer, "ok thx"),
        ],
        closed: Some(30),
        ..QUIET
    },
    Chat {
        name: Some("Emma Wilson"),
        email: Some("emma.wilson@example.com"),
        page: "/services/electric",
        lines: &[
            (26, Customer, "We would like a charger for our car in the garage. Who could have a look at it?"),
            (19, Customer, "The garage is about 30 ft from the fuse box, if that helps."),
        ],
        ..QUIET
    },
    Chat {
        name: Some("José Navarro"),
        phone: Some("+1 415 555 0161"),
        page: "/es",
        locale: "es",
        lines: &[(11, Customer, "Buenas, la lavadora pierde agua por debajo. ¿Pueden venir hoy?")],
        ..QUIET
    },
    Chat {
        name: Some("Hannah Schmidt"),
        phone: Some("+1 415 555 0142"),
        page: "/contact",
        urgent: true,
        lines: &[
            (4, Customer, "Emergency: there is water dripping from the ceiling lamp in the hallway."),
            (2, Customer, "It is getting more. What should I do?"),
        ],
        ..QUIET
    },
    Chat {
        page: "/prices",
        lines: &[(1, Customer, "Hello, is somebody there? I have a question about your prices.")],
        ..QUIET
    },
];

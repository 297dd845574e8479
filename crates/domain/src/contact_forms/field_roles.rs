//! Decides what each field is for. The owner's choice comes first, and the rest is guessed.

use serde::{Deserialize, Serialize};

use super::field::{Field, InputKind, is_among, readable, without_street, words};
use super::{ChosenRoles, urgency};
use crate::conversations::message_input::normalize_email;
use crate::phone::{Country, PhoneNumber, extract_number};

/// What a contact form field is used for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema, strum::EnumMessage, strum::VariantArray))]
pub enum FieldRole {
    /// The customer's name, or part of it.
    Name,
    /// The customer's phone number.
    Phone,
    /// The customer's email address.
    Email,
    /// Starts the message.
    Message,
    /// Asks whether it's an emergency.
    Emergency,
    /// An optional checkbox for agreeing to texts.
    Consent,
    /// Follows the message, with its label.
    Other,
    /// Isn't saved.
    Ignore,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ChosenRole {
    pub role: FieldRole,
    /// For consent: the wording next to the checkbox.
    pub consent_label: Option<String>,
}

/// How to find one detail.
struct Clue {
    role: FieldRole,
    kind: Option<InputKind>,
    /// In order of preference.
    names: &'static str,
    /// Whether a field shows its role, whatever it's called.
    is_evident: fn(&Field, Country) -> bool,
}

pub(super) const FIRST_NAMES: &str =
    "first name,contact first name,firstname,fname,first,name first,given name,prenom,vorname";
pub(super) const LAST_NAMES: &str = "last name,contact last name,lastname,lname,last,name last,surname,family name,apellido,apellidos,nachname,sobrenome";
pub(super) const MESSAGE_WORDS: &str =
    "message subject describe description problem issue comment comments details help tell happening wrong";
/// Parsing a phone number is slow, and no real form has more.
const CANDIDATES_MAX: usize = 10;
const EVIDENT_FIELDS_MAX: usize = 50;
/// An unlabeled answer this long is probably the message.
const SENTENCE_WORDS_MIN: usize = 4;

const NAME: Clue = Clue {
    role: FieldRole::Name,
    kind: Some(InputKind::Name),
    names: "name,full name,fullname,contact name,user name,from name,first and last name,nombre,nombre completo,nom,nome,الاسم",
    is_evident: |field, _| field.label.ends_with("your name?"),
};
const CLUES: [Clue; 6] = [
    Clue {
        role: FieldRole::Phone,
        kind: Some(InputKind::Phone),
        names: "mobile,mobile number,mobile phone,mobile phone number,cell,cell number,cell phone,cell phone number,celular,movil,handy,\
            phone,phone number,phone no,user phone,contact phone,contact number,callback number,tel,telephone,telephone number,telefon,\
            telefonnummer,telefono,telefone,الهاتف,home phone,home phone number,home number,phone home,daytime phone,day phone,\
            evening phone,work phone,work phone number,work number,phone work,office phone,secondary phone,alternate phone",
        is_evident: |field, country| {
            PhoneNumber::parse(&field.value, country).is_ok_and(|number| !number.has_new_area_code())
        },
    },
    Clue {
        role: FieldRole::Email,
        kind: Some(InputKind::Email),
        names: "email,e mail,email address,e mail address,user email,contact email,mail,correo,correo electronico,courriel,\
            personal email,home email,work email",
        is_evident: |field, _| {
            !field.value.contains(char::is_whitespace) && normalize_email(&field.value).is_some()
        },
    },
    Clue { kind: None, is_evident: |_, _| false, names: FIRST_NAMES, ..NAME },
    Clue { kind: None, is_evident: |_, _| false, names: LAST_NAMES, ..NAME },
    NAME,
    Clue {
        role: FieldRole::Message,
        kind: Some(InputKind::LongText),
        names: "message,mensaje,nachricht,mensagem,الرسالة,how can we help,description,problem,comments,comment,details,body,subject",
        is_evident: |field, _| {
            let is_sentence =
                without_street(&field.value).split_whitespace().nth(SENTENCE_WORDS_MIN - 1).is_some();
            !field.is_choice()
                && !field.is_yes()
                && !field.is_no()
                && (field.mentions(MESSAGE_WORDS) || (field.is_unlabeled() && is_sentence))
        },
    },
];

/// A field and its role.
pub(super) struct Entry<'a> {
    pub(super) field: &'a Field,
    pub(super) role: FieldRole,
    pub(super) chosen: Option<&'a ChosenRole>,
    /// Whether the detail may be someone else's, judging by its label.
    pub(super) is_uncertain: bool,
}

pub(super) fn assign<'a>(fields: &'a [Field], roles: &'a ChosenRoles, country: Country) -> Vec<Entry<'a>> {
    let entry = |field: &'a Field| {
        let chosen = roles.get(&field.key);
        Entry {
            field,
            role: chosen.map_or_else(|| guess_alone(field), |chosen| chosen.role),
            chosen,
            is_uncertain: false,
        }
    };
    let mut entries: Vec<Entry<'_>> = fields.iter().map(entry).collect();

    for clue in CLUES {
        let is_settled = |entry: &Entry<'_>| entry.role == clue.role && entry.chosen.is_some();
        // Choosing a first name leaves the last name to be found.
        let is_wanted = clue.kind.is_none() || !entries.iter().any(is_settled);
        if is_wanted && let Some(index) = clue.find(&entries, country) {
            let entry = &mut entries[index];
            entry.role = clue.role;
            let is_known = entry.field.is_named(clue.names)
                || entry.field.is_unlabeled()
                || entry.field.is_named("number");
            entry.is_uncertain = !is_known || is_qualified(entry.field);
        }
    }
    entries
}

/// Whether the label is like "Phone (landlord)".
fn is_qualified(field: &Field) -> bool {
    field
        .label
        .split_once('(')
        .is_some_and(|(_, remark)| !is_among(&words(remark), "required optional mobile cell"))
}

/// Such as `lead_id=8841203`. A label that a person wrote, or a unit number, may matter to the job.
fn is_internal_id(field: &Field, id: &str) -> bool {
    let has_written_label = id.contains(' ') || field.label != readable(id);
    !has_written_label
        && field.label.rsplit(' ').next().is_some_and(|word| is_among(word, "id oid uuid"))
        && !field.mentions("unit apt")
        && !field.value.contains([' ', '@'])
}

/// The guess that doesn't depend on other fields.
fn guess_alone(field: &Field) -> FieldRole {
    let is_tracking = field.mentions("utm campaign referrer referer gclid fbclid msclkid")
        || field.is_named("page,post title,keyword");
    let id = field.key.rsplit('/').next().unwrap_or_default();
    let is_consent = [id, &field.label].into_iter().any(|name| {
        matches!(words(name).trim_start_matches("your "), "sms consent" | "sms consent optional")
    });

    if is_consent && field.kind != InputKind::Hidden {
        FieldRole::Consent
    } else if is_internal_id(field, id)
        || is_tracking
        || matches!(field.kind, InputKind::Hidden | InputKind::ContactRecord)
    {
        FieldRole::Ignore
    } else if urgency::asks_if_urgent(field) {
        FieldRole::Emergency
    } else {
        FieldRole::Other
    }
}

impl FieldRole {
    /// Whether a value can have this role. One that can't stays in the message.
    pub(super) fn accepts(self, value: &str, country: Country) -> bool {
        match self {
            Self::Phone => !value.contains('@') && extract_number(value, country).is_some(),
            Self::Email => value.contains('@'),
            _ => true,
        }
    }
}

impl Clue {
    /// Looks by name and type, then for the only evident value, and then in the sender's contact record.
    fn find(&self, entries: &[Entry<'_>], country: Country) -> Option<usize> {
        let field = |index: &usize| entries[*index].field;
        let guessed = || (0..entries.len()).filter(|index| entries[*index].chosen.is_none());
        let unused = || {
            guessed()
                .filter(|index| entries[*index].role == FieldRole::Other)
                .filter(|index| self.role != FieldRole::Message || !urgency::is_contact_detail(field(index)))
        };

        let has_kind = |index: &usize| self.kind == Some(field(index).kind);
        let mut known: Vec<usize> =
            unused().filter(|index| has_kind(index) || field(index).is_named(self.names)).collect();
        known.sort_by_cached_key(|index| {
            let is_long_text = self.role == FieldRole::Message && has_kind(index);
            let field = field(index);
            let is_customers = field.key.contains("/customer/");
            (
                !is_long_text,
                !is_customers,
                field.name_rank(self.names).unwrap_or(usize::MAX),
                is_qualified(field),
            )
        });

        // If the customer's own field is unusable, any other value is someone else's.
        if !known.is_empty() {
            return known
                .into_iter()
                .take(CANDIDATES_MAX)
                .find(|index| self.role.accepts(&field(index).value, country));
        }

        let mut evident = unused()
            .take(EVIDENT_FIELDS_MAX)
            .filter(|index| !field(index).is_link() && (self.is_evident)(field(index), country));
        let found = match self.role {
            FieldRole::Message => evident.max_by_key(|index| field(index).value.len()),
            _ => {
                let first = evident.next();
                let is_only_one = first.is_some() && evident.next().is_none();
                if is_only_one { first } else { None }
            }
        };

        let is_missing = entries.iter().all(|entry| entry.role != self.role);
        found.or_else(|| {
            guessed().find(|index| {
                is_missing
                    && field(index).kind == InputKind::ContactRecord
                    && field(index).is_named(self.names)
            })
        })
    }
}

//! Finds the fields that hold a customer's details.

use super::fields::Field;
use crate::conversations::message_input::{PageUrl, normalize_email};
use crate::phone::{Country, PhoneNumber, extract_number};

/// Longer details would be cut, so they also stay in the message.
const DETAIL_CHARS_MAX: usize = 100;

pub(super) struct Role {
    /// The HTML input type.
    kind: Option<&'static str>,
    names: &'static str,
    /// Whether a value can have this role. One that can't stays in the message.
    accepts: fn(&str, Country) -> bool,
    /// Whether a value shows its role, whatever the field is called.
    is_evident: fn(&str, Country) -> bool,
    max_chars: usize,
}

const fn named(names: &'static str) -> Role {
    Role { kind: None, names, accepts: |_, _| true, is_evident: |_, _| false, max_chars: DETAIL_CHARS_MAX }
}

pub(super) const NAME: Role =
    named("name,full name,fullname,contact name,first and last name,nombre,nombre completo,nom,nome,الاسم");
pub(super) const FIRST_NAME: Role = named("first name,firstname,fname,first,given name,prenom,vorname");
pub(super) const LAST_NAME: Role =
    named("last name,lastname,lname,last,surname,family name,apellido,apellidos,nachname,sobrenome");
pub(super) const PHONE: Role = Role {
    kind: Some("tel"),
    accepts: |value, country| !value.contains('@') && extract_number(value, country).is_some(),
    is_evident: |value, country| PhoneNumber::parse(value, country).is_ok(),
    ..named(
        "mobile,mobile number,mobile phone,cell,cell number,cell phone,celular,movil,handy,phone,phone number,contact phone,\
         contact number,tel,telephone,telephone number,telefon,telefonnummer,telefono,telefone,الهاتف",
    )
};
pub(super) const EMAIL: Role = Role {
    kind: Some("email"),
    accepts: |value, _| value.contains('@'),
    is_evident: |value, _| !value.contains(char::is_whitespace) && normalize_email(value).is_some(),
    ..named("email,e mail,email address,e mail address,contact email,mail,correo,correo electronico,courriel")
};
pub(super) const MESSAGE: Role = Role {
    kind: Some("textarea"),
    max_chars: usize::MAX,
    ..named(
        "message,mensaje,nachricht,mensagem,الرسالة,how can we help,how can we help you,description,problem,comments,comment,details,body,subject",
    )
};
pub(super) const PAGE: Role = Role {
    accepts: |value, _| PageUrl::parse(value).is_ok(),
    max_chars: usize::MAX,
    ..named("page url,source url")
};

impl Role {
    /// Looks by type, then by name in order of preference, then for the only evident value. A field that isn't known by
    /// name stays in `fields`, so that staff can see from its label whose number or address it is.
    pub(super) fn take(&self, fields: &mut Vec<Field>, country: Country) -> Option<String> {
        let candidates = fields.iter().enumerate().filter_map(|(index, field)| {
            let has_type = self.kind == Some(&field.kind);
            let rank = self.names.split(',').position(|name| field.is_named(name));
            ((has_type || rank.is_some()) && (self.accepts)(&field.value, country)).then_some((
                !has_type,
                rank.is_none(),
                rank,
                index,
            ))
        });
        if let Some((_, is_unknown, _, index)) = candidates.min() {
            let value = fields[index].value.clone();
            if value.chars().count() <= self.max_chars && (!is_unknown || self.kind == MESSAGE.kind) {
                fields.remove(index);
            }
            return Some(value);
        }
        // The customer's own field is unusable, so any other value is someone else's.
        if fields.iter().any(|field| field.is_named(self.names)) {
            return None;
        }
        let mut evident =
            fields.iter().filter(|field| !field.is_tracking() && (self.is_evident)(&field.value, country));
        evident.next().filter(|_| evident.next().is_none()).map(|field| field.value.clone())
    }
}

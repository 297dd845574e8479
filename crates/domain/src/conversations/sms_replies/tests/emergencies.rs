use super::*;

fn woken_by(name: &str) -> Phone {
    let mut phone = Phone::notified_of(&[name]);
    phone.chats[0].wait = WaitKind::Emergency;
    phone.chats[0].is_newly_urgent = true;
    phone
}

#[test]
fn only_a_claim_goes_through_during_our_call() {
    for step in [("Can I call you later?", "ask 1 Ada"), ("Ada: On my way", "ask 1 Ada"), ("1", "claim Ada")]
    {
        Phone { is_being_called: true, ..woken_by("Ada") }.expect(&[step]);
    }
}

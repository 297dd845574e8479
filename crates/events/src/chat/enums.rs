//! Maps the payload's enums to the domain's, in both directions.

use deskbell_domain::conversations::wait_check::Occasion;
use deskbell_domain::network_hash::UrgentQuotaUsage;

use crate::v1;

pub(super) fn encode_occasion(occasion: Occasion) -> i32 {
    let encoded = match occasion {
        Occasion::Message => v1::Occasion::Message,
        Occasion::Opening => v1::Occasion::Opening,
        Occasion::Digest => v1::Occasion::Digest,
        Occasion::HandlerReminder => v1::Occasion::HandlerReminder,
        Occasion::HandlerCall => v1::Occasion::HandlerCall,
        Occasion::TeamReminder => v1::Occasion::TeamReminder,
        Occasion::MarkedUrgent => v1::Occasion::MarkedUrgent,
        Occasion::ClaimCheck => v1::Occasion::ClaimCheck,
        Occasion::Escalation => v1::Occasion::Escalation,
        Occasion::HourlyRepeat => v1::Occasion::HourlyRepeat,
        Occasion::Passed => v1::Occasion::Passed,
    };
    encoded.into()
}

pub(super) const fn decode_occasion(occasion: v1::Occasion) -> Option<Occasion> {
    Some(match occasion {
        v1::Occasion::Unspecified => return None,
        v1::Occasion::Message | v1::Occasion::Opening => Occasion::Message,
        v1::Occasion::Digest => Occasion::Digest,
        v1::Occasion::HandlerReminder => Occasion::HandlerReminder,
        v1::Occasion::HandlerCall => Occasion::HandlerCall,
        v1::Occasion::TeamReminder => Occasion::TeamReminder,
        v1::Occasion::MarkedUrgent => Occasion::MarkedUrgent,
        v1::Occasion::ClaimCheck => Occasion::ClaimCheck,
        v1::Occasion::Escalation => Occasion::Escalation,
        v1::Occasion::HourlyRepeat => Occasion::HourlyRepeat,
        v1::Occasion::Passed => Occasion::Passed,
    })
}

pub(super) fn encode_quota_usage(usage: UrgentQuotaUsage) -> i32 {
    let encoded = match usage {
        UrgentQuotaUsage::Available => v1::EmergencyShare::Unspecified,
        UrgentQuotaUsage::ReserveSpent => v1::EmergencyShare::Begun,
        UrgentQuotaUsage::UsedUp => v1::EmergencyShare::UsedUp,
    };
    encoded.into()
}

pub(super) const fn decode_quota_usage(usage: v1::EmergencyShare) -> UrgentQuotaUsage {
    match usage {
        v1::EmergencyShare::Unspecified => UrgentQuotaUsage::Available,
        v1::EmergencyShare::Begun => UrgentQuotaUsage::ReserveSpent,
        v1::EmergencyShare::UsedUp => UrgentQuotaUsage::UsedUp,
    }
}

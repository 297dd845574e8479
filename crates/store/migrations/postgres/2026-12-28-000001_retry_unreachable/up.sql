-- Twilio's errors 30004 and 30005 can be temporary. Recipients that they disabled are texted again, and keep their warning until a text arrives.
UPDATE recipients SET disabled_reason = NULL, texts_fail = TRUE
WHERE disabled_reason = 'bad_number' AND (
    SELECT code FROM deliveries WHERE recipient_id = recipients.id AND reason = 'bad_number' ORDER BY id DESC LIMIT 1
) IN (30004, 30005);

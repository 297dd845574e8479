-- An office closes its chats, and its log has skipped, unconfirmed, and failed texts.
UPDATE conversations SET status = 'closed', closed_at = last_message_at;

UPDATE deliveries SET state = 'suppressed', reason = 'not_in_turn' WHERE id IN (SELECT id FROM seed WHERE n % 4 = 0);

UPDATE deliveries SET state = 'sent' WHERE id IN (SELECT id FROM seed WHERE n % 4 = 1);

UPDATE deliveries SET state = 'undelivered', acknowledged_at = updated_at WHERE id IN (SELECT second_id FROM seed WHERE n % 4 = 2);

UPDATE recipients SET email = 'owner@acme.example', email_when = 'if_text_fails';

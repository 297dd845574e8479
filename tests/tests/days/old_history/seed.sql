-- One chat per row of `seed`: answered by text and never closed, with every notification sent to the owner.
INSERT INTO conversations (id, start_client_message_id, token_hash, status, name, phone, known_phone, known_email, taker_id,
    created_at, last_message_at, first_reply_at, urgent_since, last_seq, seen_by_agent, unassigned_repeat)
SELECT id, id, hash, 'open', 'Customer ' || n, phone, phone, '', owner, at, at, at, CASE WHEN n % 10 = 0 THEN at END, 2, 2, 0 FROM seed;

INSERT INTO messages (conversation_id, seq, id, client_message_id, author, body, created_at)
SELECT id, 1, id, id, 'visitor', 'Can someone look at our kitchen faucet this week?', at FROM seed;

INSERT INTO messages (conversation_id, seq, id, client_message_id, author, recipient_id, body, created_at)
SELECT id, 2, second_id, second_id, 'agent', owner, 'We can come tomorrow at ten.', at FROM seed;

INSERT INTO deliveries (id, event_id, conversation_id, recipient_id, recipient_name, recipient_role, phone, provider, kind,
    priority, facts, state, attempts, due_at, created_at, updated_at)
SELECT id, id, id, owner, 'Owner', 'owner', '+14155552671', 'twilio', 'new_chat',
    2, '{"business_name": "Acme", "preview": "Hello", "waiting_s": 0}', 'delivered', 1, at, at, at FROM seed;

INSERT INTO deliveries (id, event_id, conversation_id, recipient_name, recipient_role, phone, provider, kind,
    priority, facts, state, attempts, due_at, created_at, updated_at)
SELECT second_id, second_id, id, 'Customer', 'manager', phone, 'twilio', 'customer_answer',
    2, '{"business_name": "Acme", "preview": "Hello", "waiting_s": 0}', 'delivered', 1, at, at, at FROM seed;

INSERT INTO attempts (id, delivery_id, number, body, reference, segments, started_at, ended_at, outcome, sid, status)
SELECT id, id, 1, 'Acme: Hello', 'Hello', 1, created_at, created_at, 'accepted', 'SM' || phone, 'delivered' FROM deliveries;

INSERT INTO receipt_chats (event_id, conversation_id, created_at) SELECT second_id, id, at FROM seed;

INSERT INTO customer_reach (conversation_id, told_seq, phone, delivery_id, texted_at, looked_at)
SELECT id, 2, phone, second_id, at, at FROM seed;

INSERT INTO chat_handling (conversation_id, handler_id, handled_at, is_confirmed, updated_at)
SELECT id, owner, at, true, at FROM seed;

INSERT INTO conversation_extras (conversation_id, asked_at) SELECT id, at FROM seed;

INSERT INTO visitor_keys (token_hash, conversation_id, phone, created_at) SELECT hash, id, phone, at FROM seed;

INSERT INTO chat_calls (id, conversation_id, called_at, outcome, teammate_id, teammate_name, is_first_response, started_chat)
SELECT id, id, at, 'spoke', owner, 'Owner', false, false FROM seed;

INSERT INTO audit (id, at, actor, action, target, detail)
SELECT id, at, 'Owner', 'conversation.assign', 'conversation:' || n, '{}' FROM seed;

DELETE FROM search_queue;

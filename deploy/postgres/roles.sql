-- Creates a least-privilege role for each service. Run this as the database owner after every migration. It's safe to
-- run repeatedly. The roles can't log in until passwords.sql sets their passwords.
--
-- chat-api is public, so it can't read recipients or their phone numbers, and sees only the display names of users.
-- sms-notifier handles untrusted events, so it sees only whether a chat's customer is still waiting, where to reach
-- them, and users' devices.
--
-- Only the tables and columns listed here are granted. When a migration adds a column that a service uses, add it here
-- too.

DO $$
DECLARE
    wanted text;
BEGIN
    FOREACH wanted IN ARRAY ARRAY['chat_api', 'admin_api', 'sms_notifier'] LOOP
        IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = wanted) THEN
            BEGIN
                EXECUTE format('CREATE ROLE %I NOLOGIN NOINHERIT', wanted);
            EXCEPTION
                -- Roles are server-wide, so a concurrent run for another database may have just created this one.
                WHEN duplicate_object OR unique_violation THEN NULL;
            END;
        END IF;
    END LOOP;
    EXECUTE format('REVOKE ALL ON DATABASE %I FROM PUBLIC, chat_api, admin_api, sms_notifier', current_database());
    EXECUTE format('GRANT CONNECT ON DATABASE %I TO chat_api, admin_api, sms_notifier', current_database());
END
$$;

-- Only the owner can create tables.
REVOKE CREATE ON SCHEMA public FROM PUBLIC;
GRANT USAGE ON SCHEMA public TO chat_api, admin_api, sms_notifier;

-- First revoke the grants from earlier releases, including column grants.
REVOKE ALL ON ALL TABLES IN SCHEMA public FROM chat_api, admin_api, sms_notifier;
GRANT SELECT ON __diesel_schema_migrations TO chat_api, admin_api, sms_notifier;
GRANT SELECT, INSERT, UPDATE (beat_at) ON heartbeats TO chat_api, admin_api, sms_notifier;

-- chat-api: stores customer chats and relays their events. It can't assign a chat, write as a teammate, or change a
-- visitor token.
GRANT SELECT, INSERT, UPDATE (
    status, last_seq, last_message_at, waiting_since, urgent_since, closed_at, unassigned_due_at, unassigned_repeat,
    seen_by_visitor, told_seq, added_due_at, unreached_seq, name, email, phone, known_email, known_phone, auto_due_at, is_blocked
) ON conversations TO chat_api;
GRANT SELECT, INSERT (
    conversation_id, seq, id, author, client_message_id, body, created_at, channel, via, files, urgency, network
), UPDATE (ended_wait_since) ON messages TO chat_api;
GRANT SELECT, INSERT, UPDATE (conversation_id, seq, keep_until) ON files TO chat_api;
GRANT SELECT, INSERT, UPDATE (lease_until, published_at), DELETE ON outbox TO chat_api;
GRANT SELECT, DELETE ON inbox TO chat_api;
GRANT SELECT ON settings TO chat_api;
GRANT SELECT (id, name) ON users TO chat_api;
GRANT SELECT, INSERT, UPDATE (allowed, last_seen_at), DELETE ON installations TO chat_api;
GRANT SELECT, INSERT, UPDATE (online_until) ON visitor_presence TO chat_api;
GRANT SELECT, INSERT, UPDATE (secret) ON daily_secrets TO chat_api;
GRANT SELECT, INSERT, DELETE ON emergencies TO chat_api;
GRANT SELECT (kind) ON sender_budgets TO chat_api;
GRANT SELECT, INSERT (conversation_id, told_seq), UPDATE (
    delivery_id, unreached_reason, is_untold, phone, email, texted_at, confirmed_at, corrections,
    consent_phone, consent_sentence, consent_at, consent_by, consent_label, unasked_phone,
    has_new_text, phone_since_seq
) ON customer_reach TO chat_api;
GRANT SELECT, INSERT, DELETE ON visitor_keys, form_submissions TO chat_api;
GRANT SELECT, INSERT ON chat_calls TO chat_api, admin_api;
GRANT SELECT, INSERT, UPDATE ON chat_handling TO chat_api, admin_api;
GRANT SELECT, DELETE ON customer_texts TO chat_api;
GRANT SELECT, INSERT, UPDATE (reason, since, lifted_in) ON silenced TO chat_api, admin_api, sms_notifier;
GRANT SELECT ON blocked_numbers TO chat_api, sms_notifier;
-- Job details may hold a door code.
GRANT SELECT (
    conversation_id, asked_at, is_question_over, rating, rating_words, rated_at, rating_changes, customer_id, customer_name,
    imported_at, safety_seq, was_urgent, source
), INSERT (conversation_id), UPDATE (
    rating, rating_words, rated_at, rating_changes, customer_id, customer_name, was_urgent, source
) ON conversation_extras TO chat_api;
GRANT SELECT (id, events, off_reason) ON hooks TO chat_api, sms_notifier;
GRANT INSERT (id, hook_id, address, event, conversation_id, next_at, created_at) ON outgoing TO chat_api, sms_notifier;
GRANT SELECT (id, hook_id, address, event, conversation_id, created_at) ON outgoing TO chat_api;

-- sms-notifier: manages deliveries and reads recipients. It can count the outbox backlog and check that a link exists,
-- but it can't read outbox events, link tokens, or recipients' earlier replies.
GRANT SELECT, INSERT ON inbox TO sms_notifier;
GRANT SELECT (id, created_at, published_at) ON outbox TO sms_notifier;
GRANT INSERT, SELECT (replayed_at) ON dead_letters TO sms_notifier;
GRANT SELECT ON settings TO sms_notifier;
GRANT SELECT, UPDATE (disabled_reason, texts_fail, unreachable_told, opted_at) ON recipients TO sms_notifier;
GRANT SELECT, INSERT, UPDATE (
    phone, state, reason, code, resend, attempts, due_at, next_at, created_at, updated_at, told_with, text_after_s,
    kind, priority
) ON deliveries TO sms_notifier;
GRANT SELECT, INSERT ON push_keys TO sms_notifier;
GRANT SELECT, UPDATE (failing_since, ticket, ticket_at), DELETE ON push_devices TO sms_notifier;
-- For skipping devices whose session has expired. A hash can't be used to log in.
GRANT SELECT (token_hash, expires_at) ON sessions TO sms_notifier;
GRANT SELECT ON absences TO sms_notifier;
GRANT SELECT, INSERT, UPDATE (reached_at) ON reached_limits TO sms_notifier;
GRANT SELECT, INSERT, UPDATE (value) ON twilio_report TO sms_notifier;
GRANT SELECT (
    id, status, waiting_since, seen_by_visitor, seen_by_agent, told_seq, unreached_seq, hand_over_id, closed_at, last_message_at, is_blocked,
    urgent_since, phone, known_phone
) ON conversations TO sms_notifier;
GRANT SELECT (conversation_id, notice_id) ON follow_ups TO sms_notifier;
GRANT SELECT (conversation_id, handled_at, claimed_seq, marked_not_urgent_at) ON chat_handling TO sms_notifier;
GRANT SELECT, INSERT, UPDATE (started_at, ended_at, outcome, sid, status, code) ON attempts TO sms_notifier;
GRANT SELECT, INSERT, UPDATE ON sender_budgets TO sms_notifier;
GRANT INSERT, SELECT (attempt_id) ON links TO sms_notifier;
GRANT INSERT, SELECT (conversation_id) ON link_chats TO sms_notifier;
GRANT SELECT, INSERT ON inbound_sms TO sms_notifier;
GRANT SELECT, UPDATE (upgraded_at, complete_until) ON inbound_polling TO sms_notifier;
GRANT SELECT, INSERT, UPDATE (conversation_id, used_at) ON chat_numbers TO sms_notifier;
GRANT INSERT, SELECT (key, conversation_id, seq, position, kind, media_type, bytes, small_bytes, sms_sid, fetch_at), UPDATE (
    media_type, bytes, small_bytes, width, height, duration_ms, refused_at, sms_sid, fetch_at
) ON files TO sms_notifier;
GRANT INSERT, SELECT (id, ends_at), UPDATE (ends_at, was_missed) ON reply_topics TO sms_notifier;
GRANT INSERT ON sms_answers, customer_texts, visitor_keys TO sms_notifier;
GRANT SELECT (conversation_id, phone, created_at) ON visitor_keys TO sms_notifier;
GRANT SELECT (phone, received_at, call_sid, call_state, due_at, speech, speech_position), UPDATE (
    id, body, call_state, due_at, consent_at, emergency_key, speech, speech_position
) ON customer_texts TO sms_notifier;
GRANT SELECT ON customer_reach TO sms_notifier;

-- admin-api: serves the admin panel, relays its events, and deletes data on expiry or at a customer's request. Deleting
-- a customer marks their events as recorded and reassigns combined texts to the remaining chats. It can't read visitor
-- tokens or their hashes.
GRANT DELETE, SELECT (
    id, status, name, email, phone, page_url, locale, created_at, last_seq, last_message_at, waiting_since, urgent_since,
    assignee_id, taker_id, first_reply_at, closed_at, unassigned_repeat, seen_by_visitor, seen_by_agent, known_email,
    known_phone, unreached_seq, is_blocked, hand_over_id, handed_over_by
), UPDATE (
    status, last_seq, last_message_at, waiting_since, urgent_since, assignee_id, taker_id, first_reply_at, closed_at,
    unassigned_due_at, unassigned_repeat, seen_by_agent, known_email, known_phone, added_due_at, unreached_seq,
    name, email, phone, is_blocked, hand_over_id, handed_over_by
) ON conversations TO admin_api;
GRANT INSERT (
    id, start_client_message_id, token_hash, status, name, phone, locale, created_at, last_seq, last_message_at, unassigned_repeat
) ON conversations TO admin_api;
GRANT SELECT (phone, due_at) ON customer_texts TO admin_api;
GRANT SELECT (auto_due_at, told_seq), UPDATE (auto_due_at, told_seq) ON conversations TO admin_api;
GRANT SELECT, INSERT, DELETE ON blocked_numbers TO admin_api;
GRANT SELECT, INSERT ON messages, notes TO admin_api;
GRANT UPDATE (body, files, removed_at, ended_wait_since) ON messages TO admin_api;
GRANT UPDATE (body) ON notes TO admin_api;
GRANT UPDATE (is_first_response) ON chat_calls TO admin_api;
GRANT SELECT, INSERT, UPDATE (conversation_id, seq, keep_until, sms_sid), DELETE ON files TO admin_api;
GRANT SELECT, INSERT, UPDATE (due_at, notice_id), DELETE ON follow_ups TO admin_api;
GRANT SELECT, INSERT, UPDATE (lease_until, published_at), DELETE ON outbox TO admin_api;
GRANT SELECT, INSERT, DELETE ON inbox TO admin_api;
GRANT SELECT, UPDATE (replayed_at), DELETE ON dead_letters TO admin_api;
GRANT SELECT, INSERT, UPDATE ON settings TO admin_api;
GRANT SELECT ON installations TO admin_api;
GRANT SELECT, DELETE ON visitor_presence TO admin_api;
GRANT SELECT (ends_at), DELETE ON daily_secrets TO admin_api;
GRANT SELECT (message_id, raised_at), DELETE ON emergencies TO admin_api;
GRANT SELECT, INSERT, UPDATE, DELETE ON recipients, configured_values TO admin_api;
GRANT SELECT, INSERT, UPDATE (
    acknowledged_at, event_id, conversation_id, kind, priority, facts, created_at, due_at, next_at, shown_at, seen_at, taken_by
), DELETE ON deliveries TO admin_api;
GRANT SELECT (public_key) ON push_keys TO admin_api;
GRANT SELECT, INSERT, UPDATE (shown_at), DELETE ON push_devices TO admin_api;
GRANT SELECT, INSERT, DELETE ON absences TO admin_api;
GRANT SELECT, INSERT, UPDATE (recipient_id, until_at, is_office_first) ON duties TO admin_api;
GRANT SELECT, INSERT, UPDATE (is_open), DELETE ON offers TO admin_api;
GRANT SELECT (group_id), UPDATE (group_id) ON conversations TO admin_api;
GRANT SELECT, UPDATE (body) ON attempts TO admin_api;
GRANT SELECT ON sender_budgets, reached_limits, twilio_report TO admin_api;
GRANT SELECT, UPDATE (sample) ON form_submissions TO admin_api;
GRANT SELECT, INSERT, UPDATE ON customer_reach TO admin_api;
GRANT SELECT (conversation_id, phone, created_at, link_expires_at), DELETE ON visitor_keys TO admin_api;
GRANT SELECT, UPDATE (conversation_id, spent_at, revoked_at), DELETE ON links TO admin_api;
GRANT SELECT, DELETE ON link_chats TO admin_api;
GRANT SELECT, DELETE ON inbound_sms TO admin_api;
GRANT SELECT, UPDATE (state, body, held_for), DELETE ON sms_answers TO admin_api;
GRANT SELECT, INSERT, DELETE ON receipt_chats TO admin_api;
GRANT SELECT, INSERT, UPDATE (state, tip_shown_at) ON sms_threads TO admin_api;
GRANT SELECT, INSERT, UPDATE (caller), DELETE ON reply_topics TO admin_api;
GRANT SELECT, UPDATE (conversation_id) ON chat_numbers TO admin_api;
GRANT SELECT, INSERT, UPDATE ON users TO admin_api;
GRANT SELECT, INSERT, UPDATE (expires_at, confirmed_at), DELETE ON sessions TO admin_api;
GRANT SELECT, INSERT, UPDATE (recipient_id, expires_at), DELETE ON opened_chats TO admin_api;
GRANT SELECT, INSERT, DELETE ON audit TO admin_api;
GRANT SELECT, INSERT, DELETE ON setup_codes, recovery_codes, passkey_challenges TO admin_api;
GRANT SELECT, INSERT, UPDATE (used_at, recipient_id), DELETE ON invitations TO admin_api;
GRANT SELECT, INSERT, DELETE ON password_resets TO admin_api;
GRANT SELECT, INSERT, UPDATE (confirmed_at, last_step), DELETE ON totp TO admin_api;
GRANT SELECT, INSERT, UPDATE (credential, last_used_at), DELETE ON passkeys TO admin_api;
GRANT SELECT, INSERT (conversation_id), UPDATE (
    asked_at, is_question_over, safety_seq, source, was_urgent, job_details, job_recipient_id, outcome
) ON conversation_extras TO admin_api;
GRANT SELECT, INSERT, UPDATE, DELETE ON hooks, outgoing TO admin_api;
GRANT SELECT, INSERT, UPDATE (last_used_at), DELETE ON api_tokens TO admin_api;
GRANT SELECT, INSERT, DELETE ON search_queue TO admin_api;
GRANT SELECT, INSERT, UPDATE (words, content) ON search_documents TO admin_api;

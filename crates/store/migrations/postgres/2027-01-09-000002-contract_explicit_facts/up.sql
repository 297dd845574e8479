-- Version 2.0 refuses a database that has an unknown migration with "contract" in its name.

-- Where a chat started was known from a marker in place of its token, or from the start of its first message.
INSERT INTO conversation_extras AS extras (conversation_id, source)
SELECT conversations.id, CASE
    WHEN token_hash = decode(repeat('ff', 32), 'hex') THEN 'form'
    WHEN opening.author IS DISTINCT FROM 'visitor' THEN 'staff'
    WHEN substr(opening.body, 1, 13) = '(Missed call)' OR opening.body = '(Answered call)' THEN 'call'
    ELSE 'text'
END
FROM conversations LEFT JOIN messages AS opening ON opening.conversation_id = conversations.id AND opening.seq = 1
WHERE token_hash IN (decode(repeat('00', 32), 'hex'), decode(repeat('ff', 32), 'hex'))
    OR opening.author = 'visitor' AND opening.via IS NOT NULL
ON CONFLICT (conversation_id) DO UPDATE SET source = excluded.source;
UPDATE conversations SET token_hash = decode(repeat('00', 32), 'hex') WHERE token_hash = decode(repeat('ff', 32), 'hex');

-- A `MessageChannel`.
ALTER TABLE messages ADD COLUMN channel text NOT NULL DEFAULT 'widget';
UPDATE messages SET channel = CASE
    WHEN author = 'visitor' AND (substr(body, 1, 13) = '(Missed call)' OR body = '(Answered call)') THEN 'call'
    ELSE 'sms'
END
WHERE via IS NOT NULL;
UPDATE messages SET channel = 'form'
WHERE seq = 1 AND via IS NULL AND conversation_id IN (SELECT conversation_id FROM conversation_extras WHERE source = 'form');
-- If a 2.0 process was left running, the texts that it tries to store stay queued, instead of getting the wrong channel.
ALTER TABLE messages ADD CONSTRAINT via_is_for_phones CHECK ((via IS NOT NULL) = (channel IN ('sms', 'call')));

-- Everyone who passed an emergency is in one list, with a null first if some are unknown. Version 1.5 wrote only the
-- latest passer and whether there were others, and left any list as it was.
UPDATE chat_handling SET passers = CASE
    WHEN is_passed_by_several AND jsonb_array_length(passers) > 1 AND passers ->> -1 = passed_by::text THEN passers
    WHEN is_passed_by_several THEN jsonb_build_array(NULL, passed_by)
    WHEN passed_by IS NOT NULL THEN jsonb_build_array(passed_by)
END;
ALTER TABLE chat_handling DROP COLUMN passed_by, DROP COLUMN is_passed_by_several;

-- How far polling for missed texts and calls has got was kept in rows with made-up IDs.
CREATE TABLE inbound_polling (
    id integer PRIMARY KEY CHECK (id = 1),
    recorded_since timestamptz,
    upgraded_at timestamptz,
    complete_until timestamptz
);
INSERT INTO inbound_polling VALUES (
    1,
    (SELECT received_at FROM inbound_sms WHERE sid = ''),
    (SELECT received_at FROM inbound_sms WHERE sid = 'upgraded-at'),
    (SELECT received_at FROM inbound_sms WHERE sid = 'complete-until')
);
DELETE FROM inbound_sms WHERE sid IN ('', 'upgraded-at', 'complete-until');

-- These were stored a second way, for the release before theirs.
UPDATE deliveries SET reason = new_reason WHERE new_reason IS NOT NULL;
ALTER TABLE deliveries DROP COLUMN new_reason;
UPDATE deliveries SET facts = facts - 'on_duty' || jsonb_build_object('skip_cause', jsonb_build_object('on_call', facts -> 'on_duty'))
WHERE facts ->> 'on_duty' IS NOT NULL;
UPDATE api_tokens SET token_hash = substr(token_hash, 1, 32);

-- Version 1.1 stored video and audio as documents, with their kind in a second field.
UPDATE messages SET files = (
    SELECT '[' || string_agg(replace(file::text, '"kind":"document"', '"kind":' || coalesce(file -> 'actual_kind', file -> 'kind')::text), ',' ORDER BY position) || ']'
    FROM json_array_elements(files::json) WITH ORDINALITY AS listed (file, position)
) WHERE files LIKE '%"actual_kind":%';
UPDATE customer_texts SET files = (
    SELECT '[' || string_agg(replace(file::text, '"kind":"document"', '"kind":' || coalesce(file -> 'actual_kind', file -> 'kind')::text), ',' ORDER BY position) || ']'
    FROM json_array_elements(files::json) WITH ORDINALITY AS listed (file, position)
) WHERE files LIKE '%"actual_kind":%';
UPDATE sms_answers SET files = (
    SELECT '[' || string_agg(replace(file::text, '"kind":"document"', '"kind":' || coalesce(file -> 'actual_kind', file -> 'kind')::text), ',' ORDER BY position) || ']'
    FROM json_array_elements(files::json) WITH ORDINALITY AS listed (file, position)
) WHERE files LIKE '%"actual_kind":%';

-- Notices now list their quotes by sequence number. An earlier notice keeps its preview, which has all that it says.
-- Its other copies of the customer's words go, because removing a message would no longer find them.
ALTER TABLE attempts ADD COLUMN shown_quotes jsonb NOT NULL DEFAULT '[]';
UPDATE deliveries SET facts = facts - 'recap' - 'urgent_preview'
WHERE facts ?| ARRAY['recap', 'urgent_preview'];

-- Nothing reads these.
DROP TABLE sms_choices;
ALTER TABLE sender_budgets DROP COLUMN hazard_segments;

-- Version 2.0 refuses a database that has an unknown migration with "contract" in its name.

-- Where a chat started was known from a marker in place of its token, or from the start of its first message.
INSERT INTO conversation_extras AS extras (conversation_id, source)
SELECT conversations.id, CASE
    WHEN token_hash = x'ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff' THEN 'form'
    WHEN opening.author IS DISTINCT FROM 'visitor' THEN 'staff'
    WHEN substr(opening.body, 1, 13) = '(Missed call)' OR opening.body = '(Answered call)' THEN 'call'
    ELSE 'text'
END
FROM conversations LEFT JOIN messages AS opening ON opening.conversation_id = conversations.id AND opening.seq = 1
WHERE token_hash IN (zeroblob(32), x'ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff')
    OR opening.author = 'visitor' AND opening.via IS NOT NULL
ON CONFLICT (conversation_id) DO UPDATE SET source = excluded.source;
UPDATE conversations SET token_hash = zeroblob(32) WHERE token_hash = x'ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff';

-- A `MessageChannel`.
ALTER TABLE messages ADD COLUMN channel text NOT NULL DEFAULT 'widget';
UPDATE messages SET channel = CASE
    WHEN author = 'visitor' AND (substr(body, 1, 13) = '(Missed call)' OR body = '(Answered call)') THEN 'call'
    ELSE 'sms'
END
WHERE via IS NOT NULL;
UPDATE messages SET channel = 'form'
WHERE seq = 1 AND via IS NULL AND conversation_id IN (SELECT conversation_id FROM conversation_extras WHERE source = 'form');

-- Everyone who passed an emergency is in one list, with a null first if some are unknown. Version 1.5 wrote only the
-- latest passer and whether there were others, and left any list as it was.
UPDATE chat_handling SET passers = CASE
    WHEN is_passed_by_several AND json_array_length(passers) > 1 AND passers ->> '$[#-1]' = latest.id THEN passers
    WHEN is_passed_by_several THEN json_array(NULL, latest.id)
    WHEN latest.id IS NOT NULL THEN json_array(latest.id)
END
FROM (
    SELECT conversation_id, CASE WHEN digits <> '' THEN
        format('%s-%s-%s-%s-%s', substr(digits, 1, 8), substr(digits, 9, 4), substr(digits, 13, 4), substr(digits, 17, 4), substr(digits, 21))
    END AS id
    FROM (SELECT conversation_id, lower(hex(passed_by)) AS digits FROM chat_handling)
) AS latest
WHERE latest.conversation_id = chat_handling.conversation_id;
ALTER TABLE chat_handling DROP COLUMN passed_by;
ALTER TABLE chat_handling DROP COLUMN is_passed_by_several;

-- How far polling for missed texts and calls has got was kept in rows with made-up IDs.
CREATE TABLE inbound_polling (
    id integer NOT NULL PRIMARY KEY CHECK (id = 1),
    recorded_since integer,
    upgraded_at integer,
    complete_until integer
) STRICT, WITHOUT ROWID;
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
UPDATE deliveries SET facts = json_set(json_remove(facts, '$.on_duty'), '$.skip_cause', json_object('on_call', facts ->> 'on_duty'))
WHERE facts ->> 'on_duty' IS NOT NULL;
UPDATE api_tokens SET token_hash = substr(token_hash, 1, 32);

-- Version 1.1 stored video and audio as documents, with their kind in a second field.
UPDATE messages SET files = (
    SELECT json_group_array(json_set(value, '$.kind', coalesce(value ->> 'actual_kind', value ->> 'kind')) ORDER BY key)
    FROM json_each(files)
) WHERE files LIKE '%"actual_kind":%';
UPDATE customer_texts SET files = (
    SELECT json_group_array(json_set(value, '$.kind', coalesce(value ->> 'actual_kind', value ->> 'kind')) ORDER BY key)
    FROM json_each(files)
) WHERE files LIKE '%"actual_kind":%';
UPDATE sms_answers SET files = (
    SELECT json_group_array(json_set(value, '$.kind', coalesce(value ->> 'actual_kind', value ->> 'kind')) ORDER BY key)
    FROM json_each(files)
) WHERE files LIKE '%"actual_kind":%';

-- Notices now list their quotes by sequence number. An earlier notice keeps its preview, which has all that it says.
-- Its other copies of the customer's words go, because removing a message would no longer find them.
ALTER TABLE attempts ADD COLUMN shown_quotes text NOT NULL DEFAULT '[]';
UPDATE deliveries SET facts = json_remove(facts, '$.recap', '$.urgent_preview')
WHERE facts -> 'recap' IS NOT NULL OR facts -> 'urgent_preview' IS NOT NULL;

-- Nothing reads these.
DROP TABLE sms_choices;
ALTER TABLE sender_budgets DROP COLUMN hazard_segments;

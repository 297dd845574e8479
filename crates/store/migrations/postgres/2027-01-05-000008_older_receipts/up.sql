-- Version 1.3 didn't record which chats a receipt mentions. Listing its receipts under a chat ID of all ones lets a
-- deletion find them without reading every delivery.
INSERT INTO receipt_chats (event_id, conversation_id, created_at)
SELECT event_id, CAST('ffffffff-ffff-ffff-ffff-ffffffffffff' AS uuid), max(created_at)
FROM (
    SELECT event_id, created_at FROM deliveries WHERE kind = 'answer_receipt'
    UNION ALL SELECT id, created_at FROM outbox WHERE name = 'answer_receipt'
    UNION ALL SELECT event_id, received_at FROM dead_letters WHERE name = 'answer_receipt' AND event_id IS NOT NULL
) AS receipts
WHERE NOT EXISTS (SELECT 1 FROM receipt_chats WHERE event_id = receipts.event_id)
GROUP BY event_id;

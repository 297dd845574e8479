DROP TABLE silenced;
DROP TABLE customer_texts;
DROP TABLE visitor_keys;
DROP TABLE customer_reach;
DROP INDEX deliveries_missed_customer;
ALTER TABLE sender_budgets DROP COLUMN kind;
ALTER TABLE messages DROP COLUMN via;
DROP INDEX conversations_unreached;
ALTER TABLE conversations DROP COLUMN unreached_seq;

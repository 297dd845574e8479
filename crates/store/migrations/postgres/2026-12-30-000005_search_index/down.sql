CREATE INDEX messages_by_word ON messages USING gin (to_tsvector('simple', body)) WITH (gin_pending_list_limit = 16384);
DROP FUNCTION queue_for_search CASCADE;
DROP TABLE search_queue, search_documents;

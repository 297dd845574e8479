-- A chat is indexed in parts of 200 messages. Part 0 also has the customer's details and the notes.
CREATE TABLE search_documents (
    conversation_id uuid NOT NULL REFERENCES conversations ON DELETE CASCADE,
    part bigint NOT NULL,
    words tsvector NOT NULL,
    -- The normalized text, for substring scans.
    content text NOT NULL,
    PRIMARY KEY (conversation_id, part)
);
CREATE INDEX search_words ON search_documents USING gin (words);

-- The parts to index again. Triggers fill it, so that changes by imports and by the previous release count too. It
-- has no key, so a writer never waits for the indexer.
CREATE TABLE search_queue (
    conversation_id uuid NOT NULL,
    part bigint NOT NULL
);
CREATE INDEX search_queue_by_part ON search_queue (conversation_id, part);

CREATE FUNCTION queue_for_search() RETURNS trigger LANGUAGE plpgsql SECURITY DEFINER SET search_path FROM CURRENT AS $$
BEGIN
    CASE TG_TABLE_NAME
        WHEN 'messages' THEN INSERT INTO search_queue SELECT conversation_id, seq / 200 FROM added;
        WHEN 'notes' THEN INSERT INTO search_queue VALUES (NEW.conversation_id, 0);
        WHEN 'conversations' THEN INSERT INTO search_queue VALUES (NEW.id, 0);
    END CASE;
    RETURN NULL;
END
$$;
CREATE TRIGGER search_contact AFTER UPDATE OF name, email, phone ON conversations FOR EACH ROW EXECUTE FUNCTION queue_for_search();
CREATE TRIGGER search_message AFTER INSERT ON messages REFERENCING NEW TABLE AS added EXECUTE FUNCTION queue_for_search();
CREATE TRIGGER search_note AFTER INSERT ON notes FOR EACH ROW EXECUTE FUNCTION queue_for_search();

INSERT INTO search_queue SELECT DISTINCT conversation_id, seq / 200 FROM messages;
DROP INDEX messages_by_word;

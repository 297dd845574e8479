-- A chat is indexed in parts of 200 messages. Part 0 also has the customer's details and the notes.
CREATE TABLE search_documents (
    id integer PRIMARY KEY,
    conversation_id blob NOT NULL REFERENCES conversations ON DELETE CASCADE,
    part integer NOT NULL,
    words text NOT NULL,
    -- The normalized text, for substring scans.
    content text NOT NULL,
    UNIQUE (conversation_id, part)
) STRICT;
CREATE VIRTUAL TABLE search_words USING fts5 (
    words, content = search_documents, content_rowid = id, tokenize = ascii, detail = none, columnsize = 0
);
-- Otherwise deleted words would stay in the file.
INSERT INTO search_words (search_words, rank) VALUES ('secure-delete', 1);
CREATE TRIGGER search_words_insert AFTER INSERT ON search_documents BEGIN
    INSERT INTO search_words (rowid, words) VALUES (NEW.id, NEW.words);
END;
CREATE TRIGGER search_words_delete AFTER DELETE ON search_documents BEGIN
    INSERT INTO search_words (search_words, rowid, words) VALUES ('delete', OLD.id, OLD.words);
END;
CREATE TRIGGER search_words_update AFTER UPDATE ON search_documents WHEN OLD.words <> NEW.words BEGIN
    INSERT INTO search_words (search_words, rowid, words) VALUES ('delete', OLD.id, OLD.words);
    INSERT INTO search_words (rowid, words) VALUES (NEW.id, NEW.words);
END;

-- The parts to index again. Triggers fill it, so that changes by imports and by the previous release count too. It
-- has no key, so a writer never waits for the indexer.
CREATE TABLE search_queue (
    conversation_id blob NOT NULL,
    part integer NOT NULL
) STRICT;
CREATE INDEX search_queue_by_part ON search_queue (conversation_id, part);

CREATE TRIGGER search_contact AFTER UPDATE OF name, email, phone ON conversations BEGIN
    INSERT INTO search_queue VALUES (NEW.id, 0);
END;
CREATE TRIGGER search_message AFTER INSERT ON messages BEGIN
    INSERT INTO search_queue VALUES (NEW.conversation_id, NEW.seq / 200);
END;
CREATE TRIGGER search_note AFTER INSERT ON notes BEGIN
    INSERT INTO search_queue VALUES (NEW.conversation_id, 0);
END;

INSERT INTO search_queue SELECT DISTINCT conversation_id, seq / 200 FROM messages;

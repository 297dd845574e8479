DROP TRIGGER search_contact;
DROP TRIGGER search_message;
DROP TRIGGER search_note;
DROP TABLE search_queue;
DROP TABLE search_documents;
DROP TABLE search_words;

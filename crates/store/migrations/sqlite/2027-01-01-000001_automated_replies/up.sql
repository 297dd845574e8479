-- Replies from such a token are delivered, but end no wait.
ALTER TABLE api_tokens ADD COLUMN has_automatic_replies integer NOT NULL DEFAULT 0;
ALTER TABLE messages ADD COLUMN is_automated integer NOT NULL DEFAULT 0;

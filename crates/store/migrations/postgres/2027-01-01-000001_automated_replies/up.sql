-- Replies from such a token are delivered, but end no wait.
ALTER TABLE api_tokens ADD COLUMN has_automatic_replies boolean NOT NULL DEFAULT false;
ALTER TABLE messages ADD COLUMN is_automated boolean NOT NULL DEFAULT false;

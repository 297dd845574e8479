-- The request format and the endpoint's credentials.
ALTER TABLE hooks ADD COLUMN options jsonb NOT NULL DEFAULT '{}';
-- From the endpoint's latest Retry-After header.
ALTER TABLE hooks ADD COLUMN paused_until timestamptz;
ALTER TABLE api_tokens ADD COLUMN is_read_only boolean NOT NULL DEFAULT false;

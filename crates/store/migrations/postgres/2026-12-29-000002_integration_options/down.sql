DELETE FROM api_tokens WHERE is_read_only;
ALTER TABLE api_tokens DROP COLUMN is_read_only;
ALTER TABLE hooks DROP COLUMN paused_until;
ALTER TABLE hooks DROP COLUMN options;

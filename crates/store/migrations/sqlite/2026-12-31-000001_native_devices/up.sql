-- 'ios' or 'android' for the native app, whose endpoint is an Expo push token. Null for a browser.
ALTER TABLE push_devices ADD COLUMN platform text;
ALTER TABLE push_devices ADD COLUMN shows_previews integer NOT NULL DEFAULT 0;

-- The Expo ticket whose receipt hasn't been checked yet.
ALTER TABLE push_devices ADD COLUMN ticket text;
ALTER TABLE push_devices ADD COLUMN ticket_at integer;

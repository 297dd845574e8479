-- Set from when a colleague hands a chat over until it is taken up. The id is the `event_id` of the notice.
ALTER TABLE conversations ADD COLUMN hand_over_id uuid;
ALTER TABLE conversations ADD COLUMN handed_over_by uuid;

-- The relay and health checks look up events regardless of their consumer, which the primary key can't do.
CREATE INDEX inbox_by_event ON inbox (event_id);

-- Only SQLite's scrub needs this, but both databases keep the same indexes.
CREATE INDEX audit_deletions ON audit (at) WHERE action IN ('conversation.delete', 'customer.delete');

-- The relay and health checks look up events regardless of their consumer, which the primary key can't do.
CREATE INDEX inbox_by_event ON inbox (event_id);

-- Without a column to match, SQLite prefers `deliveries_by_state` and reads every failed or suppressed notification.
DROP INDEX deliveries_missed_customer;
CREATE INDEX deliveries_missed_customer ON deliveries (kind, id)
    WHERE kind = 'customer_answer' AND state IN ('failed', 'undelivered', 'unknown', 'suppressed') AND acknowledged_at IS NULL;

-- Must match `LATEST_DELETION`, which is polled to find out when to scrub the file.
CREATE INDEX audit_deletions ON audit (at) WHERE action IN ('conversation.delete', 'customer.delete');

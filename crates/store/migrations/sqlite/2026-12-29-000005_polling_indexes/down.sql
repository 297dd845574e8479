DROP INDEX audit_deletions;
DROP INDEX deliveries_missed_customer;
CREATE INDEX deliveries_missed_customer ON deliveries (id)
    WHERE kind = 'customer_answer' AND state IN ('failed', 'undelivered', 'unknown', 'suppressed') AND acknowledged_at IS NULL;
DROP INDEX inbox_by_event;

DROP INDEX audit_deletions;
DROP INDEX inbox_by_event;

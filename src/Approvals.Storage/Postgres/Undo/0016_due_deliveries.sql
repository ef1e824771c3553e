-- Loses nothing.
DROP INDEX approval_notifications_due;
ALTER TABLE approval_wakeups RESET (autovacuum_vacuum_scale_factor, autovacuum_vacuum_threshold, autovacuum_analyze_scale_factor)

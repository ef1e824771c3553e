-- Loses nothing.
DROP INDEX approval_audit_log_revoked;

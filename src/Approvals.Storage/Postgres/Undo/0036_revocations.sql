-- Loses nothing.
DROP INDEX IF EXISTS approval_audit_log_revoked;

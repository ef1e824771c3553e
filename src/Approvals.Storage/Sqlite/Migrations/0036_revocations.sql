-- Finds revoked approvals for the history, the statistics and the check at startup. An index on the state would slow down every vote.
CREATE INDEX approval_audit_log_revoked ON approval_audit_log (approval_id) WHERE type = 'revoked';

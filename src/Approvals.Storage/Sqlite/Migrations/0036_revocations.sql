-- Finds revoked approvals for the history, the statistics and the check at startup. An index on the state would slow down every vote.
CREATE INDEX approval_audit_log_revoked ON approval_audit_log (approval_id) WHERE type = 'revoked';

-- An upgraded installation keeps in-app as its only default channel. The server deletes this row only if it has just created the database.
INSERT INTO completed_setup (step) VALUES ('default-channels') ON CONFLICT DO NOTHING;

-- The index approval_audit_log_revoked finds revoked approvals for the history, the statistics and the check at startup. An index on the
-- state would slow down every vote. The server builds the index in the background (RevocationIndex), so that writes are not blocked.

-- An upgraded installation keeps in-app as its only default channel. The server deletes this row only if it has just created the database.
INSERT INTO completed_setup (step) VALUES ('default-channels') ON CONFLICT DO NOTHING;

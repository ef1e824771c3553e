-- Loses nothing.
DROP INDEX IF EXISTS approval_requests_asked;
DROP INDEX IF EXISTS approval_requests_cause;
DROP INDEX IF EXISTS approval_requests_unapproved;
DROP INDEX IF EXISTS approval_requests_priority;
DROP INDEX IF EXISTS approval_requests_workflow_decided;
DROP INDEX IF EXISTS approval_requests_expiring;
DROP INDEX IF EXISTS approval_requests_short_id;
DROP INDEX IF EXISTS approval_requests_no_policy;
DROP INDEX IF EXISTS approval_requests_context;
DROP INDEX IF EXISTS approval_requests_files;
DROP TABLE retention_progress;
ALTER TABLE approval_requests SET (fillfactor = 50);
UPDATE approval_search_version SET version = 0 WHERE version > 4 OR EXISTS (SELECT 1 FROM search_rebuild);
DELETE FROM search_rebuild;

-- Loses nothing.
DROP INDEX approval_requests_asked;
DROP INDEX approval_requests_cause;
DROP INDEX approval_requests_unapproved;
DROP INDEX approval_requests_priority;
DROP INDEX approval_requests_workflow_decided;
DROP INDEX approval_requests_expiring;
DROP INDEX approval_requests_short_id;
DROP INDEX approval_requests_context;
DROP INDEX approval_requests_files;
DROP TABLE retention_progress;
UPDATE approval_search_version SET version = 0 WHERE version > 4 OR EXISTS (SELECT 1 FROM search_rebuild);
DELETE FROM search_rebuild;

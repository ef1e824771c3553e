-- Loses nothing.
DROP TRIGGER approval_requests_outdated_new;
DROP TRIGGER approval_requests_outdated;
DROP TABLE outdated_requests;
DROP TABLE state_rebuild;
ALTER TABLE approval_requests DROP COLUMN written_version;
DROP INDEX IF EXISTS approval_requests_result;
DROP INDEX IF EXISTS approval_requests_unreported;
ALTER TABLE approval_requests DROP COLUMN result;
ALTER TABLE approval_requests DROP COLUMN requests_changes;

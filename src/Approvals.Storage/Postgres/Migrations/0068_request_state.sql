-- Makes the state that version 0.8.0 derives outdated. See ADR 0029. That version can still start, and then rebuilds nothing.
-- This version sets the column to the request's version whenever it writes the state. Version 0.8.0 sets written_version instead.
ALTER TABLE approval_requests ADD COLUMN derived_version integer;

-- The new pass covers every request, so it replaces an unfinished one.
DELETE FROM state_rebuild;
INSERT INTO state_rebuild (last_id) SELECT id FROM approval_requests ORDER BY id DESC LIMIT 1;

DROP TRIGGER approval_requests_outdated_new ON approval_requests;
CREATE TRIGGER approval_requests_outdated_new AFTER INSERT ON approval_requests FOR EACH ROW
  WHEN (NEW.derived_version IS NULL) EXECUTE FUNCTION mark_request_outdated();

-- Every commit names the column version, even if it has no event. A manual change of the state does not, so it remains a difference.
DROP TRIGGER approval_requests_outdated ON approval_requests;
CREATE TRIGGER approval_requests_outdated AFTER UPDATE OF version ON approval_requests FOR EACH ROW
  WHEN (NEW.derived_version IS NOT DISTINCT FROM OLD.derived_version AND NEW.state <> OLD.state)
  EXECUTE FUNCTION mark_request_outdated();

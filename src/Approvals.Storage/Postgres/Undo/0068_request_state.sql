-- Loses nothing.
-- Version 0.8.0 finishes the pass in state_rebuild, which can include requests that it has not compared either.
DROP TRIGGER approval_requests_outdated_new ON approval_requests;
CREATE TRIGGER approval_requests_outdated_new AFTER INSERT ON approval_requests FOR EACH ROW
  WHEN (NEW.written_version IS NULL) EXECUTE FUNCTION mark_request_outdated();

DROP TRIGGER approval_requests_outdated ON approval_requests;
CREATE TRIGGER approval_requests_outdated AFTER UPDATE OF version ON approval_requests FOR EACH ROW
  WHEN (NEW.written_version IS NOT DISTINCT FROM OLD.written_version AND NEW.state <> OLD.state)
  EXECUTE FUNCTION mark_request_outdated();

ALTER TABLE approval_requests DROP COLUMN derived_version;

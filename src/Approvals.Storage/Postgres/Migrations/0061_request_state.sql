-- Records which requests have state that an older version derived. See ADR 0029. Version 0.7.0 ignores all of this, and can still start.
-- This version sets the column to the request's version whenever it writes the state. An older version leaves it unchanged.
ALTER TABLE approval_requests ADD COLUMN written_version integer;

-- The requests that existed at the upgrade and have not been compared with their audit log yet. The row is deleted after the last one.
CREATE TABLE state_rebuild (
  last_id  uuid NOT NULL PRIMARY KEY,
  after_id uuid NOT NULL DEFAULT '00000000-0000-0000-0000-000000000000',
  done     bigint NOT NULL DEFAULT 0,
  total    bigint -- null until the requests are counted
);

INSERT INTO state_rebuild (last_id) SELECT id FROM approval_requests ORDER BY id DESC LIMIT 1;

-- The requests that an older version has written since. Only a transaction that has locked the request writes its row.
CREATE TABLE outdated_requests (
  approval_id uuid NOT NULL PRIMARY KEY,
  fault       text -- why the state cannot be derived from the audit log; null until that was tried
);

CREATE FUNCTION mark_request_outdated() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  INSERT INTO outdated_requests (approval_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
  RETURN NULL;
END $$;

CREATE TRIGGER approval_requests_outdated_new AFTER INSERT ON approval_requests FOR EACH ROW
  WHEN (NEW.written_version IS NULL) EXECUTE FUNCTION mark_request_outdated();

-- Every commit names the column version, even if it has no event. A manual change of the state does not, so it remains a difference.
CREATE TRIGGER approval_requests_outdated AFTER UPDATE OF version ON approval_requests FOR EACH ROW
  WHEN (NEW.written_version IS NOT DISTINCT FROM OLD.written_version AND NEW.state <> OLD.state)
  EXECUTE FUNCTION mark_request_outdated();

-- The outcome that the latest attempt has reported, or null. The comparison with the audit log fills it for the existing requests.
ALTER TABLE approval_requests ADD COLUMN result text COLLATE "C";

-- True if the request was rejected with a request for changes, or null. It is filled in the same way.
ALTER TABLE approval_requests ADD COLUMN requests_changes boolean;

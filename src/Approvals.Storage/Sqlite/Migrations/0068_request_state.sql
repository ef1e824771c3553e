-- Makes the state that version 0.8.0 derives outdated. The migration for PostgreSQL explains each part.
ALTER TABLE approval_requests ADD COLUMN derived_version INTEGER;

DELETE FROM state_rebuild;
INSERT INTO state_rebuild (last_id) SELECT id FROM approval_requests ORDER BY id DESC LIMIT 1;

DROP TRIGGER approval_requests_outdated_new;
CREATE TRIGGER approval_requests_outdated_new AFTER INSERT ON approval_requests WHEN NEW.derived_version IS NULL
BEGIN
  INSERT INTO outdated_requests (approval_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
END;

DROP TRIGGER approval_requests_outdated;
CREATE TRIGGER approval_requests_outdated AFTER UPDATE OF version ON approval_requests
WHEN NEW.derived_version IS OLD.derived_version AND NEW.state <> OLD.state
BEGIN
  INSERT INTO outdated_requests (approval_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
END;

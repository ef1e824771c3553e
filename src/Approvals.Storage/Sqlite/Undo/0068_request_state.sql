-- Loses nothing.
DROP TRIGGER approval_requests_outdated_new;
CREATE TRIGGER approval_requests_outdated_new AFTER INSERT ON approval_requests WHEN NEW.written_version IS NULL
BEGIN
  INSERT INTO outdated_requests (approval_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
END;

DROP TRIGGER approval_requests_outdated;
CREATE TRIGGER approval_requests_outdated AFTER UPDATE OF version ON approval_requests
WHEN NEW.written_version IS OLD.written_version AND NEW.state <> OLD.state
BEGIN
  INSERT INTO outdated_requests (approval_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
END;

ALTER TABLE approval_requests DROP COLUMN derived_version;

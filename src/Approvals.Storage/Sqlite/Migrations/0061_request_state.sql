-- Records which requests have state that an older version derived. The migration for PostgreSQL explains each part.
ALTER TABLE approval_requests ADD COLUMN written_version INTEGER;

CREATE TABLE state_rebuild (
  last_id  TEXT NOT NULL PRIMARY KEY,
  after_id TEXT NOT NULL DEFAULT '00000000-0000-0000-0000-000000000000',
  done     INTEGER NOT NULL DEFAULT 0,
  total    INTEGER
) STRICT, WITHOUT ROWID;

INSERT INTO state_rebuild (last_id) SELECT id FROM approval_requests ORDER BY id DESC LIMIT 1;

CREATE TABLE outdated_requests (
  approval_id TEXT NOT NULL PRIMARY KEY,
  fault       TEXT
) STRICT, WITHOUT ROWID;

CREATE TRIGGER approval_requests_outdated_new AFTER INSERT ON approval_requests WHEN NEW.written_version IS NULL
BEGIN
  INSERT INTO outdated_requests (approval_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
END;

CREATE TRIGGER approval_requests_outdated AFTER UPDATE OF version ON approval_requests
WHEN NEW.written_version IS OLD.written_version AND NEW.state <> OLD.state
BEGIN
  INSERT INTO outdated_requests (approval_id) VALUES (NEW.id) ON CONFLICT DO NOTHING;
END;

ALTER TABLE approval_requests ADD COLUMN result TEXT;
ALTER TABLE approval_requests ADD COLUMN requests_changes INTEGER;

-- The newest started request of each concurrency group. Version 0.6.0 ignores the columns, and can still start.
ALTER TABLE start_groups ADD COLUMN newest_id TEXT;
-- The revision for which newest_id was written.
ALTER TABLE start_groups ADD COLUMN filled_revision INTEGER;

CREATE TRIGGER start_groups_fill AFTER UPDATE ON start_groups
WHEN NEW.state IS NOT NULL AND NEW.filled_revision IS NOT NEW.revision
BEGIN
  UPDATE start_groups SET newest_id = state ->> '$.newest.id', filled_revision = revision WHERE key = NEW.key;
END;

-- This update fires the trigger above.
CREATE TRIGGER start_groups_fill_new AFTER INSERT ON start_groups WHEN NEW.filled_revision IS NULL
BEGIN
  UPDATE start_groups SET filled_revision = NULL WHERE key = NEW.key;
END;

-- Versions before 0.6.0 refuse to start on this schema.
UPDATE schema_migrations SET compatible_from = 56 WHERE version = 57;

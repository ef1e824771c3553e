-- Versions before 0.7.0 refuse to start on this schema.
-- The triggers and indexes that only they need are dropped later, because ColumnFill needs the triggers first. See SupersededObjects.
UPDATE schema_migrations SET compatible_from = 59 WHERE version = 60;

-- This trigger stays, because the carry-over of a restore relies on it. SQLite 3.37 cannot read a file whose schema has the operator ->>.
DROP TRIGGER start_groups_fill;
CREATE TRIGGER start_groups_fill AFTER UPDATE ON start_groups
WHEN NEW.state IS NOT NULL AND NEW.filled_revision IS NOT NEW.revision
BEGIN
  UPDATE start_groups SET newest_id = json_extract(state, '$.newest.id'), filled_revision = revision WHERE key = NEW.key;
END;

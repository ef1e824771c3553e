-- A schedule writes ordinary freezes. Version 0.6.0 enforces those, and can still start.
-- A removed schedule keeps its row, so that a late retry cannot create it again.
CREATE TABLE freeze_schedules (
  id         TEXT NOT NULL PRIMARY KEY,
  reason     TEXT NOT NULL,
  policies   TEXT, -- null for all requests
  excepted   TEXT NOT NULL,
  time_zone  TEXT NOT NULL,
  weekly     TEXT NOT NULL, -- such as ["fri 16:00 to mon 08:00"]
  created_by TEXT NOT NULL,
  created_at INTEGER NOT NULL,
  removed_at INTEGER
) STRICT, WITHOUT ROWID;

ALTER TABLE freezes ADD COLUMN schedule_id TEXT;

UPDATE schema_migrations SET compatible_from = 56 WHERE version = 58;

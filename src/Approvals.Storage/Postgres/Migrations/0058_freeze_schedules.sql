-- A schedule writes ordinary freezes. Version 0.6.0 enforces those, and can still start.
-- A removed schedule keeps its row, so that a late retry cannot create it again.
CREATE TABLE freeze_schedules (
  id         uuid NOT NULL PRIMARY KEY,
  reason     text NOT NULL,
  policies   text[], -- null for all requests
  excepted   text[] NOT NULL,
  time_zone  text NOT NULL,
  weekly     text[] NOT NULL, -- such as 'fri 16:00 to mon 08:00'
  created_by text COLLATE "C" NOT NULL,
  created_at timestamptz NOT NULL,
  removed_at timestamptz
);

ALTER TABLE freezes ADD COLUMN schedule_id uuid;

UPDATE schema_migrations SET compatible_from = 56 WHERE version = 58;

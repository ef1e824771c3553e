-- What has started in each concurrency group. Older versions ignore the table, and can still start.
CREATE TABLE start_groups (
  key       TEXT NOT NULL PRIMARY KEY, -- a digest of the values that identify the group
  revision  INTEGER NOT NULL DEFAULT 0, -- every commit that depends on the group checks and raises it
  newest_at INTEGER, -- when the newest started request was created
  is_held   INTEGER NOT NULL DEFAULT 0, -- true while a run is in progress
  state     TEXT -- JSON; null until the first start
) STRICT, WITHOUT ROWID;

CREATE INDEX start_groups_held ON start_groups (key) WHERE is_held;

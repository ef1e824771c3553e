-- What has started in each concurrency group. Older versions ignore the table, and can still start.
CREATE TABLE start_groups (
  key       text COLLATE "C" NOT NULL PRIMARY KEY, -- a digest of the values that identify the group
  revision  bigint NOT NULL DEFAULT 0, -- every commit that depends on the group checks and raises it
  newest_at timestamptz, -- when the newest started request was created
  is_held   boolean NOT NULL DEFAULT false, -- true while a run is in progress
  state     text -- JSON; null until the first start
);

CREATE INDEX start_groups_held ON start_groups (key) WHERE is_held;

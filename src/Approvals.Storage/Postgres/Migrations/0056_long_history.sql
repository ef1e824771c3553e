-- The server builds the indexes for the filters of the history in the background (ListIndexes), so that writes are not blocked.
-- Older versions maintain these indexes too, and can still start.

-- A quarter of a page has room for the new version of one row, so that a vote writes no index. Existing pages do not change.
ALTER TABLE approval_requests SET (fillfactor = 75);

-- How far each retention rule has erased, so that no node examines the history again. Older versions ignore the table.
CREATE TABLE retention_progress (
  name        text COLLATE "C" NOT NULL PRIMARY KEY,
  decided_at  timestamptz NOT NULL,
  approval_id uuid NOT NULL
);

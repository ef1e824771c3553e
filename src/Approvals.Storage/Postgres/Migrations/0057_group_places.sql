-- The place of each request in its concurrency group. Older versions ignore the columns, and can still start.
-- The server builds their indexes, and fills them for the rows of older versions, in the background (GroupPlaceRebuild).
ALTER TABLE approval_requests
  ADD COLUMN group_key text COLLATE "C", -- the key in start_groups; null if the request is in no group
  ADD COLUMN order_at timestamptz; -- the time that orders the requests of a group; null without a concurrency

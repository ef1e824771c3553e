-- The place of each request in its concurrency group. Version 0.6.0 ignores the columns, and can still start.
-- The server fills them for the rows of older versions in the background (GroupPlaceRebuild).

-- The key in start_groups; null if the request is in no group.
ALTER TABLE approval_requests ADD COLUMN group_key TEXT;
-- The time that orders the requests of a group; null without a concurrency.
ALTER TABLE approval_requests ADD COLUMN order_at INTEGER;

CREATE INDEX approval_requests_group ON approval_requests (group_key, status, order_at, created_at, id) WHERE group_key IS NOT NULL;

-- The rows that an older version has created or erased.
CREATE INDEX approval_requests_outdated_place ON approval_requests (id)
  WHERE (order_at IS NULL) = (json_extract(request, '$.concurrency') IS NOT NULL);

-- Versions before 0.6.0 refuse to start on this schema.
UPDATE schema_migrations SET compatible_from = 56 WHERE version = 57;

-- The place of each request in its concurrency group. Version 0.6.0 ignores the columns, and can still start.
-- The server builds their indexes, and fills them for the rows of older versions, in the background (GroupPlaceRebuild).
ALTER TABLE approval_requests
  ADD COLUMN group_key text COLLATE "C", -- the key in start_groups; null if the request is in no group
  ADD COLUMN order_at timestamptz; -- the time that orders the requests of a group; null without a concurrency

-- Versions before 0.6.0 refuse to start on this schema.
UPDATE schema_migrations SET compatible_from = 56 WHERE version = 57;

-- Such a node may have checked the schema already, and register only now. It may also be suspended, and return later.
-- Both are marked as removed, so they exit when they read their row, and check the schema when they restart.
CREATE FUNCTION remove_unsupported_node() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.removed_at := clock_timestamp();
  RETURN NEW;
END $$;

CREATE TRIGGER cluster_nodes_unsupported BEFORE INSERT OR UPDATE ON cluster_nodes FOR EACH ROW
  WHEN (coalesce(NEW.schema_version, 0) < 56 AND NEW.removed_at IS NULL) EXECUTE FUNCTION remove_unsupported_node();

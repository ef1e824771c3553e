-- The newest started request of each concurrency group. Version 0.6.0 ignores the columns, and can still start.
-- Migration 0059 has the columns of the requests, so that no migration locks both tables.
ALTER TABLE start_groups
  ADD COLUMN newest_id uuid,
  ADD COLUMN filled_revision bigint; -- the revision for which newest_id was written

CREATE FUNCTION fill_group_columns() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  NEW.newest_id := replace(NEW.state, '\u0000', '\ufffd')::json #>> '{newest,id}';
  NEW.filled_revision := NEW.revision;
  RETURN NEW;
END $$;

CREATE TRIGGER start_groups_fill BEFORE INSERT OR UPDATE ON start_groups FOR EACH ROW
  WHEN (NEW.state IS NOT NULL AND NEW.filled_revision IS DISTINCT FROM NEW.revision) EXECUTE FUNCTION fill_group_columns();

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

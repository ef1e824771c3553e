-- Versions before 0.8.0 refuse to start on this schema.
UPDATE schema_migrations SET compatible_from = 66 WHERE version = 67;

-- A node of such a version that has checked the schema already is marked as removed when it writes its row, so it exits.
DROP TRIGGER cluster_nodes_unsupported ON cluster_nodes;
CREATE TRIGGER cluster_nodes_unsupported BEFORE INSERT OR UPDATE ON cluster_nodes FOR EACH ROW
  WHEN (coalesce(NEW.schema_version, 0) < 66 AND NEW.removed_at IS NULL) EXECUTE FUNCTION remove_unsupported_node();

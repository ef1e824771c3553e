-- Loses nothing.
DROP TRIGGER cluster_nodes_unsupported ON cluster_nodes;
CREATE TRIGGER cluster_nodes_unsupported BEFORE INSERT OR UPDATE ON cluster_nodes FOR EACH ROW
  WHEN (coalesce(NEW.schema_version, 0) < 59 AND NEW.removed_at IS NULL) EXECUTE FUNCTION remove_unsupported_node();

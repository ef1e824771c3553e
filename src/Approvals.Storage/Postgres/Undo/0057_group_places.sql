-- Loses nothing.
DROP TRIGGER cluster_nodes_unsupported ON cluster_nodes;
DROP FUNCTION remove_unsupported_node();
DROP INDEX IF EXISTS approval_requests_group;
DROP INDEX IF EXISTS approval_requests_outdated_place;
ALTER TABLE approval_requests DROP COLUMN group_key, DROP COLUMN order_at;

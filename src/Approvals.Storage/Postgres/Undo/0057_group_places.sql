-- Loses nothing.
DROP TRIGGER cluster_nodes_unsupported ON cluster_nodes;
DROP FUNCTION remove_unsupported_node();
DROP TRIGGER start_groups_fill ON start_groups;
DROP FUNCTION fill_group_columns();
ALTER TABLE start_groups DROP COLUMN newest_id, DROP COLUMN filled_revision;

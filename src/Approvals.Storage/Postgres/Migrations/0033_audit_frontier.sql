-- The subtree hashes from which the next root is computed, as JSON. Only the newest root has them. Older nodes ignore this column.
ALTER TABLE audit_roots ADD COLUMN frontier text;

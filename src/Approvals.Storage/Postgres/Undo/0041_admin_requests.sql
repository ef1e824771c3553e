-- Loses: Two-person administration
-- Effect: One operator can change the rules. Its requests become ordinary requests, and their changes must be proposed again.
-- Count: SELECT count(*) FROM admin_requests
DROP TABLE admin_requests;
ALTER TABLE cluster_nodes DROP COLUMN admin_settings;

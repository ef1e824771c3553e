-- Loses: SCIM users
-- Effect: The directory must provision them again.
-- Count: SELECT count(*) FROM directory_users
-- Loses: SCIM groups and their members
-- Effect: The groups in tokens apply instead.
-- Count: SELECT count(*) FROM directory_groups
DROP TABLE directory_deletions;
DROP TABLE directory_members;
DROP TABLE directory_groups;
DROP TABLE directory_users;
DROP TABLE directory_position

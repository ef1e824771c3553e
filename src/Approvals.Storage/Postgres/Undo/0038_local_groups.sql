-- Loses: The list of local groups
-- Effect: Accounts keep their groups. After another upgrade, groups without members must be created again.
-- Count: SELECT count(*) FROM local_groups
DROP TABLE local_groups;

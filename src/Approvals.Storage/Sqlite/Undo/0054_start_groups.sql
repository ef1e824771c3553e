-- Loses: The order of starts in concurrency groups
-- Effect: Superseded approvals can start unless you revoke them first. Runs of one group can overlap.
-- Count: SELECT count(*) FROM start_groups WHERE state IS NOT NULL
-- Loses: The `shareConcurrency` setting of policies
-- Effect: The older version ignores the setting, and drops it when the policy is saved.
-- Count: SELECT count(DISTINCT name) FROM policy_changes WHERE payload LIKE '%"shareConcurrency":true%'
DROP TABLE start_groups;

-- Loses: The list of local groups
-- Effect: Accounts keep their groups. After another upgrade, groups without members must be created again.
-- Count: SELECT count(*) FROM local_groups
-- Loses: The `mandatory` and `enforceForm` settings of policies
-- Effect: The older version can skip these stages, and does not check a context against the form.
-- Count: SELECT count(DISTINCT name) FROM policy_changes WHERE payload LIKE '%"mandatory":true%' OR payload LIKE '%"enforceForm":true%'
-- Loses: The protection of mandatory stages in requests
-- Effect: A timeout, an allowance or an escalation target can approve these requests if they are pending.
-- Count: SELECT count(*) FROM approval_requests WHERE json_extract(request, '$.stages') LIKE '%"mandatory":true%'
DROP TABLE local_groups;

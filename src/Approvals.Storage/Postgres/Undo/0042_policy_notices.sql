-- Loses: Notices of policy changes
-- Effect: Unsent notices are never sent. Each policy's history keeps the changes.
-- Count: SELECT count(*) FROM policy_notices
-- Loses: The `allowOverride` and `excludeOwner` settings of policies
-- Effect: Operators can override these requests, and an agent's owner can vote on new ones.
-- Count: SELECT count(DISTINCT name) FROM policy_changes WHERE payload LIKE '%"allowOverride":false%' OR payload LIKE '%"excludeOwner":true%'
DROP TABLE policy_notice_reads;
DROP TABLE policy_notices;
DROP TABLE policy_notice_plans;

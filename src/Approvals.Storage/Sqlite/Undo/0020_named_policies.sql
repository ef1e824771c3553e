-- Loses: Named policies and their history
-- Effect: Bound requesters can choose their own approvers, even after the next upgrade.
-- Count: SELECT count(*) FROM (SELECT DISTINCT name FROM policy_changes) policies
-- Loses: Approvals with a policy, an initiator, a concurrency group, an expiration or a wait limit
-- Effect: The older version ignores these restrictions, and cannot read superseded approvals.
-- Count: SELECT count(*) FROM approval_requests WHERE cause = 'superseded' OR EXISTS (SELECT 1 FROM json_each(request) field WHERE field.key IN ('policy', 'initiator', 'concurrency', 'validForMs', 'waitsForMs'))
DROP INDEX approval_requests_concurrency;
DROP TABLE policy_changes

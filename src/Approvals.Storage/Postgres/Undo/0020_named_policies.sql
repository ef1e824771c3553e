-- Loses: Named policies and their history
-- Effect: Bound requesters can choose their own approvers, even after the next upgrade.
-- Count: SELECT count(*) FROM (SELECT DISTINCT name FROM policy_changes) policies
-- Loses: Approvals with a policy, an initiator, a concurrency group, an expiration or a wait limit
-- Effect: The older version ignores these restrictions, and cannot read superseded approvals.
-- Count: SELECT count(*) FROM approval_requests WHERE cause = 'superseded' OR (request ~ '"(policy|initiator|concurrency|validForMs|waitsForMs)":' AND EXISTS (SELECT FROM json_object_keys(replace(request, '\u0000', '\ufffd')::json) field WHERE field IN ('policy', 'initiator', 'concurrency', 'validForMs', 'waitsForMs')))
ALTER TABLE cluster_nodes DROP COLUMN schema_version;
DROP INDEX approval_requests_concurrency;
DROP TABLE policy_changes

-- Loses: Revocations
-- Effect: The older version treats these approvals as valid.
-- Count: SELECT count(*) FROM approval_audit_log WHERE type = 'revoked'
-- Loses: The `when`, `autoReject`, `some` and `every` conditions of policies
-- Effect: The older version ignores `when` and `autoReject`, and fails on `some` and `every`.
-- Count: SELECT count(DISTINCT name) FROM policy_changes WHERE payload LIKE '%"when":{%' OR payload LIKE '%"where":{%'
-- Loses: Approvals that were routed by conditions
-- Effect: The older version may be unable to read them, and their allowances cover requests that need other stages.
-- Count: SELECT count(*) FROM approval_requests WHERE request ~ '"(routing|where)":' AND (replace(request, '\u0000', '\ufffd')::json -> 'routing' IS NOT NULL OR replace(request, '\u0000', '\ufffd')::json ->> 'autoApprove' LIKE '%"where":{%')
DROP INDEX approval_requests_policy;

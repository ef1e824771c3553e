-- Loses: Active allowances
-- Effect: Requests that they covered need a vote.
-- Count: SELECT count(*) FROM approval_allowances
-- Loses: Approvals that offer or use an allowance
-- Effect: The older version may be unable to read them.
-- Count: SELECT count(*) FROM approval_requests WHERE cause = 'allowance' OR (request ~ '"(allowance)":' AND EXISTS (SELECT FROM json_object_keys(replace(request, '\u0000', '\ufffd')::json) field WHERE field IN ('allowance')))
DROP TABLE approval_allowances

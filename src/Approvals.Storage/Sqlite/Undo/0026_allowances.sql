-- Loses: Active allowances
-- Effect: Requests that they covered need a vote.
-- Count: SELECT count(*) FROM approval_allowances
-- Loses: Approvals that offer or use an allowance
-- Effect: The older version may be unable to read them.
-- Count: SELECT count(*) FROM approval_requests WHERE cause = 'allowance' OR EXISTS (SELECT 1 FROM json_each(request) field WHERE field.key IN ('allowance'))
DROP TABLE approval_allowances

-- Loses: Signing keys for redeemed tokens
-- Effect: Issued tokens cannot be verified.
-- Count: SELECT count(*) FROM token_keys
-- Loses: Redeemed approvals
-- Effect: The older version cannot read their audit log.
-- Count: SELECT count(DISTINCT approval_id) FROM approval_audit_log WHERE type = 'redeemed'
DROP TABLE token_keys

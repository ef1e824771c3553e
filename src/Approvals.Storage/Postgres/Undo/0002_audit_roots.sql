-- Loses: Signed audit roots
-- Effect: Only the copies in `Audit:RootsDirectory` remain.
-- Count: SELECT count(*) FROM audit_roots
DROP TABLE audit_roots

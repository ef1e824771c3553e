-- Loses nothing.
DROP INDEX IF EXISTS approval_requests_group;
DROP INDEX IF EXISTS approval_requests_outdated_place;
ALTER TABLE approval_requests DROP COLUMN group_key, DROP COLUMN order_at;

-- Loses nothing.
DROP INDEX approval_requests_group;
DROP INDEX approval_requests_outdated_place;
ALTER TABLE approval_requests DROP COLUMN group_key;
ALTER TABLE approval_requests DROP COLUMN order_at;

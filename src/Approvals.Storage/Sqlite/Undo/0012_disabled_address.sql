-- Loses: Addresses of disabled destinations
-- Effect: A destination stays disabled when its address changes.
-- Count: SELECT count(*) FROM disabled_destinations WHERE address IS NOT NULL
ALTER TABLE disabled_destinations DROP COLUMN address;

-- Loses: Crash records of deliveries
-- Effect: These deliveries can crash nodes again.
-- Count: SELECT count(*) FROM approval_notifications WHERE isolation <> 0 OR crashes <> 0 OR presumed_crashes IS NOT NULL
ALTER TABLE approval_notifications DROP COLUMN isolation, DROP COLUMN crashes, DROP COLUMN presumed_crashes;

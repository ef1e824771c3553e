-- Loses: Crash records of deliveries
-- Effect: These deliveries can crash nodes again.
-- Count: SELECT count(*) FROM approval_notifications WHERE isolation <> 0 OR crashes <> 0 OR presumed_crashes IS NOT NULL
ALTER TABLE approval_notifications DROP COLUMN isolation;
ALTER TABLE approval_notifications DROP COLUMN crashes;
ALTER TABLE approval_notifications DROP COLUMN presumed_crashes;

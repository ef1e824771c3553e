-- Loses: Freeze schedules
-- Effect: Planned freezes stay in force, but no weekly freezes are planned after the last one.
-- Count: SELECT count(*) FROM freeze_schedules WHERE removed_at IS NULL
DROP TABLE freeze_schedules;
ALTER TABLE freezes DROP COLUMN schedule_id;

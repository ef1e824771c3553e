-- Loses: Freeze schedules
-- Effect: The freezes of the next eight weeks stay in force, but no later ones are planned.
-- Count: SELECT count(*) FROM freeze_schedules WHERE removed_at IS NULL
DROP TABLE freeze_schedules;
ALTER TABLE freezes DROP COLUMN schedule_id;

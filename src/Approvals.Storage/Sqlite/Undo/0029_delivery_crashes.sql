ALTER TABLE approval_notifications DROP COLUMN isolation;
ALTER TABLE approval_notifications DROP COLUMN crashes;
ALTER TABLE approval_notifications DROP COLUMN presumed_crashes;

ALTER TABLE approval_notifications DROP COLUMN isolation, DROP COLUMN crashes, DROP COLUMN presumed_crashes;

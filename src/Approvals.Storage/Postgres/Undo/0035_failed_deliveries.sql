-- Loses nothing.
DROP INDEX approval_notifications_failed;
UPDATE approval_search_version SET version = 0;

-- Loses nothing.
DROP INDEX approval_notifications_due

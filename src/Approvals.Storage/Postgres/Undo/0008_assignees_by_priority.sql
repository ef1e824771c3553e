-- Loses nothing.
DROP INDEX approval_assignees_open_priority;
DROP INDEX approval_assignees_aside_priority;

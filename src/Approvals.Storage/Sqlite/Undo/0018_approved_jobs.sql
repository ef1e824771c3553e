-- Loses nothing.
DROP INDEX approval_requests_approved;

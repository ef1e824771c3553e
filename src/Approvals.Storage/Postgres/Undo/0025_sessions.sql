-- Loses: Browser sessions
-- Effect: Users must sign in again.
-- Count: SELECT count(*) FROM sessions
DROP TABLE sessions

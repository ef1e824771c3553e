-- Loses: Records of closed sessions
-- Effect: Their cookies are valid again until they expire.
-- Count: SELECT count(*) FROM ended_sessions
DROP TABLE ended_sessions

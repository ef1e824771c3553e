-- Loses: Session renewals
-- Effect: Some users must sign in again.
-- Count: SELECT count(*) FROM session_renewals
DROP TABLE session_renewals

-- Loses: Sign-in times of stored credentials
-- Effect: A renewed session is treated as a new sign-in.
-- Count: SELECT count(*) FROM known_people WHERE issued_at IS NOT NULL
ALTER TABLE known_people DROP COLUMN issued_at;

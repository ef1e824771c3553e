-- Loses: User identities
-- Effect: Deactivated users regain access, and a user with two names can vote twice.
-- Count: SELECT count(*) FROM people WHERE id IN (SELECT person_id FROM person_names UNION SELECT person_id FROM person_subjects)
DROP TABLE person_names;
DROP TABLE person_subjects;
DROP TABLE people

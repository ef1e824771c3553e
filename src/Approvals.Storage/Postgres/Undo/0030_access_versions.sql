-- Loses nothing.
DROP FUNCTION access_changed CASCADE;
DROP INDEX directory_users_person;
DROP TABLE access_versions;

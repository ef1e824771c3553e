-- Loses nothing.
ALTER TABLE schema_migrations DROP COLUMN compatible_from

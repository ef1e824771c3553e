-- Loses nothing.
-- The migration changed only its own row in schema_migrations.
SELECT 1;

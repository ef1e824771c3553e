-- Versions before 0.8.0 refuse to start on this schema.
UPDATE schema_migrations SET compatible_from = 66 WHERE version = 67;

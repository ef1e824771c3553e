-- Loses nothing.
ALTER TABLE audit_roots DROP COLUMN frontier;

-- Loses nothing.
DROP TRIGGER start_groups_fill;
DROP TRIGGER start_groups_fill_new;
ALTER TABLE start_groups DROP COLUMN newest_id;
ALTER TABLE start_groups DROP COLUMN filled_revision;

-- Loses nothing.
-- The older program builds its own index of words again.
UPDATE approval_search_version SET version = 0;

-- Loses nothing.
UPDATE approval_search_version SET version = 0 WHERE EXISTS (SELECT 1 FROM search_rebuild);
DROP TABLE search_rebuild;

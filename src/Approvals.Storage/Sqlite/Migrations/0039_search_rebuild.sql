-- The progress of an unfinished rebuild of the search index. The row is deleted when the index is complete.
CREATE TABLE search_rebuild (
  version        INTEGER PRIMARY KEY,                  -- the SearchWords.Version that is being written
  from_version   INTEGER NOT NULL,                     -- approval_search_version when this pass began
  after_id       TEXT    NOT NULL,                     -- the last approval that was processed
  done           INTEGER NOT NULL,
  total          INTEGER NOT NULL,
  saw_older_node INTEGER NOT NULL                      -- true if a node that writes older words ran during this pass
) STRICT;

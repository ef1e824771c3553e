-- The progress of an unfinished rebuild of the search index. The row is deleted when the index is complete.
CREATE TABLE search_rebuild (
  version        integer PRIMARY KEY,                  -- the SearchWords.Version that is being written
  from_version   integer NOT NULL,                     -- approval_search_version when this pass began
  after_id       uuid    NOT NULL,                     -- the last approval that was processed
  done           bigint  NOT NULL,
  total          bigint  NOT NULL,
  saw_older_node boolean NOT NULL                      -- true if a node that writes older words ran during this pass
);

-- The names that people have on other platforms, such as GitHub. A login excludes its owner from voting on the runs that it started.
CREATE TABLE person_logins (
  login     TEXT NOT NULL PRIMARY KEY, -- user:NAME, folded
  person_id TEXT NOT NULL,
  added_at  INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX person_logins_person ON person_logins (person_id);

CREATE TRIGGER person_logins_access_insert AFTER INSERT ON person_logins
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER person_logins_access_update AFTER UPDATE ON person_logins
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER person_logins_access_delete AFTER DELETE ON person_logins
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

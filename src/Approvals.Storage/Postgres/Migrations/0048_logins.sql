-- The names that people have on other platforms, such as GitHub. A login excludes its owner from voting on the runs that it started.
CREATE TABLE person_logins (
  login     text COLLATE "C" PRIMARY KEY, -- user:NAME, folded
  person_id uuid NOT NULL,
  added_at  timestamptz NOT NULL
);

CREATE INDEX person_logins_person ON person_logins (person_id);

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR UPDATE OR DELETE ON person_logins DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION access_changed('people');
CREATE TRIGGER access_truncated AFTER TRUNCATE ON person_logins FOR EACH STATEMENT EXECUTE FUNCTION access_changed('people');

-- Local accounts: users who sign in with a password that this server stores. Each is a person in the table people.
CREATE TABLE local_accounts (
  person_id     TEXT PRIMARY KEY,
  name          TEXT NOT NULL UNIQUE,                  -- user:NAME, folded
  roles         INTEGER NOT NULL,
  groups        TEXT NOT NULL,
  version       INTEGER NOT NULL,                      -- counts the changes of roles and groups
  password_hash TEXT,                                  -- null until the first link is used, and after deactivation
  password_id   TEXT,                                  -- random; sessions are valid only with the current value
  failures      INTEGER NOT NULL,                      -- consecutive failed sign-ins
  invited_by    TEXT,                                  -- the issuer of the last link that was used; null until then
  reset_at      INTEGER,
  signed_in_at  INTEGER
) STRICT, WITHOUT ROWID;

CREATE TABLE invitations (
  token_digest TEXT PRIMARY KEY,
  person_id    TEXT UNIQUE,                            -- null for a setup link
  roles        INTEGER,                                -- null keeps the account's roles
  groups       TEXT,
  issued_by    TEXT NOT NULL,
  expires_at   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE account_changes (
  person_id  TEXT NOT NULL,
  number     INTEGER NOT NULL,
  type       TEXT NOT NULL,
  at         INTEGER NOT NULL,
  changed_by TEXT,
  roles      INTEGER,
  groups     TEXT,
  PRIMARY KEY (person_id, number)
) STRICT, WITHOUT ROWID;

-- Names without an account have rows too, so that throttling does not reveal which accounts exist.
CREATE TABLE sign_in_attempts (
  name_digest  TEXT PRIMARY KEY,
  failures     INTEGER NOT NULL,
  attempted_at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX sign_in_attempts_attempted_at ON sign_in_attempts (attempted_at);

-- An upgraded installation gets no setup link and no checklist. The server deletes these rows only if it has just created the database.
CREATE TABLE completed_setup (
  step TEXT PRIMARY KEY
) STRICT, WITHOUT ROWID;

INSERT INTO completed_setup (step) VALUES ('first-operator'), ('checklist');

CREATE TRIGGER local_accounts_access_insert AFTER INSERT ON local_accounts
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER local_accounts_access_delete AFTER DELETE ON local_accounts
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER local_accounts_access_update AFTER UPDATE ON local_accounts
  WHEN (OLD.person_id, OLD.roles, OLD.groups, OLD.password_id, OLD.invited_by, OLD.reset_at, OLD.signed_in_at)
    IS NOT (NEW.person_id, NEW.roles, NEW.groups, NEW.password_id, NEW.invited_by, NEW.reset_at, NEW.signed_in_at)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

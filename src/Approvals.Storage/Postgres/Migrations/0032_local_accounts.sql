-- Local accounts: users who sign in with a password that this server stores. Each is a person in the table people.
CREATE TABLE local_accounts (
  person_id     uuid    PRIMARY KEY,
  name          text    COLLATE "C" NOT NULL UNIQUE,   -- user:NAME, folded
  roles         integer NOT NULL,
  groups        text[]  NOT NULL,
  version       integer NOT NULL,                      -- counts the changes of roles and groups
  password_hash text,                                  -- null until the first link is used, and after deactivation
  password_id   uuid,                                  -- random; sessions are valid only with the current value
  failures      integer NOT NULL,                      -- consecutive failed sign-ins
  invited_by    text,                                  -- the issuer of the last link that was used; null until then
  reset_at      timestamptz,
  signed_in_at  timestamptz
);

CREATE TABLE invitations (
  token_digest text        COLLATE "C" PRIMARY KEY,
  person_id    uuid        UNIQUE,                     -- null for a setup link
  roles        integer,                                -- null keeps the account's roles
  groups       text[],
  issued_by    text        NOT NULL,
  expires_at   timestamptz NOT NULL
);

CREATE TABLE account_changes (
  person_id  uuid        NOT NULL,
  number     integer     NOT NULL,
  type       text        NOT NULL,
  at         timestamptz NOT NULL,
  changed_by text,
  roles      integer,
  groups     text[],
  PRIMARY KEY (person_id, number)
);

-- Names without an account have rows too, so that throttling does not reveal which accounts exist.
CREATE TABLE sign_in_attempts (
  name_digest  text        COLLATE "C" PRIMARY KEY,
  failures     integer     NOT NULL,
  attempted_at timestamptz NOT NULL
);

CREATE INDEX sign_in_attempts_attempted_at ON sign_in_attempts (attempted_at);

-- An upgraded installation gets no setup link and no checklist. The server deletes these rows only if it has just created the database.
CREATE TABLE completed_setup (
  step text COLLATE "C" PRIMARY KEY
);

INSERT INTO completed_setup (step) VALUES ('first-operator'), ('checklist');

CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON local_accounts DEFERRABLE INITIALLY DEFERRED
  FOR EACH ROW EXECUTE FUNCTION access_changed('people');
CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON local_accounts DEFERRABLE INITIALLY DEFERRED FOR EACH ROW
  WHEN ((OLD.person_id, OLD.roles, OLD.groups, OLD.password_id, OLD.invited_by, OLD.reset_at, OLD.signed_in_at)
    IS DISTINCT FROM (NEW.person_id, NEW.roles, NEW.groups, NEW.password_id, NEW.invited_by, NEW.reset_at, NEW.signed_in_at))
  EXECUTE FUNCTION access_changed('people');
CREATE TRIGGER access_truncated AFTER TRUNCATE ON local_accounts FOR EACH STATEMENT EXECUTE FUNCTION access_changed('people');

-- The policy changes whose approvers have been determined. Nobody is notified of changes from before this migration.
CREATE TABLE policy_notice_plans (
  name    TEXT NOT NULL,
  version INTEGER NOT NULL,
  PRIMARY KEY (name, version)
) STRICT;

INSERT INTO policy_notice_plans (name, version) SELECT name, version FROM policy_changes;

-- One row for each policy change, channel and destination. Older versions never read it.
CREATE TABLE policy_notices (
  id              TEXT PRIMARY KEY,
  name            TEXT NOT NULL,
  version         INTEGER NOT NULL, -- as in policy_changes
  recipient       TEXT NOT NULL,
  channel         TEXT NOT NULL,
  destination     TEXT NOT NULL,
  attempts        INTEGER NOT NULL,
  next_attempt_at INTEGER, -- null once it is sent or has failed
  last_error      TEXT,
  created_at      INTEGER NOT NULL
) STRICT;

CREATE INDEX policy_notices_due ON policy_notices (next_attempt_at) WHERE next_attempt_at IS NOT NULL;
CREATE INDEX policy_notices_in_app ON policy_notices (recipient) WHERE channel = 'in-app';

CREATE TABLE policy_notice_reads (
  principal TEXT NOT NULL,
  name      TEXT NOT NULL,
  version   INTEGER NOT NULL,
  PRIMARY KEY (principal, name, version)
) STRICT;

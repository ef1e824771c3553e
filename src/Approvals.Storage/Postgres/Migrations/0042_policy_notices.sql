-- The policy changes whose approvers have been determined. Nobody is notified of changes from before this migration.
CREATE TABLE policy_notice_plans (
  name    text COLLATE "C" NOT NULL,
  version integer NOT NULL,
  PRIMARY KEY (name, version)
);

INSERT INTO policy_notice_plans (name, version) SELECT name, version FROM policy_changes;

-- One row for each policy change, channel and destination. Older versions never read it.
CREATE TABLE policy_notices (
  id              uuid PRIMARY KEY,
  name            text COLLATE "C" NOT NULL,
  version         integer NOT NULL, -- as in policy_changes
  recipient       text COLLATE "C" NOT NULL,
  channel         text NOT NULL,
  destination     text NOT NULL,
  attempts        integer NOT NULL,
  next_attempt_at timestamptz, -- null once it is sent or has failed
  last_error      text,
  created_at      timestamptz NOT NULL
);

CREATE INDEX policy_notices_due ON policy_notices (next_attempt_at) WHERE next_attempt_at IS NOT NULL;
CREATE INDEX policy_notices_in_app ON policy_notices (recipient) WHERE channel = 'in-app';

CREATE TABLE policy_notice_reads (
  principal text COLLATE "C" NOT NULL,
  name      text COLLATE "C" NOT NULL,
  version   integer NOT NULL,
  PRIMARY KEY (principal, name, version)
);

-- The sign-ins of the CLI that wait for a person to confirm them (RFC 8628).
-- Nodes with this migration also distrust the claims of a run that outsiders can start.
CREATE TABLE device_codes (
  digest      text COLLATE "C" NOT NULL PRIMARY KEY, -- the SHA-256 of the device code
  user_code   text COLLATE "C" NOT NULL UNIQUE,
  scope       text NOT NULL,
  host        text,
  address     text,
  expires_at  timestamptz NOT NULL,
  answered_at timestamptz,
  session_id  uuid -- null unless the person has confirmed
);

CREATE INDEX device_codes_expires_at ON device_codes (expires_at);

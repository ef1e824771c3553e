-- The sign-ins of the CLI that wait for a person to confirm them (RFC 8628).
-- Nodes with this migration also distrust the claims of a run that outsiders can start.
CREATE TABLE device_codes (
  digest      TEXT NOT NULL PRIMARY KEY, -- the SHA-256 of the device code
  user_code   TEXT NOT NULL UNIQUE,
  scope       TEXT NOT NULL,
  host        TEXT,
  address     TEXT,
  expires_at  INTEGER NOT NULL,
  answered_at INTEGER,
  session_id  TEXT                        -- null unless the person has confirmed
) STRICT;

CREATE INDEX device_codes_expires_at ON device_codes (expires_at);

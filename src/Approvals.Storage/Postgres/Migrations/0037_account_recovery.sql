-- Links from Forgot password. Each is valid only while its account has this password.
CREATE TABLE recovery_links (
  token_digest text        COLLATE "C" PRIMARY KEY,
  password_id  uuid        NOT NULL,
  expires_at   timestamptz NOT NULL
);

-- True if no operator saw the link.
ALTER TABLE invitations ADD COLUMN is_emailed boolean NOT NULL DEFAULT false;

-- Consecutive failed sign-ins from browsers in which the user has signed in before. The column failures counts all other browsers.
ALTER TABLE local_accounts ADD COLUMN known_browser_failures integer NOT NULL DEFAULT 0;

-- A type of change that version 0.2.0 cannot read. The column type then has the closest type that it can.
ALTER TABLE account_changes ADD COLUMN exact_type text;

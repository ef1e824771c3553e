-- Links from Forgot password. Each is valid only while its account has this password.
CREATE TABLE recovery_links (
  token_digest TEXT PRIMARY KEY,
  password_id  TEXT NOT NULL,
  expires_at   INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- True if no operator saw the link.
ALTER TABLE invitations ADD COLUMN is_emailed INTEGER NOT NULL DEFAULT 0;

-- Consecutive failed sign-ins from browsers in which the user has signed in before. The column failures counts all other browsers.
ALTER TABLE local_accounts ADD COLUMN known_browser_failures INTEGER NOT NULL DEFAULT 0;

-- A type of change that version 0.2.0 cannot read. The column type then has the closest type that it can.
ALTER TABLE account_changes ADD COLUMN exact_type TEXT;

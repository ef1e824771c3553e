ALTER TABLE admin_requests ADD COLUMN applies_itself INTEGER NOT NULL DEFAULT 0;
ALTER TABLE admin_requests ADD COLUMN apply_error TEXT;

-- A proposal is watched until it has been applied or can no longer be applied.
CREATE TABLE watched_proposals (
  approval_id TEXT NOT NULL PRIMARY KEY
) STRICT, WITHOUT ROWID;

-- The requests from which a person is erased when their legal hold ends.
CREATE TABLE held_erasures (
  approval_id TEXT NOT NULL,
  person      TEXT NOT NULL,
  reason      TEXT NOT NULL,
  PRIMARY KEY (approval_id, person)
) STRICT, WITHOUT ROWID;

-- Detects that a secret setting has changed. The administration log has only the version.
CREATE TABLE secret_settings (
  name        TEXT NOT NULL PRIMARY KEY,
  salt        TEXT NOT NULL,
  fingerprint TEXT NOT NULL,
  version     INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- False if the issuer could be an API key that has the server's name.
ALTER TABLE invitations ADD COLUMN is_issuer_verified INTEGER NOT NULL DEFAULT 0;

-- An erasure replaces the actor and the subject with a pseudonym.
DROP TRIGGER admin_log_append_only;
CREATE TRIGGER admin_log_append_only BEFORE UPDATE ON admin_log
WHEN (
  (NEW.position, NEW.at, NEW.type, NEW.approval_id, NEW.entry_key, NEW.record, NEW.prev_hash, NEW.hash)
    IS (OLD.position, OLD.at, OLD.type, OLD.approval_id, OLD.entry_key, OLD.record, OLD.prev_hash, OLD.hash)
  AND (NEW.actor IS NULL OR NEW.actor IS OLD.actor OR NEW.actor LIKE 'user:(erased %)')
  AND (NEW.subject IS NULL OR NEW.subject IS OLD.subject OR NEW.subject LIKE 'user:(erased %)')
  AND (SELECT e.type = 'person.erased' AND instr(e.record, '"' || OLD.position || '":"') > 0
       FROM admin_log e ORDER BY e.position DESC LIMIT 1)) IS NOT TRUE
BEGIN
  SELECT RAISE(ABORT, 'admin_log is append-only: UPDATE refused');
END;

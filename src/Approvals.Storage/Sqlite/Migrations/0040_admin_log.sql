-- The administration log: one hash chain of all changes to who may do what.
CREATE TABLE admin_log (
  position    INTEGER PRIMARY KEY,                     -- 1, 2, 3 and so on, without gaps
  at          INTEGER NOT NULL,
  type        TEXT    NOT NULL,
  actor       TEXT,                                    -- null after this person's erasure
  subject     TEXT,                                    -- null after this person's erasure
  approval_id TEXT,                                    -- the administration request that permitted the change
  entry_key   TEXT,                                    -- prevents a second entry when a write is repeated
  payload     TEXT    NOT NULL,
  record      TEXT    NOT NULL,
  prev_hash   TEXT    NOT NULL,
  hash        TEXT    NOT NULL
) STRICT;

CREATE UNIQUE INDEX admin_log_entry_key ON admin_log (entry_key) WHERE entry_key IS NOT NULL;
CREATE INDEX admin_log_subject ON admin_log (subject, position);
CREATE INDEX admin_log_approval ON admin_log (approval_id) WHERE approval_id IS NOT NULL;

CREATE TRIGGER admin_log_never_deleted BEFORE DELETE ON admin_log
BEGIN
  SELECT RAISE(ABORT, 'admin_log is append-only: DELETE refused');
END;

-- An erasure appends its own entry first. That entry lists the positions that it rewrites.
CREATE TRIGGER admin_log_append_only BEFORE UPDATE ON admin_log
WHEN (
  (NEW.position, NEW.at, NEW.type, NEW.approval_id, NEW.entry_key, NEW.record, NEW.prev_hash, NEW.hash)
    IS (OLD.position, OLD.at, OLD.type, OLD.approval_id, OLD.entry_key, OLD.record, OLD.prev_hash, OLD.hash)
  AND (NEW.actor IS NULL OR NEW.actor IS OLD.actor) AND (NEW.subject IS NULL OR NEW.subject IS OLD.subject)
  AND (SELECT e.type = 'person.erased' AND instr(e.record, '"' || OLD.position || '":"') > 0
       FROM admin_log e ORDER BY e.position DESC LIMIT 1)) IS NOT TRUE
BEGIN
  SELECT RAISE(ABORT, 'admin_log is append-only: UPDATE refused');
END;

-- The administration requests that have been applied. A row commits with the change, so that each approval is used once.
CREATE TABLE admin_approval_uses (
  approval_id TEXT    PRIMARY KEY,
  used_at     INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

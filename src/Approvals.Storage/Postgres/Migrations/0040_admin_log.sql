-- The administration log: one hash chain of all changes to who may do what.
CREATE TABLE admin_log (
  position    bigint      PRIMARY KEY,                 -- 1, 2, 3 and so on, without gaps
  at          timestamptz NOT NULL,
  type        text        COLLATE "C" NOT NULL,
  actor       text        COLLATE "C",                 -- null after this person's erasure
  subject     text        COLLATE "C",                 -- null after this person's erasure
  approval_id uuid,                                    -- the administration request that permitted the change
  entry_key   text        COLLATE "C",                 -- prevents a second entry when a write is repeated
  payload     text        NOT NULL,
  record      text        NOT NULL,
  prev_hash   text        NOT NULL,
  hash        text        NOT NULL
);

CREATE UNIQUE INDEX admin_log_entry_key ON admin_log (entry_key) WHERE entry_key IS NOT NULL;
CREATE INDEX admin_log_subject ON admin_log (subject, position);
CREATE INDEX admin_log_approval ON admin_log (approval_id) WHERE approval_id IS NOT NULL;

CREATE FUNCTION admin_log_is_append_only() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  erasable text[] := ARRAY['payload', 'actor', 'subject'];
BEGIN
  -- An erasure appends its own entry first. That entry lists the positions that it rewrites, with their new payload hashes.
  IF TG_OP = 'UPDATE' AND (to_jsonb(NEW) - erasable) = (to_jsonb(OLD) - erasable)
     AND (NEW.actor IS NULL OR NEW.actor = OLD.actor) AND (NEW.subject IS NULL OR NEW.subject = OLD.subject)
     AND (SELECT e.type = 'person.erased'
            AND strpos(e.record, '"' || OLD.position || '":"' || encode(sha256(convert_to(NEW.payload, 'UTF8')), 'hex') || '"') > 0
          FROM admin_log e ORDER BY e.position DESC LIMIT 1) THEN
    RETURN NEW;
  END IF;
  RAISE EXCEPTION 'admin_log is append-only: % refused', TG_OP USING ERRCODE = 'integrity_constraint_violation';
END $$;

CREATE TRIGGER admin_log_append_only BEFORE UPDATE OR DELETE ON admin_log FOR EACH ROW EXECUTE FUNCTION admin_log_is_append_only();
CREATE TRIGGER admin_log_never_truncated BEFORE TRUNCATE ON admin_log FOR EACH STATEMENT EXECUTE FUNCTION admin_log_is_append_only();

-- The administration requests that have been applied. A row commits with the change, so that each approval is used once.
CREATE TABLE admin_approval_uses (
  approval_id uuid        PRIMARY KEY,
  used_at     timestamptz NOT NULL
);

ALTER TABLE admin_requests ADD COLUMN applies_itself boolean NOT NULL DEFAULT false;
ALTER TABLE admin_requests ADD COLUMN apply_error text;

-- A proposal is watched until it has been applied or can no longer be applied.
CREATE TABLE watched_proposals (
  approval_id uuid NOT NULL PRIMARY KEY
);

-- The requests from which a person is erased when their legal hold ends.
CREATE TABLE held_erasures (
  approval_id uuid NOT NULL,
  person      text COLLATE "C" NOT NULL,
  reason      text NOT NULL,
  PRIMARY KEY (approval_id, person)
);

-- Detects that a secret setting has changed. The administration log has only the version.
CREATE TABLE secret_settings (
  name        text COLLATE "C" NOT NULL PRIMARY KEY,
  salt        text NOT NULL,
  fingerprint text NOT NULL,
  version     integer NOT NULL
);

-- False if the issuer could be an API key that has the server's name.
ALTER TABLE invitations ADD COLUMN is_issuer_verified boolean NOT NULL DEFAULT false;

-- An erasure replaces the actor and the subject with a pseudonym.
CREATE OR REPLACE FUNCTION admin_log_is_append_only() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  erasable text[] := ARRAY['payload', 'actor', 'subject'];
BEGIN
  -- An erasure appends its own entry first. That entry lists the positions that it rewrites, with their new payload hashes.
  IF TG_OP = 'UPDATE' AND (to_jsonb(NEW) - erasable) = (to_jsonb(OLD) - erasable)
     AND (NEW.actor IS NULL OR NEW.actor = OLD.actor OR NEW.actor LIKE 'user:(erased %)')
     AND (NEW.subject IS NULL OR NEW.subject = OLD.subject OR NEW.subject LIKE 'user:(erased %)')
     AND (SELECT e.type = 'person.erased'
            AND strpos(e.record, '"' || OLD.position || '":"' || encode(sha256(convert_to(NEW.payload, 'UTF8')), 'hex') || '"') > 0
          FROM admin_log e ORDER BY e.position DESC LIMIT 1) THEN
    RETURN NEW;
  END IF;
  RAISE EXCEPTION 'admin_log is append-only: % refused', TG_OP USING ERRCODE = 'integrity_constraint_violation';
END $$;

-- Loses: The automatic application of proposed changes
-- Effect: Their proposers must select Apply.
-- Count: SELECT count(*) FROM admin_requests WHERE applies_itself AND (apply_error IS NOT NULL OR approval_id IN (SELECT approval_id FROM watched_proposals))
-- Loses: Notices of policy changes and deactivations
-- Effect: Unsent notices are never sent. The administration log keeps the changes.
-- Count: SELECT count(*) FROM approval_notifications WHERE event = 'notice'
-- Loses: Erasures that wait for the end of a legal hold
-- Effect: Erase these people again. The older version has no legal hold.
-- Count: SELECT count(*) FROM held_erasures
-- Loses: Pseudonyms in requests
-- Effect: The older version cannot verify these requests, and shows the erased names in their audit logs.
-- Count: SELECT count(*) FROM approval_audit_log WHERE type = 'pseudonymized'
DELETE FROM notification_reads WHERE notification_id IN (SELECT id FROM approval_notifications WHERE event = 'notice');
DELETE FROM approval_notifications WHERE event = 'notice';
DROP TABLE watched_proposals;
ALTER TABLE invitations DROP COLUMN is_issuer_verified;
ALTER TABLE admin_requests DROP COLUMN applies_itself;
ALTER TABLE admin_requests DROP COLUMN apply_error;
DROP TABLE held_erasures;
DROP TABLE secret_settings;
DROP TRIGGER admin_log_append_only;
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

-- Loses nothing.
ALTER TABLE approval_requests
  ALTER requester TYPE text COLLATE "default", ALTER workflow_id TYPE text COLLATE "default", ALTER idempotency_key TYPE text COLLATE "default";
ALTER TABLE approval_assignees ALTER principal TYPE text COLLATE "default";
ALTER TABLE approval_votes ALTER principal TYPE text COLLATE "default";
ALTER TABLE approval_notifications
  ALTER event TYPE text COLLATE "default", ALTER recipient TYPE text COLLATE "default", ALTER channel TYPE text COLLATE "default", ALTER destination TYPE text COLLATE "default";
ALTER TABLE notification_reads ALTER principal TYPE text COLLATE "default";
ALTER TABLE disabled_destinations ALTER channel TYPE text COLLATE "default", ALTER destination TYPE text COLLATE "default";
ALTER TABLE confirm_tokens ALTER digest TYPE text COLLATE "default";
ALTER TABLE user_preferences ALTER principal TYPE text COLLATE "default";
ALTER TABLE known_people ALTER person TYPE text COLLATE "default", ALTER groups TYPE text[] COLLATE "default";
ALTER TABLE api_keys ALTER key_hash TYPE text COLLATE "default", ALTER idempotency_scope TYPE text COLLATE "default";
ALTER TABLE signing_keys ALTER key_id TYPE text COLLATE "default";
ALTER TABLE data_protection_keys ALTER friendly_name TYPE text COLLATE "default";
ALTER TABLE cluster_nodes ALTER id TYPE text COLLATE "default";
ALTER TABLE signed_out_people ALTER person_digest TYPE text COLLATE "default";
ALTER TABLE idempotency_keys ALTER scope TYPE text COLLATE "default";
DO $$ BEGIN
  IF EXISTS (SELECT FROM approval_requests) THEN
    ANALYZE
      approval_requests (requester, workflow_id, idempotency_key), approval_assignees (principal), approval_votes (principal),
      approval_notifications (event, recipient, channel, destination), known_people (person, groups);
  END IF;
END $$;

-- Loses: Idempotency keys of delivery retries
-- Effect: A repeated call sends the message again.
-- Count: SELECT count(*) FROM approval_notifications WHERE retry_key IS NOT NULL
ALTER TABLE approval_notifications DROP COLUMN retry_key;

-- Loses: Idempotency keys of calls that drain a node or mark all notifications as read
-- Effect: A repeated call runs again.
-- Count: SELECT count(*) FROM idempotency_keys
DROP TABLE idempotency_keys

-- Loses nothing.
-- IndexChanges has restored the indexes of version 0.6.0 before this script runs.
DROP TABLE column_fill;
DROP TRIGGER approval_requests_fill ON approval_requests;
DROP TRIGGER approval_requests_fill_new ON approval_requests;
DROP FUNCTION fill_request_columns();
ALTER TABLE approval_requests
  DROP COLUMN context_key,
  DROP COLUMN files_key,
  DROP COLUMN policy_name,
  DROP COLUMN job_id,
  DROP COLUMN initiator,
  DROP COLUMN concurrency,
  DROP COLUMN group_key,
  DROP COLUMN order_at,
  DROP COLUMN valid_for_ms,
  DROP COLUMN window_end,
  DROP COLUMN is_administration,
  DROP COLUMN excludes_reset_accounts,
  DROP COLUMN rewrites;
ALTER TABLE approval_requests SET (fillfactor = 75);

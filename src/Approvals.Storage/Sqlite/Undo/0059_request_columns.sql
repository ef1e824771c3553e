-- Loses nothing.
-- IndexChanges has restored the indexes of version 0.6.0 before this script runs.
DROP TABLE column_fill;
DROP TRIGGER approval_requests_fill;
DROP TRIGGER approval_requests_fill_new;
ALTER TABLE approval_requests DROP COLUMN context_key;
ALTER TABLE approval_requests DROP COLUMN files_key;
ALTER TABLE approval_requests DROP COLUMN policy_name;
ALTER TABLE approval_requests DROP COLUMN job_id;
ALTER TABLE approval_requests DROP COLUMN initiator;
ALTER TABLE approval_requests DROP COLUMN concurrency;
ALTER TABLE approval_requests DROP COLUMN group_key;
ALTER TABLE approval_requests DROP COLUMN order_at;
ALTER TABLE approval_requests DROP COLUMN valid_for_ms;
ALTER TABLE approval_requests DROP COLUMN window_end;
ALTER TABLE approval_requests DROP COLUMN is_administration;
ALTER TABLE approval_requests DROP COLUMN excludes_reset_accounts;
ALTER TABLE approval_requests DROP COLUMN rewrites;

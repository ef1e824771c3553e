-- The values of a request that queries use. The migration for PostgreSQL explains them. Version 0.6.0 ignores them, and can still start.
-- Before the server is ready, it fills them for the existing rows (ColumnFill) and builds their indexes (IndexChanges).
ALTER TABLE approval_requests ADD COLUMN context_key TEXT;
ALTER TABLE approval_requests ADD COLUMN files_key TEXT;
ALTER TABLE approval_requests ADD COLUMN policy_name TEXT;
ALTER TABLE approval_requests ADD COLUMN job_id TEXT;
ALTER TABLE approval_requests ADD COLUMN initiator TEXT;
ALTER TABLE approval_requests ADD COLUMN concurrency TEXT;
ALTER TABLE approval_requests ADD COLUMN group_key TEXT;
ALTER TABLE approval_requests ADD COLUMN order_at INTEGER;
ALTER TABLE approval_requests ADD COLUMN valid_for_ms INTEGER;
ALTER TABLE approval_requests ADD COLUMN window_end INTEGER;
ALTER TABLE approval_requests ADD COLUMN is_administration INTEGER;
ALTER TABLE approval_requests ADD COLUMN excludes_reset_accounts INTEGER;
ALTER TABLE approval_requests ADD COLUMN rewrites INTEGER;

-- Fills the columns only if the writer has not. RequestColumns computes the same values in the server.
-- The server defines sha256(), also in version 0.6.0. Another program must define it before it inserts a row or changes a request.
CREATE TRIGGER approval_requests_fill AFTER UPDATE OF request, context_key ON approval_requests
WHEN NEW.context_key IS NULL OR (NEW.rewrites IS OLD.rewrites AND NEW.request <> OLD.request)
BEGIN
  UPDATE approval_requests SET
    context_key = coalesce(substr(request ->> '$.contextHash', 8, 16), ''),
    files_key = CASE WHEN request -> '$.context.commandFiles' IS NOT NULL THEN substr(sha256(
      replace(replace(replace(request -> '$.context.commandFiles', '\\', '\u005c'), '\u0000', '\ufffd'), ' ', '')), 1, 16) END,
    policy_name = request ->> '$.policy.name',
    job_id = request ->> '$.jobId',
    initiator = request ->> '$.initiator',
    concurrency = request ->> '$.concurrency',
    group_key = (
      SELECT sha256(coalesce(request ->> '$.policy.name', '') || char(10) || name || CASE WHEN request ->> '$.sharesConcurrency' THEN ''
        ELSE char(10) || coalesce(request ->> '$.requester', '') || char(10) || coalesce(request ->> '$.workflowId', '') END)
      FROM (SELECT NEW.request ->> '$.concurrency' AS name)
      WHERE name IS NOT NULL AND NOT (length(name) = 68 AND name GLOB 'job-*' AND substr(name, 5) NOT GLOB '*[^0-9a-f]*')),
    order_at = CASE WHEN request ->> '$.concurrency' IS NOT NULL THEN coalesce(request ->> '$.orderTimeMs', created_at) END,
    valid_for_ms = request ->> '$.validForMs',
    window_end = round(unixepoch(request ->> '$.windowEnd', 'subsec') * 1000),
    is_administration = nullif(request ->> '$.administration' IS NOT NULL, 0),
    excludes_reset_accounts = nullif(request ->> '$.excludesResetAccounts', 0)
  WHERE id = NEW.id;
END;

-- This update fires the trigger above.
CREATE TRIGGER approval_requests_fill_new AFTER INSERT ON approval_requests WHEN NEW.context_key IS NULL
BEGIN
  UPDATE approval_requests SET context_key = NULL WHERE id = NEW.id;
END;

-- How far each table is filled. The rows are deleted when the upgrade is complete.
CREATE TABLE column_fill (
  name      TEXT NOT NULL PRIMARY KEY,
  after_key TEXT NOT NULL,
  done      INTEGER NOT NULL DEFAULT 0,
  total     INTEGER -- null until the rows are counted
) STRICT, WITHOUT ROWID;

INSERT INTO column_fill (name, after_key) VALUES ('approval_requests', ''), ('start_groups', '');

UPDATE schema_migrations SET compatible_from = 56 WHERE version = 59;

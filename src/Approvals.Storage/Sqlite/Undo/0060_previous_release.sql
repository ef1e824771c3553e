-- Loses nothing.
-- Version 0.7.0 needs these triggers and indexes for its own rollback to 0.6.0. The upgrade may not have dropped them yet.
CREATE TRIGGER IF NOT EXISTS approval_requests_fill AFTER UPDATE OF request, context_key ON approval_requests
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

CREATE TRIGGER IF NOT EXISTS approval_requests_fill_new AFTER INSERT ON approval_requests WHEN NEW.context_key IS NULL
BEGIN
  UPDATE approval_requests SET context_key = NULL WHERE id = NEW.id;
END;

CREATE INDEX IF NOT EXISTS approval_requests_policy ON approval_requests (json_extract(request, '$.policy.name'), decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND json_extract(request, '$.policy.name') IS NOT NULL;

CREATE INDEX IF NOT EXISTS approval_requests_expiring ON approval_requests (decided_at DESC, id DESC)
  WHERE status = 'approved' AND (request LIKE '%"validForMs":%' OR request LIKE '%"windowEnd":%');

DROP TRIGGER start_groups_fill;
CREATE TRIGGER start_groups_fill AFTER UPDATE ON start_groups
WHEN NEW.state IS NOT NULL AND NEW.filled_revision IS NOT NEW.revision
BEGIN
  UPDATE start_groups SET newest_id = state ->> '$.newest.id', filled_revision = revision WHERE key = NEW.key;
END;

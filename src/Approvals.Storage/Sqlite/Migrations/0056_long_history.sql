-- One index for each filter of the history, in the order of the list. Most leave out the usual value, which any page of the history has.
-- Older versions maintain these indexes too, and can still start.

-- The requests that were not approved when they were created.
CREATE INDEX approval_requests_asked ON approval_requests (decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND NOT ((status = 'approved' AND cause IN ('auto', 'allowance')) AND decided_at = created_at);
CREATE INDEX approval_requests_cause ON approval_requests (cause, decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND cause <> 'votes';
CREATE INDEX approval_requests_unapproved ON approval_requests (status, decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND status <> 'approved';
CREATE INDEX approval_requests_priority ON approval_requests (priority, decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND priority <> 1;
CREATE INDEX approval_requests_workflow_decided ON approval_requests (workflow_id, decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND workflow_id IS NOT NULL;
CREATE INDEX approval_requests_expiring ON approval_requests (decided_at DESC, id DESC)
  WHERE status = 'approved' AND (request LIKE '%"validForMs":%' OR request LIKE '%"windowEnd":%');

-- The end of the ID, which the CLI shows.
CREATE INDEX approval_requests_short_id ON approval_requests (substr(id, -8));

-- Earlier decisions on the same context or the same SQL, which approvers are told about.
CREATE INDEX approval_requests_context ON approval_requests (substr(json_extract(request, '$.contextHash'), 8, 16), status, decided_at DESC)
  WHERE decided_at IS NOT NULL AND NOT ((status = 'approved' AND cause IN ('auto', 'allowance')) AND decided_at = created_at);
CREATE INDEX approval_requests_files ON approval_requests (length(json_extract(request, '$.context.commandFiles')), status, decided_at DESC)
  WHERE decided_at IS NOT NULL AND NOT ((status = 'approved' AND cause IN ('auto', 'allowance')) AND decided_at = created_at)
    AND request LIKE '%"commandFiles"%';

-- How far each retention rule has erased, so that a restart does not examine the history again. Older versions ignore the table.
CREATE TABLE retention_progress (
  name        TEXT NOT NULL PRIMARY KEY,
  decided_at  INTEGER NOT NULL,
  approval_id TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- Finds the decided requests of a named policy, for replays and the history. Nodes that know this migration also know routing and revocations.
CREATE INDEX approval_requests_policy ON approval_requests (json_extract(request, '$.policy.name'), decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND json_extract(request, '$.policy.name') IS NOT NULL;

-- Finds the decided requests of a named policy, for replays and the history. Nodes that know this migration also know routing and revocations.
CREATE INDEX approval_requests_policy
  ON approval_requests ((replace(request, '\u0000', '\ufffd')::json -> 'policy' ->> 'name') COLLATE "C", decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND request LIKE '%"policy":{%';

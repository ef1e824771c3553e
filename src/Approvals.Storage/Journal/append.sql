-- Appends events to existing approvals. Each approval is accepted or rejected separately, unless linked: a rejected one writes no row and does not affect the
-- others. Every other row carries the number of its approval, from 1, and "accepted" contains the result for each number. Tables are reached only
-- through an index from the arrays. Because the planner cannot know the size of an array, the connection forbids plans that read a whole table.
WITH
-- Every commit takes this lock before any row lock, so that starting a freeze cannot cause a deadlock.
frozen AS MATERIALIZED (
  SELECT lock_freeze_revision() AS revision
),
-- In order of id, so that two nodes with overlapping batches cannot cause a deadlock.
locked AS MATERIALIZED (
  SELECT a.n, a.not_before, a.not_after
  FROM unnest(@id, @expected, @expected_hash, @not_before, @not_after, @freeze_changes)
    WITH ORDINALITY AS a (id, expected, hash, not_before, not_after, freeze_changes, n)
  CROSS JOIN LATERAL (
    SELECT FROM approval_requests r WHERE r.id = a.id AND r.version = a.expected AND r.head_hash = a.hash OFFSET 0 FOR NO KEY UPDATE OF r) kept
  WHERE (SELECT revision FROM frozen) IS NOT NULL AND (a.freeze_changes = (SELECT revision FROM frozen)) IS NOT FALSE
),
-- Read after the last lock was granted, because the time spent waiting counts.
clock AS MATERIALIZED (
  SELECT date_trunc('milliseconds', clock_timestamp()) AS at FROM (SELECT count(*) FROM locked) waited
),
-- The entries whose concurrency group has changed. Of several entries for one group, only the newest request's can be accepted.
outdated AS MATERIALIZED (
  SELECT o.n FROM (
    SELECT o.*, row_number() OVER (PARTITION BY o.key ORDER BY o.n DESC) AS place
    FROM unnest(@order_n, @order_key, @order_revision) AS o (n, key, revision)) o
  WHERE o.place > 1 OR o.revision IS DISTINCT FROM (SELECT g.revision FROM start_groups g WHERE g.key = o.key)
),
judged AS MATERIALIZED (
  SELECT locked.n FROM locked CROSS JOIN clock
  WHERE (locked.not_before <= clock.at) IS NOT FALSE AND (clock.at < locked.not_after) IS NOT FALSE
    AND locked.n NOT IN (SELECT n FROM outdated)
),
-- A start claims its approval for one run. Version 0.5.0 claims it in the same row without locking the approval, so this insert decides
-- between the two. An incomplete restore after the approval prevents the claim.
claimed AS (
  INSERT INTO collected_decisions AS c (approval_id, collected_by, collected_at)
  SELECT s.id, s.run, s.at FROM unnest(@start_n, @start_id, @start_run, @start_at) AS s (n, id, run, at)
  WHERE s.n IN (SELECT n FROM judged)
    AND (SELECT {RestoredAt} FROM approval_requests r WHERE r.id = s.id) IS NULL
  ON CONFLICT (approval_id) DO UPDATE
  SET collected_by = excluded.collected_by, collected_at = coalesce(c.collected_at, excluded.collected_at),
    key = CASE WHEN c.collected_by IS NULL THEN c.key || ':' || replace(c.approval_id::text, '-', '') ELSE c.key END
  WHERE c.collected_by IS NULL OR c.collected_by = excluded.collected_by
  RETURNING c.approval_id
),
unclaimed AS MATERIALIZED (
  SELECT s.n FROM unnest(@start_n, @start_id) AS s (n, id) WHERE s.id NOT IN (SELECT approval_id FROM claimed)
),
-- Linked entries share a group id and are rejected together. A policy change also rejects them.
rejected_groups AS MATERIALIZED (
  SELECT g.group_id FROM unnest(@group_id, @policy_changes) WITH ORDINALITY AS g (group_id, policy_changes, n)
  WHERE CASE WHEN g.group_id IS NULL THEN false ELSE g.n NOT IN (SELECT n FROM judged) OR g.policy_changes <> (SELECT count(*) FROM policy_changes) END
),
verdict AS MATERIALIZED (
  SELECT ARRAY(
    SELECT a.n IN (SELECT n FROM judged) AND a.n NOT IN (SELECT n FROM unclaimed)
      AND (a.group_id IS NULL OR a.group_id NOT IN (SELECT group_id FROM rejected_groups))
    FROM unnest(@group_id) WITH ORDINALITY AS a (group_id, n) ORDER BY a.n) AS accepted
),
updated AS (
  UPDATE approval_requests r
  SET version = u.version, head_hash = u.head_hash, stage = u.stage, escalation_level = u.escalation_level, status = u.status, updated_at = u.updated_at,
    deadline = u.deadline, decided_at = u.decided_at, ready_at = u.ready_at, outcome = u.outcome, cause = u.cause, state = u.state,
    paused_ms = u.paused_ms, comments = coalesce(u.comments, r.comments), remarks = u.remarks, derived_version = u.version,
    result = u.result, requests_changes = u.requests_changes
  FROM unnest(
    @id, @expected, @version, @head_hash, @stage, @escalation_level, @status, @updated_at, @deadline,
    @decided_at, @ready_at, @paused_ms, @outcome, @cause, @state, @comments, @remarks, @result, @requests_changes)
    WITH ORDINALITY AS u (id, expected, version, head_hash, stage, escalation_level, status, updated_at, deadline,
      decided_at, ready_at, paused_ms, outcome, cause, state, comments, remarks, result, requests_changes, n)
  WHERE r.id = u.id AND r.version = u.expected AND ((SELECT accepted FROM verdict))[u.n]
),
ordered AS (
  UPDATE start_groups g
  SET revision = g.revision + 1, filled_revision = g.revision + 1, newest_at = o.newest_at, newest_id = o.newest_id, is_held = o.is_held,
    state = o.state
  FROM unnest(@order_n, @order_key, @order_newest_at, @order_newest_id, @order_is_held, @order_state)
    AS o (n, key, newest_at, newest_id, is_held, state)
  WHERE g.key = o.key AND ((SELECT accepted FROM verdict))[o.n]
),
journaled AS (
  INSERT INTO approval_audit_log (approval_id, version, at, type, payload, record, prev_hash, hash, idempotency_key)
  SELECT j.approval_id, j.version, j.at, j.type, j.payload, j.record, j.prev_hash, j.hash, j.idempotency_key
  FROM unnest(@journal_n, @journal_id, @journal_version, @journal_at, @journal_type, @journal_payload, @journal_record, @journal_prev_hash,
    @journal_hash, @journal_idempotency_key)
    AS j (n, approval_id, version, at, type, payload, record, prev_hash, hash, idempotency_key)
  WHERE ((SELECT accepted FROM verdict))[j.n]
),
closed AS (
  UPDATE approval_assignees a SET open = false, deadline = NULL, decided_at = c.decided_at
  FROM unnest(@closed_n, @closed_id, @closed_at) AS c (n, approval_id, decided_at)
  WHERE a.approval_id = c.approval_id AND ((SELECT accepted FROM verdict))[c.n]
),
voted AS (
  INSERT INTO approval_votes (approval_id, principal, verdict, at)
  SELECT v.approval_id, v.principal, v.verdict, v.at
  FROM unnest(@vote_n, @vote_id, @vote_principal, @vote_verdict, @vote_at) AS v (n, approval_id, principal, verdict, at)
  WHERE ((SELECT accepted FROM verdict))[v.n]
  ON CONFLICT (principal, approval_id) DO UPDATE SET verdict = excluded.verdict, at = excluded.at
),
disarmed AS (
  DELETE FROM approval_wakeups w
  -- kept: one bit for each kind of timer that stays.
  USING unnest(@unwake_n, @unwake_id, @unwake_kept) AS u (n, approval_id, kept)
  WHERE w.approval_id = u.approval_id AND u.kept >> w.kind & 1 = 0 AND ((SELECT accepted FROM verdict))[u.n]
),
announced AS (
  INSERT INTO approval_intents (approval_id, created_at, version, shard, priority, event, channels, recipients)
  SELECT m.approval_id, clock.at, m.version, m.shard, m.priority, m.event, string_to_array(m.channels, E'\n'), string_to_array(m.recipients, E'\n')
  FROM clock CROSS JOIN unnest(@message_n, @message_id, @message_version, @message_shard, @message_priority, @message_event, @message_channels,
    @message_recipients)
    AS m (n, approval_id, version, shard, priority, event, channels, recipients)
  WHERE ((SELECT accepted FROM verdict))[m.n]
)
SELECT clock.at, verdict.accepted FROM clock CROSS JOIN verdict

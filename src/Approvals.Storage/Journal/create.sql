-- Creates approvals in the same way as append.sql. Nobody else can know a new id, so the other rows cannot collide with existing ones.
WITH
clock AS MATERIALIZED (
  SELECT date_trunc('milliseconds', clock_timestamp()) AS at, freeze_revision FROM lock_freeze_revision() AS freeze_revision
),
-- Who asks has been judged by the policies that their node knew. If one was changed since, the verdict is null, and the node judges again, unless this is the repeat of a
-- batch that was committed.
policies AS MATERIALIZED (
  SELECT count(*) AS changes FROM policy_changes
),
-- The same holds for what people allow: nobody is asked for it, and it does not count once it has ended. A use that was counted for the key is found also when no more are left,
-- but a key that has its approval needs none. These are no joins and no EXISTS, because PostgreSQL could read whole tables for them.
allowances AS MATERIALIZED (
  SELECT ARRAY(
    SELECT CASE
      WHEN c.uncovered_call IS NOT NULL THEN
        (SELECT r.id FROM approval_requests r WHERE r.requester = c.requester AND r.idempotency_key = c.idempotency_key) IS NULL
        AND (
          SELECT a.approval_id FROM approval_allowances a
          WHERE a.call = c.uncovered_call AND a.until > clock.at AND (a.uses_left > 0 OR (
            SELECT l.version FROM approval_audit_log l WHERE l.approval_id = a.approval_id AND l.idempotency_key = c.key_scope LIMIT 1) IS NOT NULL)
          LIMIT 1) IS NOT NULL
      WHEN c.allowed_by IS NOT NULL THEN (SELECT a.approval_id FROM approval_allowances a WHERE a.approval_id = c.allowed_by AND a.until > clock.at) IS NULL
      ELSE false END
    FROM clock CROSS JOIN unnest(@requester, @idempotency_key, @key_scope, @uncovered_call, @allowed_by)
      WITH ORDINALITY AS c (requester, idempotency_key, key_scope, uncovered_call, allowed_by, n) ORDER BY c.n) AS changed
),
created AS (
  INSERT INTO approval_requests (
    id, requester, priority, allow_self_approval, created_at, workflow_id, idempotency_key, idempotency_body_hash, tags, title, request,
    version, head_hash, stage, escalation_level, status, updated_at, deadline, decided_at, outcome, cause, state, ready_at,
    context_key, files_key, policy_name, policy_version, job_id, initiator, concurrency, group_key, order_at,
    service, environment, deployed_commit, is_rollback,
    valid_for_ms, window_end, is_administration, excludes_reset_accounts, derived_version)
  SELECT
    c.id, c.requester, c.priority, c.allow_self_approval, c.created_at, c.workflow_id, c.idempotency_key, c.body_hash, c.tags, c.title, c.request,
    c.version, c.head_hash, c.stage, c.escalation_level, c.status, c.updated_at, c.deadline, c.decided_at, c.outcome, c.cause, c.state,
    c.ready_at, c.context_key, c.files_key, c.policy_name, c.policy_version, c.job_id, c.initiator, c.concurrency, c.group_key, c.order_at,
    c.service, c.environment, c.deployed_commit, c.is_rollback,
    c.valid_for_ms, c.window_end, c.is_administration, c.excludes_reset_accounts, c.version
  FROM clock CROSS JOIN policies CROSS JOIN unnest(
    @id, @not_before, @not_after, @policy_changes, @requester, @priority, @allow_self_approval, @created_at, @workflow_id, @idempotency_key, @body_hash, @tags, @title,
    @request, @version, @head_hash, @stage, @escalation_level, @status, @updated_at, @deadline, @decided_at, @outcome, @cause, @state,
    @ready_at, @context_key, @files_key, @policy_name, @policy_version, @job_id, @initiator, @concurrency, @group_key, @order_at,
    @service, @environment, @deployed_commit, @is_rollback,
    @valid_for_ms, @window_end, @is_administration, @excludes_reset_accounts, @freeze_changes)
    WITH ORDINALITY AS c (id, not_before, not_after, policy_changes, requester, priority, allow_self_approval, created_at, workflow_id, idempotency_key, body_hash, tags, title,
      request, version, head_hash, stage, escalation_level, status, updated_at, deadline, decided_at, outcome, cause, state,
      ready_at, context_key, files_key, policy_name, policy_version, job_id, initiator, concurrency, group_key, order_at,
      service, environment, deployed_commit, is_rollback,
      valid_for_ms, window_end, is_administration, excludes_reset_accounts, freeze_changes, n)
  WHERE (c.not_before <= clock.at) IS NOT FALSE AND (clock.at < c.not_after) IS NOT FALSE AND (c.policy_changes = policies.changes) IS NOT FALSE
    AND NOT ((SELECT changed FROM allowances))[c.n] AND (c.freeze_changes = clock.freeze_revision) IS NOT FALSE
  ON CONFLICT DO NOTHING
  RETURNING id
),
verdict AS MATERIALIZED (
  SELECT ARRAY(
    SELECT CASE
      -- Stale freezes come first, so that no allowance use is spent on a request that its hold then rejects.
      WHEN c.freeze_changes <> clock.freeze_revision THEN false
      WHEN (c.policy_changes <> policies.changes OR ((SELECT changed FROM allowances))[c.n]) AND (SELECT r.id FROM approval_requests r WHERE r.id = c.id) IS NULL THEN NULL
      ELSE c.id IN (SELECT id FROM created) END
    FROM clock CROSS JOIN policies CROSS JOIN unnest(@id, @policy_changes, @freeze_changes)
      WITH ORDINALITY AS c (id, policy_changes, freeze_changes, n) ORDER BY c.n) AS accepted
),
journaled AS (
  INSERT INTO approval_audit_log (approval_id, version, at, type, payload, record, prev_hash, hash, idempotency_key)
  SELECT j.approval_id, j.version, j.at, j.type, j.payload, j.record, j.prev_hash, j.hash, j.idempotency_key
  FROM unnest(@journal_n, @journal_id, @journal_version, @journal_at, @journal_type, @journal_payload, @journal_record, @journal_prev_hash,
    @journal_hash, @journal_idempotency_key)
    AS j (n, approval_id, version, at, type, payload, record, prev_hash, hash, idempotency_key)
  WHERE ((SELECT accepted FROM verdict))[j.n]
),
searchable AS (
  INSERT INTO approval_search (approval_id, words)
  SELECT s.approval_id, array_to_tsvector(string_to_array(s.words, ' '))
  FROM unnest(@search_n, @search_id, @search_words) AS s (n, approval_id, words)
  WHERE ((SELECT accepted FROM verdict))[s.n]
),
assigned AS (
  INSERT INTO approval_assignees (approval_id, principal, open, priority, created_at, deadline, decided_at)
  SELECT i.approval_id, i.principal, i.open, i.priority, i.created_at, i.deadline, i.decided_at
  FROM unnest(@inbox_n, @inbox_id, @inbox_principal, @inbox_open, @inbox_priority, @inbox_created_at, @inbox_deadline, @inbox_decided_at)
    AS i (n, approval_id, principal, open, priority, created_at, deadline, decided_at)
  WHERE ((SELECT accepted FROM verdict))[i.n]
),
-- Of approvers who are out of office: their vote is delegated at once.
voted AS (
  INSERT INTO approval_votes (approval_id, principal, verdict, at)
  SELECT v.approval_id, v.principal, v.verdict, v.at
  FROM unnest(@vote_n, @vote_id, @vote_principal, @vote_verdict, @vote_at) AS v (n, approval_id, principal, verdict, at)
  WHERE ((SELECT accepted FROM verdict))[v.n]
),
armed AS (
  INSERT INTO approval_wakeups (approval_id, kind, due_at, shard)
  SELECT w.approval_id, w.kind, w.due_at, w.shard
  FROM unnest(@wake_n, @wake_id, @wake_kind, @wake_due_at, @wake_shard) AS w (n, approval_id, kind, due_at, shard)
  WHERE ((SELECT accepted FROM verdict))[w.n]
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

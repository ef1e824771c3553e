-- Loses: Freezes
-- Effect: Requests are approved, and earlier approvals can start, during current and planned freezes.
-- Count: SELECT count(*) FROM freezes WHERE lifted_at IS NULL AND (ends_at IS NULL OR ends_at > clock_timestamp())
-- Loses: The release of held requests
-- Effect: The older version does not release these requests, but another vote can approve them at any time. Cancel them first.
-- Count: SELECT count(*) FROM (SELECT approval_id FROM ready_requests UNION SELECT approval_id FROM approval_wakeups WHERE kind = 4) held
-- Loses: The start times of requests
-- Effect: These pending requests can be approved before their start time. Cancel them first.
-- Count: SELECT count(*) FROM approval_requests WHERE status = 'pending' AND request LIKE '%"notBefore":"%'
-- Loses: The history of holds and exemptions
-- Effect: The older version may fail to show or verify the history of these requests. After another upgrade, run `rebuild`.
-- Count: SELECT count(*) FROM approval_requests WHERE ready_at IS NOT NULL OR paused_ms > 0 OR id IN (SELECT approval_id FROM approval_audit_log WHERE type IN ('held', 'exempted'))
DELETE FROM approval_wakeups WHERE kind = 4;
DROP FUNCTION lock_freeze_revision;
DROP TABLE ready_requests;
DROP TABLE freezes;
ALTER TABLE approval_requests DROP COLUMN paused_ms;
ALTER TABLE approval_requests DROP COLUMN ready_at;

CREATE OR REPLACE FUNCTION get_approval_statistics(start_date timestamptz DEFAULT NULL, end_date timestamptz DEFAULT NULL)
RETURNS TABLE (
  total bigint, by_outcome jsonb, by_cause jsonb, time_to_decision_ms jsonb, timeout_rate double precision,
  escalation_rate double precision, active_approvers bigint, per_workflow jsonb, per_approver jsonb)
LANGUAGE sql STABLE PARALLEL SAFE AS $$
  WITH asked AS MATERIALIZED (
    SELECT r.id, r.status, r.cause, r.workflow_id, r.escalation_level, r.created_at,
      (EXTRACT(EPOCH FROM r.decided_at - r.created_at) * 1000)::double precision AS ms
    FROM approval_requests r
    WHERE r.created_at >= coalesce(start_date, '-infinity') AND r.created_at < coalesce(end_date, 'infinity')),
  said AS MATERIALIZED (
    SELECT v.principal, v.verdict, (EXTRACT(EPOCH FROM v.at - a.created_at) * 1000)::double precision AS ms
    FROM approval_votes v JOIN asked a ON a.id = v.approval_id
    WHERE v.verdict IN ('approve', 'reject')),
  workflows AS (
    SELECT workflow_id, count(*) AS total,
      count(*) FILTER (WHERE status = 'approved') AS approved, count(*) FILTER (WHERE status = 'rejected') AS rejected,
      count(*) FILTER (WHERE status = 'cancelled') AS cancelled, count(*) FILTER (WHERE status = 'pending') AS pending,
      approval_durations(avg(ms), percentile_cont(ARRAY[0.5, 0.95]) WITHIN GROUP (ORDER BY ms)) AS durations
    FROM asked GROUP BY workflow_id),
  approvers AS (
    SELECT principal, count(*) FILTER (WHERE verdict = 'approve') AS approved, count(*) FILTER (WHERE verdict = 'reject') AS rejected,
      approval_durations(avg(ms), percentile_cont(ARRAY[0.5, 0.95]) WITHIN GROUP (ORDER BY ms)) AS durations
    FROM said GROUP BY principal)
  SELECT count(*),
    (SELECT coalesce(jsonb_object_agg(status, n), '{}') FROM (SELECT status, count(*) AS n FROM asked GROUP BY status) s),
    (SELECT coalesce(jsonb_object_agg(cause, n), '{}') FROM (SELECT cause, count(*) AS n FROM asked WHERE cause IS NOT NULL GROUP BY cause) c),
    approval_durations(avg(ms), percentile_cont(ARRAY[0.5, 0.95]) WITHIN GROUP (ORDER BY ms)),
    coalesce(count(*) FILTER (WHERE cause = 'timeout') / nullif(count(ms), 0)::double precision, 0),
    coalesce(count(*) FILTER (WHERE escalation_level > 0) / nullif(count(*), 0)::double precision, 0),
    (SELECT count(*) FROM approvers),
    (SELECT coalesce(jsonb_agg(jsonb_build_object(
        'workflowId', workflow_id, 'total', total, 'approved', approved, 'rejected', rejected, 'cancelled', cancelled,
        'pending', pending, 'timeToDecisionMs', durations) ORDER BY total DESC, workflow_id), '[]')
      FROM (SELECT * FROM workflows ORDER BY total DESC, workflow_id LIMIT 1000) listed),
    (SELECT coalesce(jsonb_agg(jsonb_build_object(
        'approver', principal, 'approved', approved, 'rejected', rejected, 'responseMs', durations)
        ORDER BY approved + rejected DESC, principal), '[]')
      FROM (SELECT * FROM approvers ORDER BY approved + rejected DESC, principal LIMIT 1000) listed)
  FROM asked
$$;

-- One statement, so that all figures belong to the same moment. StatisticsSql fills in the placeholders.
WITH RECURSIVE
-- The policy names in the index, with one lookup for each. They include deleted policies.
names (name) AS (
  SELECT (/*firstName*/)
  UNION ALL
  SELECT (/*nextName*/) FROM names WHERE name IS NOT NULL),
selected AS /*materialized*/ (/*selected*/),
-- The same requests, for lookups by ID.
matching AS NOT MATERIALIZED (/*matching*/),
-- Equal requests become one row with the weight n before anything is sorted. Almost all automatic approvals take 0 ms.
counted AS MATERIALIZED (
  SELECT policy, workflow_id, status, cause, is_escalated, ms, CAST(count(*) AS integer) AS n
  FROM selected GROUP BY policy, workflow_id, status, cause, is_escalated, ms),
measured AS (
  SELECT 'workflow' AS kind, workflow_id AS name, status, ms, n FROM counted
  UNION ALL
  SELECT 'policy', policy, status, ms, n FROM counted
  UNION ALL
  SELECT 'all', NULL, status, ms, n FROM counted
  UNION ALL
  SELECT 'approver', v.principal, CASE v.verdict WHEN 'approve' THEN 'approved' ELSE 'rejected' END, /*responseMs*/, 1
  FROM matching r CROSS JOIN approval_votes v
  WHERE v.approval_id = r.id AND v.verdict IN ('approve', 'reject')),
-- The sorted durations of a group have the positions 0 to last_position. A row ends at its position.
ranked AS (
  SELECT kind, name, status, ms, n,
    sum(n) FILTER (WHERE ms IS NOT NULL) OVER (by_duration ROWS UNBOUNDED PRECEDING) - 1 AS position,
    CAST(sum(n) FILTER (WHERE ms IS NOT NULL) OVER (by_duration ROWS BETWEEN UNBOUNDED PRECEDING AND UNBOUNDED FOLLOWING) - 1
      AS double precision) AS last_position
  FROM measured WINDOW by_duration AS (PARTITION BY kind, name ORDER BY ms)),
-- A percentile lies between the durations at two neighboring positions.
summed AS (
  SELECT kind, name, sum(n) AS total,
    sum(n) FILTER (WHERE status = 'approved') AS approved, sum(n) FILTER (WHERE status = 'rejected') AS rejected,
    sum(n) FILTER (WHERE status = 'cancelled') AS cancelled, sum(n) FILTER (WHERE status = 'pending') AS pending,
    sum(ms * n) / (max(last_position) + 1) AS average,
    0.5 * max(last_position) AS p50_position,
    min(ms) FILTER (WHERE position + 1 > 0.5 * last_position) AS p50_low,
    min(ms) FILTER (WHERE position >= 0.5 * last_position) AS p50_high,
    0.95 * max(last_position) AS p95_position,
    min(ms) FILTER (WHERE position + 1 > 0.95 * last_position) AS p95_low,
    min(ms) FILTER (WHERE position >= 0.95 * last_position) AS p95_high
  FROM ranked GROUP BY kind, name),
listed AS (
  SELECT summed.*, row_number() OVER (PARTITION BY kind ORDER BY total DESC, name NULLS LAST) AS place FROM summed)
SELECT kind, name, place, total, approved, rejected, cancelled, pending, /*durations*/ AS durations FROM listed WHERE place <= 1000
UNION ALL
SELECT kind, name, 0, total, NULL, NULL, NULL, NULL, NULL FROM (
  SELECT 'cause' AS kind, cause AS name, sum(n) AS total FROM counted WHERE cause IS NOT NULL GROUP BY cause
  UNION ALL
  SELECT 'escalated', NULL, coalesce(sum(n), 0) FROM counted WHERE is_escalated
  UNION ALL
  SELECT 'revoked', NULL, count(*) FROM matching r WHERE /*isRevoked*/
  UNION ALL
  SELECT 'approvers', NULL, count(*) FROM summed WHERE kind = 'approver') counts
ORDER BY kind, place, name

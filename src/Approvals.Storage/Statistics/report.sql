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
-- Equal requests become one row with the weight n. Almost all automatic approvals take 0 ms.
counted AS MATERIALIZED (
  SELECT policy, workflow_id, status, cause, is_escalated, ms, count(*) AS n
  FROM selected GROUP BY policy, workflow_id, status, cause, is_escalated, ms),
-- The server keeps figures only for these workflows, because every request can have its own.
largest AS MATERIALIZED (
  SELECT workflow_id FROM counted WHERE workflow_id IS NOT NULL GROUP BY workflow_id ORDER BY sum(n) DESC, workflow_id LIMIT /*maxRows*/)
SELECT 'requests' AS kind, n, status, ms, policy AS name, cause, is_escalated, workflow_id,
  workflow_id IS NULL OR workflow_id IN (SELECT workflow_id FROM largest) AS is_listed
FROM counted
UNION ALL
SELECT 'vote', 1, CASE v.verdict WHEN 'approve' THEN 'approved' ELSE 'rejected' END, /*responseMs*/, v.principal, NULL, NULL, NULL, NULL
FROM matching r CROSS JOIN approval_votes v
WHERE v.approval_id = r.id AND v.verdict IN ('approve', 'reject')
UNION ALL
SELECT 'revoked', count(*), NULL, NULL, NULL, NULL, NULL, NULL, NULL FROM matching r WHERE /*isRevoked*/

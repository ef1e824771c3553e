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
DROP TABLE ready_requests;
DROP TABLE freezes;
ALTER TABLE approval_requests DROP COLUMN paused_ms;
ALTER TABLE approval_requests DROP COLUMN ready_at

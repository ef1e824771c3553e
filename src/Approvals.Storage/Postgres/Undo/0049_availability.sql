-- Loses: The record of stages that passed by timeout
-- Effect: The older version can count a silent approver again, and reports the cause `votes`. Decide or cancel these requests first.
-- Count: SELECT count(*) FROM approval_requests WHERE status = 'pending' AND state LIKE '%"silentStages":%'
DROP TABLE server_availability

-- Loses: Crash records of deliveries
-- Effect: These deliveries can crash nodes again.
-- Count: SELECT count(*) FROM approval_notifications WHERE isolation <> 0 OR crashes <> 0 OR presumed_crashes IS NOT NULL
-- Loses: The `redeemCauses` restriction of policies
-- Effect: The older version issues tokens for approvals of any cause.
-- Count: SELECT count(DISTINCT name) FROM policy_changes WHERE payload LIKE '%"redeemCauses":[%'
ALTER TABLE approval_notifications DROP COLUMN isolation;
ALTER TABLE approval_notifications DROP COLUMN crashes;
ALTER TABLE approval_notifications DROP COLUMN presumed_crashes;

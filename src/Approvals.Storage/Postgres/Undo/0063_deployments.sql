-- Loses: Deployments
-- Effect: Policies have no environment, services or promoteFrom, so their runs can overlap, and any commit can be deployed.
-- Count: SELECT count(*) FROM approval_requests WHERE service IS NOT NULL OR environment IS NOT NULL OR deployed_commit IS NOT NULL OR is_rollback
-- Loses: Live runs of deployments
-- Effect: After another upgrade, no commit is known to be live, so the first deployment of each service is compared with nothing.
-- Count: SELECT count(*) FROM start_groups WHERE key IN (SELECT group_key FROM approval_requests WHERE service IS NOT NULL)
-- Version 0.7.0 deploys in other groups, so these must not name a live run after another upgrade.
DELETE FROM start_groups WHERE key IN (SELECT group_key FROM approval_requests WHERE service IS NOT NULL);
DROP INDEX IF EXISTS approval_requests_deployment;
DROP INDEX IF EXISTS approval_requests_service;
DROP INDEX IF EXISTS approval_requests_environment;
ALTER TABLE approval_requests DROP COLUMN service, DROP COLUMN environment, DROP COLUMN deployed_commit;
ALTER TABLE approval_requests DROP COLUMN is_rollback;

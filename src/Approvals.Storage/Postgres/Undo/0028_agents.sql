-- Loses: Agent profiles of API keys (owner, run, host and limits)
-- Effect: The keys stay valid without their hourly limits.
-- Count: SELECT count(*) FROM api_keys WHERE owner IS NOT NULL
ALTER TABLE api_keys DROP COLUMN owner, DROP COLUMN run, DROP COLUMN host, DROP COLUMN questions_per_hour, DROP COLUMN calls_per_hour

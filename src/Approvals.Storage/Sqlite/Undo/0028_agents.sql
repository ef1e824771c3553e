-- Loses: Agent profiles of API keys (owner, run, host and limits)
-- Effect: The keys stay valid without their hourly limits.
-- Count: SELECT count(*) FROM api_keys WHERE owner IS NOT NULL
ALTER TABLE api_keys DROP COLUMN owner;
ALTER TABLE api_keys DROP COLUMN run;
ALTER TABLE api_keys DROP COLUMN host;
ALTER TABLE api_keys DROP COLUMN questions_per_hour;
ALTER TABLE api_keys DROP COLUMN calls_per_hour

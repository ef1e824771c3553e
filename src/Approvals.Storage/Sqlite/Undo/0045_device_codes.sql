-- Loses: Unfinished sign-ins of the CLI
-- Effect: The older version accepts no personal tokens, so the CLI needs an API key.
-- Count: SELECT count(*) FROM device_codes
DROP TABLE device_codes

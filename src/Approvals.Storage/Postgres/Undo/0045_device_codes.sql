-- Loses: Unfinished sign-ins of the CLI
-- Effect: The older version accepts no personal tokens, so the CLI needs an API key.
-- Count: SELECT count(*) FROM device_codes
-- Loses: The `examples`, `runsOnly` conditions and POSIX classes of policies
-- Effect: The older version ignores examples, refuses requests under `runsOnly`, and reads a class as single characters.
-- Count: SELECT count(DISTINCT name) FROM policy_changes WHERE payload LIKE '%"examples":%' OR payload LIKE '%"runsOnly"%' OR payload LIKE '%:]]%'
DROP TABLE device_codes

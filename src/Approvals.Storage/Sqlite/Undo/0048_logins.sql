-- Loses: The logins of users
-- Effect: These users can vote on new runs that their logins start.
-- Count: SELECT count(*) FROM person_logins
-- Loses: Administration requests that change logins
-- Effect: The older version cannot read or apply these changes.
-- Count: SELECT count(*) FROM approval_requests WHERE request LIKE '%"administration":%"set-logins"%'
DROP TABLE person_logins

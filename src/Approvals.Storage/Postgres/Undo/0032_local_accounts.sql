-- Loses: Local accounts and their invitations
-- Effect: These users can no longer sign in. Their names stay reserved until you erase the users or they sign in with SSO.
-- Count: SELECT count(*) FROM (SELECT person_id FROM local_accounts UNION SELECT person_id FROM invitations WHERE person_id IS NOT NULL) accounts
-- Loses: The history of local accounts
-- Effect: There is no record of who invited, reset or edited these users.
-- Count: SELECT count(*) FROM account_changes
DROP TABLE completed_setup;
DROP TABLE sign_in_attempts;
DROP TABLE account_changes;
DROP TABLE invitations;
DROP TABLE local_accounts;

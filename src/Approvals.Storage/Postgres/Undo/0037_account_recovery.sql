-- Loses: Unused links from Forgot password
-- Effect: These users need a reset link from an operator.
-- Count: SELECT count(*) FROM recovery_links r JOIN local_accounts a ON a.password_id = r.password_id WHERE r.expires_at > clock_timestamp()
-- Loses: Details in the history of local accounts
-- Effect: The history does not show which links were emailed, and lists unlocks and failed emails as edits.
-- Count: SELECT count(*) FROM account_changes WHERE exact_type IS NOT NULL
-- Loses: The record that unused invitation and reset links were only emailed
-- Effect: After such a link resets an account, the account cannot vote on earlier requests.
-- Count: SELECT count(*) FROM invitations WHERE is_emailed
-- Loses: Failed sign-ins from known browsers
-- Effect: These failures no longer count toward a lock.
-- Count: SELECT count(*) FROM local_accounts WHERE known_browser_failures > 0
ALTER TABLE account_changes DROP COLUMN exact_type;
ALTER TABLE local_accounts DROP COLUMN known_browser_failures;
ALTER TABLE invitations DROP COLUMN is_emailed;
DROP TABLE recovery_links;

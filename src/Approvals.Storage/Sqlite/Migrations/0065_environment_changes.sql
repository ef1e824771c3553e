-- The latest change of each policy's environment. Requests under an earlier version cannot start in their group.
-- Version 0.7.0 ignores the table, and can start until a policy with an environment is stored.
CREATE TABLE environment_changes (
  policy_name    TEXT NOT NULL PRIMARY KEY,
  policy_version INTEGER NOT NULL, -- the first version with the current environment
  environment    TEXT -- null if the policy has lost its environment
) STRICT, WITHOUT ROWID;

-- Null for a request that an earlier version wrote, which precedes every such change.
ALTER TABLE approval_requests ADD COLUMN policy_version INTEGER;

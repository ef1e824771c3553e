-- The latest change of each policy's environment. Requests under an earlier version cannot start in their group.
-- Version 0.7.0 ignores the table, and can start until a policy with an environment is stored.
CREATE TABLE environment_changes (
  policy_name    text COLLATE "C" NOT NULL PRIMARY KEY,
  policy_version integer NOT NULL, -- the first version with the current environment
  environment    text COLLATE "C" -- null if the policy has lost its environment
);

-- Null for a request that an earlier version wrote, which precedes every such change.
ALTER TABLE approval_requests ADD COLUMN policy_version integer;

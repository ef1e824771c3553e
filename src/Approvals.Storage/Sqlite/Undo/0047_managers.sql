-- Loses: The managers of users
-- Effect: After the next upgrade, a rule that asks a manager uses its fallback until the manager is set or provisioned again.
-- Count: SELECT count(*) FROM managers WHERE manager_id IS NOT NULL OR directory_value IS NOT NULL
-- Loses: The `anyOf`, `shareVotes`, `fallback`, rule conditions and stage timeouts of policies
-- Effect: The older version misreads these policies and their pending requests. Replace the policies and cancel the requests first.
-- Count: SELECT count(DISTINCT name) FROM policy_changes c WHERE (version = (SELECT max(version) FROM policy_changes later WHERE later.name = c.name) OR EXISTS (SELECT 1 FROM approval_requests WHERE status = 'pending' AND request LIKE '%"policy":{"name":"' || c.name || '","version":' || c.policy_version || '%')) AND (payload LIKE '%"anyOf":%' OR payload LIKE '%"shareVotes":%' OR payload LIKE '%"fallback":%' OR payload LIKE '%"stages":[%"timeoutMs":%"allowSelfApproval":%' OR replace(payload, '}],"when":', '') LIKE '%"rules":[%,"when":%')
DROP TABLE managers

-- Locks the concurrency groups on which the appends depend, and creates the missing rows. The next statement then reads revisions that
-- cannot change. Every node locks the freezes first, then the groups in order of key, and then the approvals.
INSERT INTO start_groups AS g (key)
SELECT DISTINCT k.key FROM unnest(@key) AS k (key) WHERE (SELECT lock_freeze_revision()) IS NOT NULL ORDER BY k.key
ON CONFLICT (key) DO UPDATE SET revision = g.revision WHERE false

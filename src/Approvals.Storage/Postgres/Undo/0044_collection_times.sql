-- Loses: The times at which approved actions started
-- Effect: The older version does not show them. A used approval still cannot be used again.
-- Count: SELECT count(*) FROM collected_decisions WHERE collected_at IS NOT NULL
ALTER TABLE collected_decisions DROP COLUMN collected_at

-- When a decision was collected. Older versions leave it null.
-- Nodes with this migration also understand the input values of an override.
ALTER TABLE collected_decisions ADD COLUMN collected_at timestamptz;

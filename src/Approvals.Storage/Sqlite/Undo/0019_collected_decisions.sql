-- Loses: Records of collected decisions
-- Effect: An agent can use the same approval a second time.
-- Count: SELECT count(*) FROM collected_decisions
DROP TABLE collected_decisions

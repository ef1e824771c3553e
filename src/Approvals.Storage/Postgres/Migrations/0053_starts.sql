-- Nodes with this migration understand the start command and the event "started". It changes no table, and older versions can still start.
SELECT 1;

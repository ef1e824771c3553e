-- Since when the server has been able to store votes without a gap. Silence approves only after this instant.
-- Nodes with this migration also understand stages that pass by silence.
CREATE TABLE server_availability (
  id              smallint NOT NULL PRIMARY KEY CHECK (id = 1),
  available_since timestamptz NOT NULL
);

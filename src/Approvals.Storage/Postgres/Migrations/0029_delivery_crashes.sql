-- The state that identifies a delivery that crashes its node. Older nodes ignore these columns.
ALTER TABLE approval_notifications
  ADD COLUMN isolation        smallint NOT NULL DEFAULT 0, -- the enum Isolation: how the next attempt is separated from other deliveries
  ADD COLUMN crashes          smallint NOT NULL DEFAULT 0, -- crashes while the delivery ran alone
  ADD COLUMN presumed_crashes smallint;                    -- set while the delivery runs alone: the value of crashes if the node never reports back

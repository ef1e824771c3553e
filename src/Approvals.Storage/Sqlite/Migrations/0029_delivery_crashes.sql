-- The state that identifies a delivery that crashes its node. Older nodes ignore these columns.
ALTER TABLE approval_notifications ADD COLUMN isolation INTEGER NOT NULL DEFAULT 0; -- the enum Isolation: how the next attempt is separated from other deliveries
ALTER TABLE approval_notifications ADD COLUMN crashes INTEGER NOT NULL DEFAULT 0;   -- crashes while the delivery ran alone
-- Set while the delivery runs alone: the value of crashes if the node never reports back.
ALTER TABLE approval_notifications ADD COLUMN presumed_crashes INTEGER;

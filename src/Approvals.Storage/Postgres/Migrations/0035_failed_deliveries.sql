-- Finds recent failures for the Deliveries page and the health summary. This version also adds the requester, the policy and highlighted values to the search index.
CREATE INDEX approval_notifications_failed ON approval_notifications (created_at DESC, id DESC) WHERE status = 'failed';

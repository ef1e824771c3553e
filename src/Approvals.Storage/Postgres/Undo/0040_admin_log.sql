-- Loses: The administration log
-- Effect: There is no record of who changed keys, groups, SCIM users or settings. Save it first with `audit export`.
-- Count: SELECT count(*) FROM admin_log WHERE NOT (type = 'settings.changed' AND payload LIKE '%"before":null%')
-- Loses: The record of which administration requests were applied
-- Effect: After another upgrade, a request that was approved less than 24 hours before can be applied again.
-- Count: SELECT count(*) FROM admin_approval_uses
DROP TABLE admin_approval_uses;
DROP TABLE admin_log;
DROP FUNCTION admin_log_is_append_only();

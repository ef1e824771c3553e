-- Local groups, so that a group exists even without members. Memberships are in local_accounts.groups.
CREATE TABLE local_groups (
  name TEXT PRIMARY KEY                                -- group:NAME, folded
) STRICT, WITHOUT ROWID;

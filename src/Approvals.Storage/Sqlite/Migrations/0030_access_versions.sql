-- The node caches permissions under these tokens. Triggers replace a token in the same transaction as any change that affects permissions, so manual SQL
-- is covered too. Bookkeeping, such as last-seen times, leaves the tokens unchanged.
CREATE TABLE access_versions (
  scope TEXT PRIMARY KEY,
  token TEXT NOT NULL
) STRICT, WITHOUT ROWID;

INSERT INTO access_versions (scope, token) SELECT value, hex(randomblob(16)) FROM json_each('["people", "keys", "sessions", "policies"]');

CREATE INDEX directory_users_person ON directory_users (person_id);

CREATE TRIGGER person_names_access_insert AFTER INSERT ON person_names
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER person_names_access_delete AFTER DELETE ON person_names
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER person_names_access_update AFTER UPDATE ON person_names
  WHEN (OLD.name, OLD.since, OLD.until, OLD.person_id) IS NOT (NEW.name, NEW.since, NEW.until, NEW.person_id)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER people_access_insert AFTER INSERT ON people
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER people_access_delete AFTER DELETE ON people
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER people_access_update AFTER UPDATE ON people
  WHEN (OLD.id, OLD.left_at) IS NOT (NEW.id, NEW.left_at)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER person_subjects_access_insert AFTER INSERT ON person_subjects
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER person_subjects_access_delete AFTER DELETE ON person_subjects
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER person_subjects_access_update AFTER UPDATE ON person_subjects
  WHEN (OLD.subject, OLD.issuer, OLD.person_id) IS NOT (NEW.subject, NEW.issuer, NEW.person_id)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER directory_users_access_insert AFTER INSERT ON directory_users
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER directory_users_access_delete AFTER DELETE ON directory_users
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER directory_users_access_update AFTER UPDATE ON directory_users
  WHEN (OLD.id, OLD.person_id) IS NOT (NEW.id, NEW.person_id)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER directory_groups_access_insert AFTER INSERT ON directory_groups
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER directory_groups_access_delete AFTER DELETE ON directory_groups
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER directory_groups_access_update AFTER UPDATE ON directory_groups
  WHEN (OLD.id, OLD.name, OLD.external_id) IS NOT (NEW.id, NEW.name, NEW.external_id)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER directory_members_access_insert AFTER INSERT ON directory_members
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER directory_members_access_delete AFTER DELETE ON directory_members
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER directory_members_access_update AFTER UPDATE ON directory_members
  WHEN (OLD.group_id, OLD.user_id, OLD.removed_at) IS NOT (NEW.group_id, NEW.user_id, NEW.removed_at)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER user_preferences_access_insert AFTER INSERT ON user_preferences
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER user_preferences_access_delete AFTER DELETE ON user_preferences
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER user_preferences_access_update AFTER UPDATE ON user_preferences
  WHEN (OLD.principal, OLD.preferences, OLD.away_until) IS NOT (NEW.principal, NEW.preferences, NEW.away_until)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER sessions_access_insert AFTER INSERT ON sessions
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'sessions'; END;
CREATE TRIGGER sessions_access_delete AFTER DELETE ON sessions
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'sessions'; END;
CREATE TRIGGER sessions_access_update AFTER UPDATE ON sessions
  WHEN (OLD.id, OLD.ticket, OLD.expires_at) IS NOT (NEW.id, NEW.ticket, NEW.expires_at)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'sessions'; END;

CREATE TRIGGER ended_sessions_access_insert AFTER INSERT ON ended_sessions
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'sessions'; END;
CREATE TRIGGER ended_sessions_access_delete AFTER DELETE ON ended_sessions
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'sessions'; END;
CREATE TRIGGER ended_sessions_access_update AFTER UPDATE ON ended_sessions
  WHEN (OLD.id) IS NOT (NEW.id)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'sessions'; END;

CREATE TRIGGER signed_out_people_access_insert AFTER INSERT ON signed_out_people
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER signed_out_people_access_delete AFTER DELETE ON signed_out_people
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER signed_out_people_access_update AFTER UPDATE ON signed_out_people
  WHEN (OLD.person_digest, OLD.signed_out_at) IS NOT (NEW.person_digest, NEW.signed_out_at)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER known_people_access_insert AFTER INSERT ON known_people
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER known_people_access_delete AFTER DELETE ON known_people
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;
CREATE TRIGGER known_people_access_update AFTER UPDATE ON known_people
  WHEN (OLD.person, OLD.groups, OLD.roles, OLD.is_dated, OLD.changed_at) IS NOT (NEW.person, NEW.groups, NEW.roles, NEW.is_dated, NEW.changed_at)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'people'; END;

CREATE TRIGGER api_keys_access_insert AFTER INSERT ON api_keys
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'keys'; END;
CREATE TRIGGER api_keys_access_delete AFTER DELETE ON api_keys
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'keys'; END;
CREATE TRIGGER api_keys_access_update AFTER UPDATE ON api_keys
  WHEN (OLD.id, OLD.name, OLD.key_hash, OLD.roles, OLD.groups, OLD.expires_at, OLD.revoked_at, OLD.owner, OLD.run, OLD.host, OLD.questions_per_hour, OLD.calls_per_hour)
    IS NOT (NEW.id, NEW.name, NEW.key_hash, NEW.roles, NEW.groups, NEW.expires_at, NEW.revoked_at, NEW.owner, NEW.run, NEW.host, NEW.questions_per_hour, NEW.calls_per_hour)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'keys'; END;

CREATE TRIGGER policy_changes_access_insert AFTER INSERT ON policy_changes
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'policies'; END;
CREATE TRIGGER policy_changes_access_delete AFTER DELETE ON policy_changes
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'policies'; END;
CREATE TRIGGER policy_changes_access_update AFTER UPDATE ON policy_changes
  WHEN (OLD.name, OLD.version, OLD.payload) IS NOT (NEW.name, NEW.version, NEW.payload)
  BEGIN UPDATE access_versions SET token = hex(randomblob(16)) WHERE scope = 'policies'; END;

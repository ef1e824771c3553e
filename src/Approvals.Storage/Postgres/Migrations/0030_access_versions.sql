-- Each node caches permissions under these tokens. Triggers replace a token in the same transaction as any change that affects permissions, so changes by
-- older nodes and manual SQL are covered too. Bookkeeping, such as last-seen times, leaves the tokens unchanged.
CREATE TABLE access_versions (
  scope text COLLATE "C" PRIMARY KEY,
  token text NOT NULL                                  -- random, so a failover that lost commits cannot reuse one
);

INSERT INTO access_versions (scope, token) SELECT scope, gen_random_uuid()::text FROM unnest(ARRAY['people', 'keys', 'sessions', 'policies']) AS scope;

CREATE INDEX directory_users_person ON directory_users (person_id);

-- The row triggers are deferred, so a token's row stays locked only during the commit.
CREATE FUNCTION access_changed() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  flag text := 'approvals.access_changed_' || TG_ARGV[0];
BEGIN
  -- Once per transaction is enough.
  IF current_setting(flag, true) IS DISTINCT FROM 'on' THEN
    PERFORM set_config(flag, 'on', true);
    -- Locking all rows in one order prevents deadlocks between transactions that change several scopes.
    EXECUTE format('SELECT FROM %I.access_versions ORDER BY scope FOR UPDATE', TG_TABLE_SCHEMA);
    EXECUTE format('UPDATE %I.access_versions SET token = gen_random_uuid()::text WHERE scope = $1', TG_TABLE_SCHEMA) USING TG_ARGV[0];
  END IF;
  RETURN NULL;
END $$;

-- For each table: its scope, and the columns whose changes affect permissions. Inserts and deletes always do.
DO $$
DECLARE
  watched record;
BEGIN
  FOR watched IN SELECT * FROM (VALUES
    ('person_names', 'people', 'name since until person_id'),
    ('people', 'people', 'id left_at'),
    ('person_subjects', 'people', 'subject issuer person_id'),
    ('directory_users', 'people', 'id person_id'),
    ('directory_groups', 'people', 'id name external_id'),
    ('directory_members', 'people', 'group_id user_id removed_at'),
    ('user_preferences', 'people', 'principal preferences away_until'),
    ('sessions', 'sessions', 'id ticket expires_at'),
    ('ended_sessions', 'sessions', 'id'),
    ('signed_out_people', 'people', 'person_digest signed_out_at'),
    ('known_people', 'people', 'person groups roles is_dated changed_at'),
    ('api_keys', 'keys', 'id name key_hash roles groups expires_at revoked_at owner run host questions_per_hour calls_per_hour'),
    ('policy_changes', 'policies', 'name version payload')) AS tables (name, scope, columns)
  LOOP
    EXECUTE format(
      'CREATE CONSTRAINT TRIGGER access_rows AFTER INSERT OR DELETE ON %I DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION access_changed(%L)',
      watched.name, watched.scope);
    EXECUTE format(
      'CREATE CONSTRAINT TRIGGER access_columns AFTER UPDATE ON %I DEFERRABLE INITIALLY DEFERRED FOR EACH ROW '
        || 'WHEN ((OLD.%s) IS DISTINCT FROM (NEW.%s)) EXECUTE FUNCTION access_changed(%L)',
      watched.name, replace(watched.columns, ' ', ', OLD.'), replace(watched.columns, ' ', ', NEW.'), watched.scope);
    EXECUTE format('CREATE TRIGGER access_truncated AFTER TRUNCATE ON %I FOR EACH STATEMENT EXECUTE FUNCTION access_changed(%L)', watched.name, watched.scope);
  END LOOP;
END $$;

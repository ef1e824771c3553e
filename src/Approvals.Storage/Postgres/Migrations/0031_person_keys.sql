-- A person's permissions and preferences are stored under the key 'uuid:ID'. The rows under the person's names are copies, which version 0.1.0 reads and
-- writes. Only copies have changed_at or away_until, because that version parses the keys of such rows as names.

-- The current or last holder of each name.
CREATE VIEW name_holders AS
SELECT n.name, n.since, n.person_id, 'uuid:' || CAST(n.person_id AS text) AS person_key FROM person_names n
WHERE NOT EXISTS (SELECT 1 FROM person_names later WHERE later.name = n.name AND later.since > n.since);

-- A credential from before a name's transfer belongs to the previous holder. A record exists already if a rollback has kept it.
INSERT INTO known_people (person, groups, roles, as_of, is_dated, issued_at, seen_at)
SELECT person_key, groups, roles, as_of, is_dated, issued_at, seen_at FROM (
  SELECT h.person_key, k.*, row_number() OVER (PARTITION BY h.person_id ORDER BY k.as_of DESC, k.person) AS place
  FROM name_holders h JOIN known_people k ON k.person = h.name WHERE coalesce(k.issued_at, k.as_of) >= h.since) ranked
WHERE place = 1 ON CONFLICT (person) DO NOTHING;

INSERT INTO user_preferences (principal, preferences, updated_at)
SELECT person_key, preferences, updated_at FROM (
  SELECT h.person_key, p.*, row_number() OVER (PARTITION BY h.person_id ORDER BY p.updated_at DESC, p.principal) AS place
  FROM name_holders h JOIN user_preferences p ON p.principal = h.name) ranked
WHERE place = 1 ON CONFLICT (principal) DO NOTHING;

-- Version 0.1.0 erases a person by name, so deleting a copy deletes the record too. A row from before the name's transfer is not the holder's copy.
CREATE FUNCTION delete_person_record() RETURNS trigger LANGUAGE plpgsql AS $$
BEGIN
  EXECUTE format(
    'DELETE FROM %1$I.%2$I WHERE %3$I = (SELECT person_key FROM %1$I.name_holders WHERE name = ($1).%3$I AND since < ($1).%4$I)',
    TG_TABLE_SCHEMA, TG_TABLE_NAME, TG_ARGV[0], TG_ARGV[1]) USING OLD;
  RETURN NULL;
END $$;

CREATE TRIGGER copy_deleted AFTER DELETE ON known_people FOR EACH ROW EXECUTE FUNCTION delete_person_record('person', 'seen_at');
CREATE TRIGGER copy_deleted AFTER DELETE ON user_preferences FOR EACH ROW EXECUTE FUNCTION delete_person_record('principal', 'updated_at');

-- Pending trigger events would keep later migrations in this transaction from altering the tables.
SET CONSTRAINTS ALL IMMEDIATE;

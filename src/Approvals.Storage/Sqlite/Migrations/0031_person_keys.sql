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
CREATE TRIGGER known_people_copy_deleted AFTER DELETE ON known_people
  BEGIN DELETE FROM known_people WHERE person = (SELECT person_key FROM name_holders WHERE name = OLD.person AND since < OLD.seen_at); END;
CREATE TRIGGER user_preferences_copy_deleted AFTER DELETE ON user_preferences
  BEGIN DELETE FROM user_preferences WHERE principal = (SELECT person_key FROM name_holders WHERE name = OLD.principal AND since < OLD.updated_at); END;

-- Loses: Groups and roles that are newer than every copy under the person's names
-- Effect: The older groups and roles apply until the person's next token.
-- Count: SELECT count(*) FROM known_people r WHERE r.as_of > (SELECT max(k.as_of) FROM name_holders h JOIN known_people k ON k.person = h.name WHERE h.person_key = r.person)
-- Loses: Preferences that are newer than every copy under the person's names
-- Effect: The older preferences apply.
-- Count: SELECT count(*) FROM user_preferences r WHERE r.updated_at > (SELECT max(p.updated_at) FROM name_holders h JOIN user_preferences p ON p.principal = h.name WHERE h.person_key = r.principal)
-- Only records that have a copy under a name are deleted. The others, such as those of a person whose names have all passed to other people, stay for the
-- next upgrade.
DROP FUNCTION delete_person_record CASCADE;
DELETE FROM known_people WHERE person IN (SELECT h.person_key FROM name_holders h JOIN known_people k ON k.person = h.name);
DELETE FROM user_preferences WHERE principal IN (SELECT h.person_key FROM name_holders h JOIN user_preferences p ON p.principal = h.name);
DROP VIEW name_holders;

-- Pending trigger events would keep the next script from dropping their triggers.
SET CONSTRAINTS ALL IMMEDIATE;

-- Loses: Records of signed-out users
-- Effect: Their cookies and tokens are valid again until they expire.
-- Count: SELECT count(*) FROM signed_out_people
DROP TABLE signed_out_people

-- Loses: Idempotency keys of sign-outs
-- Effect: A repeated call signs the user out again.
-- Count: SELECT count(*) FROM signed_out_people WHERE idempotency_scope IS NOT NULL
ALTER TABLE signed_out_people DROP COLUMN idempotency_scope;

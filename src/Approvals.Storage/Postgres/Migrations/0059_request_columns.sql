-- The values of a request that queries use. Each is null if the request lacks it. Version 0.6.0 ignores the columns, and can still start.
-- Before a node is ready, it fills them for the existing rows (ColumnFill) and builds their indexes (IndexChanges).
ALTER TABLE approval_requests
  ADD COLUMN context_key text COLLATE "C", -- the first 16 digits of the context hash; null only until the columns are filled
  ADD COLUMN files_key text COLLATE "C", -- the first 16 digits of a hash of the files that the command reads
  ADD COLUMN policy_name text COLLATE "C",
  ADD COLUMN job_id text COLLATE "C",
  ADD COLUMN initiator text COLLATE "C",
  ADD COLUMN concurrency text COLLATE "C",
  ADD COLUMN group_key text COLLATE "C", -- the key in start_groups; null if the request is in no group
  ADD COLUMN order_at timestamptz, -- the time that orders the requests of a concurrency
  ADD COLUMN valid_for_ms bigint,
  ADD COLUMN window_end timestamptz,
  ADD COLUMN is_administration boolean, -- true or null
  ADD COLUMN excludes_reset_accounts boolean, -- true or null
  ADD COLUMN rewrites integer; -- raised by a writer that changes the request together with these columns

-- A vote writes no index if its page has room for the new version of the row. Requests that are created together share a page, and under
-- load they get their votes in the same transaction. Existing pages do not change.
ALTER TABLE approval_requests SET (fillfactor = 60);

-- RequestColumns computes the same values in the server.
CREATE FUNCTION fill_request_columns() RETURNS trigger LANGUAGE plpgsql AS $$
DECLARE
  -- PostgreSQL cannot turn \u0000 into text. After the first replacement, every backslash starts an escape.
  document text := replace(replace(NEW.request, '\\', '\u005c'), '\u0000', '\ufffd');
  r record;
BEGIN
  -- The second attempt has no values, so that a damaged request cannot stop a write or the upgrade.
  FOREACH document IN ARRAY ARRAY[document, '{}'] LOOP
    BEGIN
      SELECT * INTO r FROM json_to_record(document::json) AS member (
        "contextHash" text, context json, policy json, "jobId" text, initiator text, concurrency text, "sharesConcurrency" boolean,
        requester text, "workflowId" text, "orderTimeMs" bigint, "validForMs" bigint, "windowEnd" timestamptz, administration json,
        "excludesResetAccounts" boolean);
      EXIT;
    EXCEPTION WHEN data_exception THEN
      CONTINUE;
    END;
  END LOOP;

  NEW.context_key := coalesce(substr(r."contextHash", 8, 16), '');
  NEW.files_key := left(encode(sha256(convert_to(translate((r.context -> 'commandFiles')::text, E' \t\n\r', ''), 'UTF8')), 'hex'), 16);
  NEW.policy_name := r.policy ->> 'name';
  NEW.job_id := r."jobId";
  NEW.initiator := r.initiator;
  NEW.concurrency := r.concurrency;
  NEW.group_key := CASE WHEN r.concurrency COLLATE "C" !~ '^job-[0-9a-f]{64}$' THEN encode(sha256(convert_to(
    concat(NEW.policy_name, E'\n', r.concurrency)
      || CASE WHEN r."sharesConcurrency" THEN '' ELSE concat(E'\n', r.requester, E'\n', r."workflowId") END, 'UTF8')), 'hex') END;
  NEW.order_at := CASE WHEN r.concurrency IS NOT NULL
    THEN coalesce(to_timestamp(r."orderTimeMs" / 1000) + r."orderTimeMs" % 1000 * interval '1 millisecond', NEW.created_at) END;
  NEW.valid_for_ms := r."validForMs";
  NEW.window_end := r."windowEnd";
  NEW.is_administration := nullif(r.administration IS NOT NULL, false);
  NEW.excludes_reset_accounts := nullif(r."excludesResetAccounts", false);
  RETURN NEW;
END $$;

-- The triggers fill the columns only if the writer has not. A vote of this version names neither column, so it evaluates no condition.
CREATE TRIGGER approval_requests_fill_new BEFORE INSERT ON approval_requests FOR EACH ROW
  WHEN (NEW.context_key IS NULL) EXECUTE FUNCTION fill_request_columns();

CREATE TRIGGER approval_requests_fill BEFORE UPDATE OF request, context_key ON approval_requests FOR EACH ROW
  WHEN (NEW.context_key IS NULL OR (NEW.rewrites IS NOT DISTINCT FROM OLD.rewrites AND NEW.request <> OLD.request))
  EXECUTE FUNCTION fill_request_columns();

-- How far each table is filled. The rows are deleted when the upgrade is complete.
CREATE TABLE column_fill (
  name      text COLLATE "C" NOT NULL PRIMARY KEY,
  after_key text NOT NULL,
  done      bigint NOT NULL DEFAULT 0,
  total     bigint -- null until the rows are counted
);

INSERT INTO column_fill (name, after_key) VALUES ('approval_requests', '00000000-0000-0000-0000-000000000000'), ('start_groups', '');

UPDATE schema_migrations SET compatible_from = 56 WHERE version = 59;

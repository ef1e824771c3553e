-- Loses nothing.
-- Version 0.7.0 needs these triggers and indexes for its own rollback to 0.6.0. The upgrade may not have dropped them yet.
CREATE OR REPLACE FUNCTION fill_request_columns() RETURNS trigger LANGUAGE plpgsql AS $$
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

DROP TRIGGER IF EXISTS approval_requests_fill_new ON approval_requests;
CREATE TRIGGER approval_requests_fill_new BEFORE INSERT ON approval_requests FOR EACH ROW
  WHEN (NEW.context_key IS NULL) EXECUTE FUNCTION fill_request_columns();

DROP TRIGGER IF EXISTS approval_requests_fill ON approval_requests;
CREATE TRIGGER approval_requests_fill BEFORE UPDATE OF request, context_key ON approval_requests FOR EACH ROW
  WHEN (NEW.context_key IS NULL OR (NEW.rewrites IS NOT DISTINCT FROM OLD.rewrites AND NEW.request <> OLD.request))
  EXECUTE FUNCTION fill_request_columns();

-- An interrupted drop leaves an invalid index.
DROP INDEX IF EXISTS approval_requests_policy;
CREATE INDEX approval_requests_policy
  ON approval_requests ((replace(request, '\u0000', '\ufffd')::json -> 'policy' ->> 'name') COLLATE "C", decided_at DESC, id DESC)
  WHERE decided_at IS NOT NULL AND request LIKE '%"policy":{%';

DROP TRIGGER cluster_nodes_unsupported ON cluster_nodes;
CREATE TRIGGER cluster_nodes_unsupported BEFORE INSERT OR UPDATE ON cluster_nodes FOR EACH ROW
  WHEN (coalesce(NEW.schema_version, 0) < 56 AND NEW.removed_at IS NULL) EXECUTE FUNCTION remove_unsupported_node();

-- Finds candidates for each channel: urgent ones first, and for each destination at most as many as it takes at a time, so that a slow destination
-- with a long queue leaves room for the others.
WITH candidate AS MATERIALIZED (
  SELECT DISTINCT picked.id
  FROM unnest(@channels::text[], @places::integer[], @least::smallint[], @corrects::boolean[]) AS room (channel, places, least, corrects)
  CROSS JOIN LATERAL (
    SELECT ranked.id
    FROM (
      SELECT near.id, near.priority, near.next_attempt_at, near.decisions_only,
        row_number() OVER (PARTITION BY near.destination ORDER BY near.priority DESC, near.next_attempt_at, near.id) AS place
      FROM (
        SELECT due.*
        -- An index finds what is due within one priority. Over all priorities it would read what waits for later too.
        FROM unnest(@priorities::smallint[]) AS urgency (priority)
        CROSS JOIN LATERAL (
          SELECT n.id, n.destination, n.priority, n.next_attempt_at, n.channel || ' ' || n.destination = ANY (@decisionsOnly) AS decisions_only
          FROM approval_notifications n
          -- IS TRUE keeps the planner from the index of all that is due. For a few approvals it would read that whole index, while it knows nothing of a new table.
          WHERE n.status = 'pending' AND n.channel = room.channel AND n.priority >= room.least AND (n.next_attempt_at <= now()) IS TRUE
            AND /*which*/
            AND n.channel || ' ' || n.destination <> ALL (@busy)
            AND (n.channel || ' ' || n.destination <> ALL (@decisionsOnly) OR n.event = 'decided' AND n.attempts = n.schedule_from)
            -- One message at a time about an approval to a destination, in order. The update of an earlier message can be sent at any time, so it waits for
            -- all that is due, and delays nothing before it is sent itself. OFFSET 0 makes the planner look for the other deliveries by approval. While it
            -- knows nothing of a new table, it would look among all that are due to the destination, for each of them.
            AND NOT EXISTS (
              SELECT FROM (
                SELECT * FROM approval_notifications
                WHERE approval_id = n.approval_id AND channel = n.channel AND destination = n.destination AND id <> n.id OFFSET 0) e
              WHERE e.status = 'pending'
                AND (e.lease_until > now() OR NOT e.update_only AND CASE WHEN n.update_only THEN e.next_attempt_at <= now() ELSE e.version < n.version END)
                -- A program that has refused an event gets the next ones before that is sent again.
                AND (n.channel <> 'webhook' OR e.attempts = e.schedule_from OR e.next_attempt_at <= now() OR e.lease_until > now())
                -- A decision goes before deliveries that have failed or that take long, unless such a delivery becomes the message that the decision
                -- corrects.
                AND (n.event <> 'decided' OR CASE
                  WHEN e.lease_until > now() THEN room.corrects OR e.lease_until > now() + @lease - interval '250 milliseconds'
                  ELSE e.attempts = e.schedule_from AND n.channel || ' ' || n.destination <> ALL (@decisionsOnly) END))
            -- The oldest delivery of a digest collects the others. If each were leased by itself, each would be sent by itself.
            AND (NOT n.held AND n.digest_id IS NULL OR NOT EXISTS (
              SELECT FROM approval_notifications o
              WHERE o.channel = n.channel AND o.destination = n.destination AND o.status = 'pending' AND (o.held OR o.digest_id IS NOT NULL)
                AND o.digest_id IS NOT DISTINCT FROM n.digest_id AND (o.created_at, o.id) < (n.created_at, n.id)))
          ORDER BY n.priority DESC, n.next_attempt_at
          LIMIT room.places * 8) due
        ORDER BY due.priority DESC, due.next_attempt_at
        LIMIT room.places * 8) near) ranked
    WHERE ranked.place <= CASE WHEN ranked.decisions_only THEN 1 ELSE @perDestination END
    ORDER BY ranked.priority DESC, ranked.next_attempt_at
    LIMIT room.places) picked),
taken AS MATERIALIZED (
  -- An array and no join, and IS TRUE, because while the planner knows nothing of a new table it would look through all that is due, for each candidate, or
  -- through an index of all that waits, instead of the primary key.
  SELECT n.id, n.approval_id FROM approval_notifications n
  WHERE n.id = ANY (ARRAY(SELECT id FROM candidate)) AND (n.status = 'pending' AND n.next_attempt_at <= now()) IS TRUE
  ORDER BY n.id
  LIMIT @limit
  FOR UPDATE OF n SKIP LOCKED)

"""The history for growth.py: copies of requests that a server has stored."""
import time

from storage import call_hook, create_agent
from upgrade import Postgres, Server, Sqlite, until

DEVELOPER = "dev@example.com"
BY_PEOPLE = 1000
ORIGINALS = 50
PERIOD_MS = 20 * 24 * 3600 * 1000
START_MS = int(time.time() * 1000) - PERIOD_MS - 24 * 3600 * 1000
TABLES = [
    "approval_requests", "approval_assignees", "approval_votes",
    "approval_search", "collected_decisions",
]


def ask_people(server: Server, number: int) -> None:
    """One request in ten is critical, and one in five is not approved."""
    body = {
        "policy": "deploy",
        "title": f"Deploy checkout 2.{number}.0 to production",
        "description": "Fixes the zebra report." if number == 1 else None,
        "workflowId": f"deploy-{number % 2}",
        "priority": "critical" if number % 10 == 3 else "normal",
        "tags": {"team": f"team-{number % 5}"},
        "context": {"build": number},
    }
    author = f"author{number % 4}@example.com"
    request = server.write("/api/approvals", body, author, [])
    action = {0: "reject", 5: "cancel"}.get(number % 10, "approve")
    status, answer = server.send(
        "POST", f"/api/approvals/{request['id']}/{action}",
        {} if action == "approve" else {"reason": "Not today"},
        f"voter{number % 3}@example.com", groups=["developers"])
    if status != 200:
        raise RuntimeError(f"{action} returned {status}: {answer}")


def create_originals(server: Server, database: Sqlite | Postgres) -> None:
    policy = {
        "requesters": [f"user:author{n}@example.com" for n in range(4)],
        "stages": [{"rules": [{"from": ["group:developers"], "min": 1}]}],
        "validForMs": 1000,
    }
    status, answer = server.send(
        "PUT", "/api/policies/deploy", policy, "ops@example.com")
    if status != 201:
        raise RuntimeError(f"The policy returned {status}: {answer}")
    key = create_agent(server)
    for number in range(ORIGINALS):
        ask_people(server, number)
        call_hook(server, key, 600 * number)
    until(lambda: not database.column("SELECT 1 FROM approval_intents"))


def columns_of(database: Sqlite | Postgres, table: str) -> list[str]:
    if isinstance(database, Sqlite):
        return database.column(
            f"SELECT name FROM pragma_table_info('{table}')")
    return database.column(
        f"SELECT attname FROM pg_attribute WHERE attnum > 0 AND "
        f"attrelid = '{table}'::regclass AND NOT attisdropped")


def copy_statement(database: Sqlite | Postgres, table: str) -> str:
    names = columns_of(database, table)
    key = "id" if table == "approval_requests" else "approval_id"
    shift = "c.shift" if isinstance(database, Sqlite) else (
        "c.shift * interval '1 millisecond'")

    def cell(name: str) -> str:
        if name == key:
            return "c.id"
        if name in ("created_at", "decided_at", "order_at", "at"):
            return f"t.{name} + {shift}"
        if name in ("idempotency_key", "key"):
            return f"t.{name} || CAST(c.id AS text)"
        return f"t.{name}"

    return f"""
        CREATE TEMP TABLE {table}_originals AS SELECT * FROM {table}
        WHERE {key} IN (SELECT id FROM originals);
        CREATE INDEX {table}_of ON {table}_originals ({key});
        INSERT INTO {table} ({", ".join(names)})
        SELECT {", ".join(map(cell, names))}
        FROM copies c CROSS JOIN {table}_originals t
        WHERE t.{key} = c.original;"""


def add_copies(
        database: Sqlite | Postgres, count: int, automatic: bool) -> None:
    """Copies one kind of request."""
    kind = f"""id IN (SELECT approval_id FROM approval_audit_log)
        AND cause {"=" if automatic else "<>"} 'auto'"""
    copy_requests(database, count, kind, ORIGINALS)


def copy_requests(
        database: Sqlite | Postgres, count: int, condition: str,
        originals: int) -> None:
    """Spreads copies evenly over the period, cycling in the order of ids."""
    is_sqlite = isinstance(database, Sqlite)
    created = "created_at" if is_sqlite else (
        "CAST(extract(epoch FROM created_at) * 1000 AS bigint)")
    new_id = (
        "printf('%08x-%04x-7000-8000-', at >> 16, at & 65535) "
        "|| lower(hex(randomblob(6)))" if is_sqlite else
        "CAST(lpad(to_hex(at), 12, '0') || '70008000' "
        "|| left(md5(random()::text), 12) AS uuid)")
    script = f"""
        CREATE TEMP TABLE originals AS
        SELECT id, {created} AS created,
          row_number() OVER (ORDER BY id) - 1 AS number
        FROM approval_requests WHERE {condition};
        CREATE TEMP TABLE copies AS
        WITH RECURSIVE numbers (n) AS (
          SELECT CAST(0 AS bigint)
          UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < {count}),
        times AS (
          SELECT n, {START_MS} + n * {PERIOD_MS} / {count} AS at FROM numbers)
        SELECT o.id AS original, {new_id} AS id, at - o.created AS shift
        FROM times CROSS JOIN originals o WHERE o.number = n % {originals}
        ORDER BY n;"""
    tables = [*TABLES, "approval_tags"] if is_sqlite else TABLES
    script += "".join(copy_statement(database, table) for table in tables)
    if isinstance(database, Sqlite):
        with database.connect() as file:
            file.executescript(f"""
                PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF;
                PRAGMA cache_size = -1000000;
                BEGIN; {script} COMMIT; PRAGMA journal_mode = WAL;""")
        return
    database.column(f"SET work_mem = '500MB'; {script}")
    database.column(f"VACUUM (ANALYZE) {', '.join(tables)}")

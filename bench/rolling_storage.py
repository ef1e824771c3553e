"""What rolling.py observes in the database, without knowing the migration."""
import contextlib
import os
import pathlib

from rolling_data import Request
from upgrade import Postgres, Sqlite


def indexes_of(database: Sqlite | Postgres) -> set[str]:
    if isinstance(database, Sqlite):
        return set(database.column(
            "SELECT coalesce(sql, name) FROM sqlite_master "
            "WHERE type = 'index'"))
    return set(database.column("""
        SELECT replace(pg_get_indexdef(indexrelid), E'\\n', ' ')
          || CASE WHEN indisvalid THEN '' ELSE ' INVALID' END
        FROM pg_index JOIN pg_class ON oid = indexrelid
        WHERE relnamespace = 'public'::regnamespace"""))


def cpu_seconds(process: int) -> float:
    """Includes the children, whether they are running or have exited."""
    folder = pathlib.Path(f"/proc/{process}")
    ticks = (folder / "stat").read_text().rpartition(")")[2].split()[11:15]
    seconds = sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")
    for child in (folder / f"task/{process}/children").read_text().split():
        with contextlib.suppress(OSError):
            seconds += cpu_seconds(int(child))
    return seconds


def database_cpu_seconds(database: Sqlite | Postgres) -> float:
    if isinstance(database, Sqlite):
        return 0
    pid_file = database.data / "postmaster.pid"
    return cpu_seconds(int(pid_file.read_text().split()[0]))


class Fill:
    """Watches the new columns in an evenly spaced sample of the copies."""

    def __init__(self, database: Sqlite | Postgres, copies: list[Request]):
        self.database = database
        self.sample = copies[::max(1, len(copies) // 199)]
        self.old_columns = set(self.columns())

    def columns(self) -> list[str]:
        """For each column, the condition that it has been filled."""
        if isinstance(self.database, Sqlite):
            return self.database.column(
                "SELECT name || ' IS NOT ' || coalesce(dflt_value, 'NULL') "
                "FROM pragma_table_info('approval_requests')")
        return self.database.column("""
            SELECT column_name || ' IS DISTINCT FROM '
              || coalesce(column_default, 'NULL')
            FROM information_schema.columns
            WHERE table_name = 'approval_requests'""")

    def rows(self) -> set[str]:
        """The filled rows. On PostgreSQL, a row differs after each write."""
        filled = ["false", *set(self.columns()) - self.old_columns]
        ids = ", ".join(f"'{request.id}'" for request in self.sample)
        row = "id" if isinstance(self.database, Sqlite) else "id, xmin"
        return set(self.database.column(
            f"SELECT {row} FROM approval_requests "
            f"WHERE id IN ({ids}) AND ({' OR '.join(filled)})"))

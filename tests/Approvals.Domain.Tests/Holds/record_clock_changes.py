"""Prints one year's clock changes in every time zone, according to zoneinfo.

    python3 record_clock_changes.py 2025 > clock-changes.txt

Use a time zone database that is newer than that year. PYTHONTZPATH selects
its folder.
"""

import sys
import zoneinfo
from datetime import UTC, datetime, timedelta
from pathlib import Path

MINUTE = timedelta(minutes=1)
DAY = timedelta(days=1)


def offset_at(zone: zoneinfo.ZoneInfo, instant: datetime) -> int:
    return (instant.astimezone(zone).replace(tzinfo=UTC) - instant) // MINUTE


def changes_in(zone: zoneinfo.ZoneInfo, year: int) -> list[datetime]:
    changes = []
    day = datetime(year, 1, 1, tzinfo=UTC)
    while day.year == year:
        if offset_at(zone, day) != offset_at(zone, day + DAY):
            change = day
            while offset_at(zone, change) == offset_at(zone, day):
                change += MINUTE
            changes.append(change)
        day += DAY
    return changes


def main(year: int) -> None:
    source = Path(zoneinfo.TZPATH[0], "tzdata.zi").read_text().splitlines()
    # A zone's line is "Z name ...", and a link's line is "L target name".
    names = {line.split()[1] for line in source if line.startswith("Z ")}
    names |= {line.split()[2] for line in source if line.startswith("L ")}
    print(source[0])
    print("# name, offset on 1 January in minutes, other offset,",
          "changes between the two")
    for name in sorted(names - {"Factory"}):
        zone = zoneinfo.ZoneInfo(name)
        changes = changes_in(zone, year)
        first = offset_at(zone, datetime(year, 1, 1, tzinfo=UTC))
        others = {offset_at(zone, change) for change in changes} - {first}
        [other] = others or {first}
        times = [f"{change:%Y-%m-%dT%H:%MZ}" for change in changes]
        print(name, first, other, *times)


if __name__ == "__main__":
    main(int(sys.argv[1]))

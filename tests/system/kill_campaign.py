"""Call the dues of a file; ``test_kill`` kills this script at a random moment."""

from __future__ import annotations

import sys
from datetime import date

from secretariat.application import Application
from secretariat.core.progress import Progress
from secretariat.db.store import Store
from secretariat.features.dues.commands import CallDues


def main(file: str) -> None:
    app = Application(Store.open(file, workstation="seat-1"))
    print("ready", flush=True)
    app.dues.call_dues(
        CallDues(
            year=2027,
            label="2027",
            starts_on=date(2027, 1, 1),
            ends_on=date(2027, 12, 31),
            called_on=date(2027, 1, 4),
            due_on=date(2027, 2, 28),
            scale_id=1,
        ),
        Progress(),
    )
    print("done", flush=True)


if __name__ == "__main__":
    main(sys.argv[1])

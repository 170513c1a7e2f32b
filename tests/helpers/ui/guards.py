"""Collect the SQL run in the GUI thread; the ``guards`` fixture fails a test that leaves any."""

gui_thread_statements: list[str] = []

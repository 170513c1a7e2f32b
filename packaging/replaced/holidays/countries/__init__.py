"""Replace ``holidays.countries`` in the built program, so that countries are imported only on demand."""

"""Plan future events and meetings by copying or repeating past ones."""

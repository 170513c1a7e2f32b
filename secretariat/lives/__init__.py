"""What happens to a record in time: merged with its twin, separated again, a person who changes firm."""

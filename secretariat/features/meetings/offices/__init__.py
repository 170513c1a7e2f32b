"""Record the result of an election, and give its winners their seats and offices."""

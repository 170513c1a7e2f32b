"""Plan a meeting: deadlines, initial agenda and second convocation."""

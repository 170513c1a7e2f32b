"""Track grants from the application to the final payment."""

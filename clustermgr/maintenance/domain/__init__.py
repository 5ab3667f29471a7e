"""The steps of patching runs, and the tests of the validation."""

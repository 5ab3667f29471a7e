"""The parts of the storm in `tests/lab/test_storm.py`."""

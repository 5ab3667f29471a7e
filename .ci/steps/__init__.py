"""The steps of `.ci/run` and `make full`. They use only the standard library, because a step creates .venv."""

"""The command line of the console. Its commands come from the schema of the API."""

VERSION = "1.8.0.dev0"

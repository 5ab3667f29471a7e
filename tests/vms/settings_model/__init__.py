"""Random changes of one machine, compared with a model of what was entered."""

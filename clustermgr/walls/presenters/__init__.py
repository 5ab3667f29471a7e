"""The picture of a status wall: strips, problems, tiles, capacity and moves."""

"""Sample clusters, programs and servers that the tests of several features use."""

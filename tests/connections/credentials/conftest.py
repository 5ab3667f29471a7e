from tests.fixtures.connections import key, keys_file, lab, node, real_cluster, superuser  # noqa: F401

"""The options that all modules have."""


class ModuleDocFragment:
    DOCUMENTATION = """
options:
  url:
    description: The address of the console. By default, the environment variable E(CCON_URL).
    type: str
    required: true
  token:
    description: A token from the page I(Tokens). By default, the environment variable E(CCON_TOKEN).
    type: str
    required: true
  cluster:
    description: The id of the cluster, as in the addresses of its pages. By default, E(CCON_CLUSTER).
    type: str
    required: true
  ca_path:
    description: A PEM file with the certificate of the console or its authority, if the system does not trust it.
    type: path
  allow_http:
    description: Send the token without encryption to another computer.
    type: bool
    default: false
  timeout:
    description:
      - How many seconds the task waits for the cluster.
      - After that, the task fails and names its operations. They continue in the console.
    type: int
    default: 3600
  wait_for_approval:
    description:
      - If the cluster requires the approval of a second person, wait for it until O(timeout), and then continue.
      - Otherwise, the task fails with the code C(approval-required). The request keeps waiting in the console.
    type: bool
    default: false
notes:
  - "The module calls the API of the console. Run it on the control node, with C(delegate_to: localhost)."
  - Check mode needs only a token with the scope C(read).
"""

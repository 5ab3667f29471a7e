"""Why the console holds back a step that could stop a virtual machine."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import add

CLOSED = {
    "machines-still-run": lazy(
        "The console does not continue, because virtual machines still run on %(node)s: %(machines)s. Move them or "
        "shut them down first."
    ),
    "no-proof-of-empty-node": lazy(
        "The console does not continue, because the hypervisor of %(node)s has not confirmed that no virtual machine "
        "runs there. Check the hypervisor and the connection to this node."
    ),
}
add({**CLOSED})

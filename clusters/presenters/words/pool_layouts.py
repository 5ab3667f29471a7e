"""Microsoft's names for the layouts of volumes in a pool."""

from django.utils.translation import gettext_lazy as lazy

LAYOUT_LABELS = {
    "two-way-mirror": lazy("Two-way mirror"),
    "three-way-mirror": lazy("Three-way mirror"),
    "single-parity": lazy("Single parity"),
    "dual-parity": lazy("Dual parity"),
    "mirror-accelerated-parity": lazy("Mirror-accelerated parity"),
    "nested-mirror": lazy("Nested two-way mirror"),
    "nested-mirror-accelerated-parity": lazy("Nested mirror-accelerated parity"),
}

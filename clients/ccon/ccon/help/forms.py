"""Where the API has two forms for one thing, the help leads to one of them."""

USUAL_FORMS = {
    "configure-machine": "machines settings change",
    "set-machine": "machines settings change",
    "silences": "alert-silences",
    "unclustered-machines": "hosted-machines",
}
"""By the first word of the other form."""

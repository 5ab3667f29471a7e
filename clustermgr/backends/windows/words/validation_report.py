"""Windows' own validation report: its progress, and why it cannot be created."""

from django.utils.translation import gettext_lazy as lazy

from clusters.presenters.words.sentences import Sentences

REPORT = {
    "report-interrupts-nothing": lazy(
        "Windows tests all nodes, which takes several minutes. Storage is not tested, so nothing is interrupted."
    ),
    "report-is-on-validation-page": lazy("Operators can then download the report on the Validate cluster page."),
    "report-needs-endpoint": lazy(
        "Windows must reach all nodes for this report, which an ordinary session may not. Install the JEA endpoint "
        "with a group managed service account (writeendpoint --account), or use Failover Cluster Manager."
    ),
    "report-needs-service-account": lazy(
        "Windows must reach all nodes for this report, but the JEA endpoint has no group managed service account. "
        "Write it again with one (writeendpoint --account) and install it on all nodes, or use Failover Cluster "
        "Manager."
    ),
    "report-tests-running": lazy("Windows is running its tests, and reports no progress until they end."),
    "report-arriving": lazy("The console is receiving the report."),
    "report-is-ready": lazy("Download the report on the Validate cluster page. It contains the results of the tests."),
    "report-cancelled": lazy("No report was saved."),
    "report-refused": lazy(
        "%(why)s If Windows is in another language, it may not know the English names of the test categories. Use "
        "Failover Cluster Manager, without the storage tests."
    ),
    "report-not-written": lazy(
        "Windows ended its tests without a report. If Windows is in another language, it may not know the English "
        "names of the test categories. Use Failover Cluster Manager, without the storage tests."
    ),
    "report-too-large": lazy(
        "The report is larger than %(most)s MB, so the console does not keep it. Use Failover Cluster Manager."
    ),
    "report-interrupted-too-often": lazy("The console restarted several times while Windows was at work. Try again."),
}

SENTENCES = Sentences(REPORT)

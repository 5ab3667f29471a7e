"""Measures one or two checkouts, and prints the figures in a table with their targets."""

import json
import signal
import sys
from argparse import ArgumentParser, Namespace
from collections.abc import Callable, Mapping
from pathlib import Path
from statistics import median
from typing import Any

ROOT = Path(__file__).resolve().parents[2]

Figures = Mapping[str, float]


def arguments(description: str) -> ArgumentParser:
    """Return the options that these benchmarks share."""
    parser = ArgumentParser(description=description)
    parser.add_argument("--beside", type=Path, metavar="FOLDER", help="also measure this checkout, for comparison")
    parser.add_argument("--times", type=int, default=1, help="measure so many times, in turn, and print the medians")
    add_json(parser)
    return parser


def add_json(parser: ArgumentParser) -> None:
    """Add the option for programs that read the figures."""
    parser.add_argument("--json", action="store_true", help="print the figures as JSON, and the table as errors")


def report(
    name: str, options: Namespace, measure: Callable[[Path], Figures], targets: Mapping[str, float] | None = None
) -> None:
    """Measure this checkout, and the other one in turn, and print the result."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that all servers are stopped
    checkouts = {"this version": ROOT} | ({options.beside.name: options.beside.resolve()} if options.beside else {})
    runs: dict[str, list[Figures]] = {label: [] for label in checkouts}
    for _ in range(options.times):
        for label, checkout in checkouts.items():
            runs[label].append(measure(checkout))
    figures = {
        label: {figure: median(run[figure] for run in found) for figure in found[0]} for label, found in runs.items()
    }
    show(name, figures, targets or {}, options.json)


def show(name: str, figures: Mapping[str, Figures], targets: Mapping[str, float], as_json: bool) -> None:
    """Print the table. With `as_json`, standard output contains only one line of JSON."""
    print(table(name, figures, targets), file=sys.stderr if as_json else sys.stdout, flush=True)
    if as_json:
        print(json.dumps({"benchmark": name, "targets": targets, **figures}), flush=True)


def flatten(figures: Mapping[str, Any]) -> dict[str, float]:
    """Return the figures of all groups under names such as "large, load s"."""
    found = dict[str, float]()
    for name, value in figures.items():
        label = name.replace("_", " ")
        if isinstance(value, Mapping):
            found |= {f"{label}, {inner}": figure for inner, figure in flatten(value).items()}
        else:
            found[label] = value
    return found


def table(name: str, figures: Mapping[str, Figures], targets: Mapping[str, float]) -> str:
    """Return the figures as text: a row for each figure, a column for each checkout."""
    rows = [(name, *figures, "target")]
    for figure in next(iter(figures.values())):
        target = f"{targets[figure]:,g}" if figure in targets else ""
        rows.append((figure, *(f"{found[figure]:,.4g}" for found in figures.values()), target))
    width = max(len(row[0]) for row in rows)
    return "\n".join(f"{row[0]:{width}}" + "".join(f"{cell:>15}" for cell in row[1:]) for row in rows) + "\n"

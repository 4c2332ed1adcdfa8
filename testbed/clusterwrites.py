"""Compares two logs of cluster writes, as "grey rehearse --writes" and "grey simulate --writes" produce them.

For each namespace of each cluster, the writes are compared in order, each with all fields that it changed. This file
defines everything that is left out of the comparison.
"""
from __future__ import annotations

import difflib
import itertools
import json
import re
from collections.abc import Iterable, Iterator
from typing import Any

IGNORED_FIELDS = re.compile('|'.join([
    r'\.managedFields|\.(resourceVersion|uid|generation)$|^\.status\.',  # set by the server
    r'^\.spec\.replicas$|grey-release/wrote$',  # compared by _replica_turns
    r'^\.spec\.holderIdentity$|grey-release/process$',  # the process that holds a Lease
    r'\.approval\.id$',  # the number of the step in its run
    r'grey-release/environment-(job|build|holder|sync|hash)$',  # depend on the run of a test environment
]))
MAX_DIFF_LINES = 40


def count(log: str) -> int:
    return len(_writes(log))


def differences(rehearsal_log: str, jenkins_log: str) -> list[str]:
    expected, actual = describe(rehearsal_log), describe(jenkins_log)
    diff = list(difflib.unified_diff(expected, actual, 'rehearsal', 'Jenkins', lineterm=''))
    return ['the cluster writes differ:' + ''.join(f'\n    {line}' for line in diff[:MAX_DIFF_LINES])] if diff else []


def describe(log: str) -> list[str]:
    """The normalized writes as lines of text."""
    writes = _writes(_mask(log))
    lines = []
    followers = {_selector(write) for write in writes if 'grey-release/leader' in json.dumps(write['after'])}
    members = sorted({write['name'] for write in writes if 'grey-release/group' in json.dumps(write['after'])})
    for place in sorted({_place(write, followers, members) for write in writes}):
        own = [write for write in writes if _place(write, followers, members) == place]
        lines += _changes(_with_sorted_pods([write for write in own if not _is_history(write)]))
        lines += _replica_turns(own)
        # Events are appended in the background, so only the last state of a history is independent of timing
        histories = {_title(write): {**write, 'before': None} for write in own if _is_history(write)}
        lines += _changes([histories[title] for title in sorted(histories)])
    # The first numbers follow the order of concurrent writes, so the hashes are numbered again in this fixed order
    return _number('\n'.join(lines), r'\b(HASH\d+)\b', 'HASH#').split('\n')


def _writes(log: str) -> list[dict[str, Any]]:
    """Keeps only the creation and deletion of Leases, because renewals depend on timing."""
    writes = map(json.loads, log.splitlines())
    return [write for write in writes if write['kind'] != 'Lease' or not (write['before'] and write['after'])]


def _mask(log: str) -> str:
    log = _number(log, r'"(?:grey-release/release|grey-release/group|move\.grey-release/[\w-]+)":"(\w+)"', 'ID')
    # A rehearsal does not pack the real files into images and build contexts
    if 'sha256:' in log or 'grey-build-' in log:
        log = _number(log, r'(?:sha256:|grey-build-|plan |")([0-9a-f]{16,64})\b', 'HASH')
        for template_hash in set(re.findall(r'pod-template-hash":"(\w+)"', log)):
            log = log.replace(template_hash, 'TEMPLATE')
        log = re.sub(r'"(part-\d+)":"[^"]*"', r'"\1":"CONTEXT"', log)
    # A journal is compressed, and holds the same hashes as the objects that are compared
    log = re.sub(r'"(journal-v1[.\w]+)":"[^"]*"', r'"\1":"JOURNAL"', log)
    log = re.sub(r'(grey-release/applied-by":"[^"]+/)\w+', r'\1TEMPLATE', log)
    log = _number(log, r'"(rebalance-\w{10})"', 'REBALANCE')
    # The namespace of a test environment ends with a hash of its job
    log = re.sub(r'\b(env-[\w-]+)-[0-9a-f]{10}\b', r'\1-JOB', log)
    # The name of the run
    log = re.sub(r'\brehearsal\b|\bp\d+#1( \(http://[^)]*\))?', 'RUN', log)
    log = log.replace('admin in run RUN', 'run RUN')  # no user starts a rehearsal
    # Jenkins does not report whether a block is empty, and so records a passed check where a rehearsal records none
    log = re.sub(r'batch (\d+) was not checked: the release step.s block contains no step that performs a check',
                 r'check of batch \1 passed', log)
    log = log.replace('UNCHECKED', 'CHECK_PASSED')
    # The deadline of an isolated pod counts from the pod's start
    log = re.sub(r'"activeDeadlineSeconds":\d+', '"activeDeadlineSeconds":0', log) if '"kind":"Pod"' in log else log
    log = re.sub(r'(grey-release/soak-end":"\d+-)\d+', r'\1TIME', log)
    return re.sub(r'\d{4}-\d\d-\d\dT[\d:.]+Z', 'TIME', log)


def _number(log: str, pattern: str, label: str) -> str:
    """Numbers the matches by their first appearance, so that equal values stay equal and different ones different."""
    for number, value in enumerate(dict.fromkeys(re.findall(pattern, log)), 1):
        log = re.sub(rf'\b{value}\b', f'{label}{number}', log)
    return log


def _is_history(write: dict[str, Any]) -> bool:
    return write['kind'] == 'ConfigMap' and 'events.jsonl' in (write['after'] or write['before']).get('data', {})


def _place(write: dict[str, Any], followers: set[str], members: list[str]) -> tuple[str, str, str]:
    """Returns the group within which order matters.

    Clusters, namespaces and ReplicaSets are written concurrently. So are the Deployments that follow an app, which are
    given by their selectors, and the other objects of a set of manifests. A GitOps controller can apply a commit before
    or after the release records that its command has succeeded. The members of a release group, which are given by
    their names, are written concurrently too.
    """
    group = ''
    if _command(write['before']) != _command(write['after']) and '.succeeded.' in _command(write['after']):
        group = 'command'
    elif write['kind'] == 'Deployment':
        group = _selector(write) if _selector(write) in followers else ''
    elif write['kind'] == 'ReplicaSet' or 'grey-release/applied-by' in json.dumps(write):
        group = f'{write["kind"]}/{write["name"]}'
    member = next((name for name in members if re.search(rf'\b{name}\b', write['name'])), '')
    return write['cluster'], write['namespace'] or '', member + group


def _command(state: dict[str, Any] | None) -> str:
    return (state or {}).get('metadata', {}).get('labels', {}).get('grey-release/command', '')


def _selector(write: dict[str, Any]) -> str:
    return json.dumps((write['after'] or write['before']).get('spec', {}).get('selector'), sort_keys=True)


def _title(write: dict[str, Any]) -> str:
    return f'[{write["cluster"]}] {write["kind"]} {write["namespace"] or ""}/{write["name"]}'


def _with_sorted_pods(writes: list[dict[str, Any]]) -> list[dict[str, Any]]:
    """A release deletes several pods of a DaemonSet at once, so those writes arrive in any order."""
    runs = itertools.groupby(writes, key=lambda write: write['kind'] == 'Pod')
    return [write for are_pods, run in runs for write in (sorted(run, key=_title) if are_pods else run)]


def _changes(writes: list[dict[str, Any]]) -> Iterator[str]:
    for write in writes:
        before, after = dict(_flatten(write['before'])), dict(_flatten(write['after']))
        if not after:
            yield f'{_title(write)}: deleted'
            continue
        for path in sorted(before.keys() | after.keys()):
            if before.get(path) != after.get(path) and not IGNORED_FIELDS.search(path):
                yield f'{_title(write)}: {path} = {after.get(path)}'


def _replica_turns(writes: list[dict[str, Any]]) -> Iterator[str]:
    """Lists the replica counts at which scaling reverses or ends. The counts in between depend on timing."""
    turns: dict[str, list[int]] = {}
    for write in writes:
        replicas = (write['after'] or {}).get('spec', {}).get('replicas')
        if replicas is None:
            continue
        values = turns.setdefault(_title(write), [write['before']['spec']['replicas']] if write['before'] else [])
        if len(values) >= 2 and (values[-1] - values[-2]) * (replicas - values[-1]) > 0:
            values.pop()
        if values[-1:] != [replicas]:
            values.append(replicas)
    return (f'{title}: replicas {values}' for title, values in sorted(turns.items()))


def _without_votes(events: Iterable[dict[str, Any]]) -> Iterator[dict[str, Any]]:
    """Keeps the question, rules and outcome of approvals.

    The voters differ. Also, separateDuties requires one more vote in a Jenkins job that has checked nothing out.
    """
    open_id = None
    for event in events:
        approval = event.get('approval')
        if event.get('kind') == 'CHECK_PASSED':
            # See _mask: a rehearsal may have recorded the batch as unchecked, with another message
            yield {**event, 'code': None, 'args': None}
        elif approval is None:
            yield event
        elif 'outcome' in approval and (approval['outcome']['name'] != 'open' or approval['id'] != open_id):
            open_id = approval['id']
            yield {**event, 'text': None, 'args': None,
                   'approval': {**approval, 'votes': None, 'notes': None, 'outcome': approval['outcome']['name']}}


def _flatten(value: Any, path: str = '') -> Iterator[tuple[str, str]]:
    """The path and value of each field, also inside strings that hold JSON."""
    if isinstance(value, str) and path.endswith('.jsonl'):
        for index, event in enumerate(_without_votes(map(json.loads, value.splitlines()))):
            yield from _flatten(event, f'{path}[{index:03}]')
    elif isinstance(value, str) and value.startswith(('{"', '[{')):
        yield from _flatten(json.loads(value), path)
    elif isinstance(value, dict):
        for key, item in value.items():
            yield from _flatten(item, f'{path}.{key}')
    elif isinstance(value, list):
        for index, item in enumerate(value):
            yield from _flatten(item, f'{path}[{index}]')
    elif value is not None:
        yield path, str(value)

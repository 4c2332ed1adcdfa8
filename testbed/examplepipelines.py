"""Collects the pipelines of the examples and the manual, and adapts them to jenkins-examples.

Jenkins and the rehearsal get the same adapted text. Every change to a pipeline's text is in this file.
"""
from __future__ import annotations

import re
import shlex
import shutil
import textwrap
import zipfile
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from realjenkins import ROOT, Json, free_port

GROOVY_BLOCK = re.compile(r'^[ \t]*```groovy\b.*\n((?s:.*?))^[ \t]*```', re.M)
IMAGE = 'harbor.test.example/shop/cart:2.0'
COMMIT = '4f1d2c9a0b7e6583d1c2f4a59e8b7c6d5a4f3e21'
# The variables that a multibranch project would set
ENVIRONMENT = {'BRANCH_NAME': 'main', 'GIT_COMMIT': COMMIT}
# logGate needs a minute of logs, and few requests reach a pod in 20 seconds
SHORT_GATES = {'metricGate': "measure: '20s', every: '5s', minRequests: 10", 'logGate': "measure: '70s', every: '5s'"}
# The scripts of "deploy" and "gitops". No GitOps controller runs, so a commit is applied directly.
DEPLOY_SCRIPT = """#!/bin/sh
exec kubectl --kubeconfig {kubeconfig} --context "$GREY_CLUSTER" --namespace "$GREY_NAMESPACE" \\
  set image "deployment/$GREY_APP" "*=$GREY_IMAGE"
"""


@dataclass(frozen=True)
class Source:
    """An unmodified pipeline. Its name is the file path, plus the line number for a block in the manual."""
    name: str
    text: str


def why_not_run(source: Source) -> str | None:
    """Returns the reason why a pipeline cannot run against simulated clusters on this machine, if there is one."""
    if re.search(r'\bhelm:', source.text):
        return 'Helm needs the OpenAPI schema of a real API server. Run this pipeline against testbed/up'
    if re.search(r'\b(kustomize:|(deploy|gitops): \[)', source.text) and not shutil.which('kubectl'):
        return 'kubectl is not on the PATH'
    return None


def sources() -> list[Source]:
    """All example files and all groovy blocks of the manual. Of identical blocks, only the first is returned."""
    by_text: dict[str, Source] = {}
    for source in (*_example_files(), *_manual_blocks()):
        by_text.setdefault(source.text, source)
    return list(by_text.values())


def _example_files() -> Iterator[Source]:
    for file in sorted((ROOT / 'examples/pipelines').rglob('*Jenkinsfile')):
        yield Source(str(file.relative_to(ROOT)), file.read_text('utf-8'))


def _manual_blocks() -> Iterator[Source]:
    for page in [*sorted(ROOT.glob('README*.md')), *sorted((ROOT / 'docs').rglob('*.md'))]:
        text = page.read_text('utf-8')
        for block in GROOVY_BLOCK.finditer(text):
            line = text.count('\n', 0, block.start()) + 1
            yield Source(f'{page.relative_to(ROOT)}:{line}', textwrap.dedent(block[1]))


def complete(text: str) -> str:
    """Adds the context that a snippet in the manual omits."""
    text = text.replace('sha256:…', 'sha256:' + '1' * 64).replace('params.CHANGE', "'CHG-13'")
    if re.match(r'(metricGate|logGate|trafficShift)\b', text):
        text = (f"canaryBatch(app: 'cart', namespace: 'shop', image: '{IMAGE}', batches: [1, 'rest'],\n"
                f'    traffic: [weights: [10, 100]]) {{\n{text}}}\n')
    if re.search(r'image: image\b', text) and not re.search(r'\bimage = ', text):
        text = f"def image = '{IMAGE}'\n{text}"
    if re.search(r'\bpodExec .*image:', text) and 'canaryBatch' not in text:
        text = f"canaryBatch(app: 'cart', namespace: 'shop', image: '{IMAGE}', batches: [1, 'rest']) {{ }}\n{text}"
    if 'dumpOnFailure' in text:
        # The simulated apps have no liveness probe
        probe = "[name: 'cart', livenessProbe: [httpGet: [port: 8080]]]"
        clusters = ''.join(re.findall(r'clusters: \[.*?], ', text)[:1])
        text = (f"canaryBatch(app: 'cart', namespace: 'shop', {clusters}batches: ['rest'],\n"
                f'    patch: [spec: [template: [spec: [containers: [{probe}]]]]]) {{ }}\n{text}')
    if re.search(r'''\b(sh ['"]|file:|artifact:)''', text) and not re.search(r'\b(node|pipeline) \{', text):
        text = f'node {{\n{text}}}\n'
    if 'topology.example/rack' in text and 'nodeLabels' not in text:
        text = f"node {{ nodeLabels file: 'nodes.csv', columns: ['rack=topology.example/rack'], apply: true }}\n{text}"
    for base in re.findall(r"\bbuildImage\([^)]*type: '(\w+)'", text):
        text = (f"node {{ buildBaseImage(type: '{base}', definition: 'bases/tomcat', tag: '1', registry: 'test',"
                f' release: true) }}\n{text}')
    return text


def without_other_plugins(text: str) -> str:
    """Replaces steps and approvers that need an SCM, the milestone plugin or a user directory with groups."""
    text = re.sub(r'^( *)(checkout scm|milestone \d+)$', r"\1echo '\2'", text, flags=re.M)
    return re.sub(r"'group:[\w-]+'", "'group:authenticated'", text)


def shorten(text: str) -> str:
    """Shortens soaks, holds, sleeps and the measurements of gates."""
    text = re.sub(r"\b(soak|hold): '\d+[mh]'", r"\1: '10s'", text)
    text = re.sub(r"\bsleep time: \d+, unit: '\w+'", "sleep time: 5, unit: 'SECONDS'", text)
    text = re.sub(r", (measure|every|minRequests): '?\w+'?", '', text)
    text = re.sub(r'\b(metricGate|logGate)\((\w+: .*)\)',
                  lambda call: f'{call[1]}({call[2]}, {SHORT_GATES[call[1]]})', text)
    return re.sub(r"\b(metricGate|logGate)\(('[^']*')\)", _shorten_short_form, text)


def _shorten_short_form(call: re.Match[str]) -> str:
    """A short form takes no further argument. It runs as printed for five seconds, then with named arguments."""
    parameter = 'metric' if call[1] == 'metricGate' else 'pattern'
    return (f"try {{ timeout(time: 5, unit: 'SECONDS') {{ {call[0]} }} }}"
            ' catch (org.jenkinsci.plugins.workflow.steps.FlowInterruptedException expected) { };'
            f' {call[1]}({parameter}: {call[2]}, {SHORT_GATES[call[1]]})')


class Pipeline:
    """A pipeline with its own clusters and registries, so that all pipelines can run in one Jenkins at the same time.

    The name of its job is appended to the names of data centres, stages and registries: gd9-a becomes gd9p07-a.
    """

    def __init__(self, source: Source, job: str, is_shortened: bool):
        self.name = source.name
        self.job = job
        self.is_shortened = is_shortened
        # An example names these options in its comment
        self.manifests = re.findall(r'--manifests (\S+)', source.text)
        self.libraries = {Path(path).name + job: ROOT / path for path in re.findall(r'--library (\S+)', source.text)}
        text = complete(source.text)
        code = text + ''.join(file.read_text('utf-8') for library in self.libraries.values()
                              for file in library.rglob('*.groovy'))
        self.asks_for_approval = bool(re.search(r"manualApproval|'ask'", code))
        self.names_clusters = bool(re.search(r'\bclusters?:', code))
        self.builds_images = 'buildBaseImage' in code
        self.registries = self._registries(code) if re.search(r'\b(build(Base)?Image|harborSync)\b', code) else []
        self.clusters = self._clusters(code)
        self.text = self._adapt(text)

    def _registries(self, code: str) -> list[Json]:
        test = {'name': 'test' + self.job}
        copies = [{'name': name + self.job, 'idc': name + self.job, 'upstream': test['name']}
                  for name in ('gd9', 'nh', 'bj1', 'prod') if 'harborSync' in code]
        return [{**registry, 'url': f'http://127.0.0.1:{free_port()}'} for registry in (test, *copies)]

    def _clusters(self, code: str) -> list[Json]:
        names = set(re.findall(r'\b(?:gd9|nh|bj1)-[a-z]\b', code))
        if re.search(r"'(idc|stage):", code):
            names |= {'gd9-a', 'nh-a'}
        settings = {'testEnvironments': {'prefix': 'env-', 'quota': 'pods=30'}} if 'testEnvironment' in code else {}
        return [{'name': self._rename(name), 'context': self._rename(name), 'idc': self._rename(name.split('-')[0]),
                 'labels': {'stage': 'prod' + self.job}, **settings} for name in sorted(names or {'gd9-a'})]

    def _rename(self, text: str) -> str:
        return re.sub(r"\b(gd9|nh|bj1|prod|(?<=registry: ')test|(?<=@Library\(')\w+)\b", rf'\1{self.job}', text)

    def _adapt(self, text: str) -> str:
        text = self._rename(without_other_plugins(shorten(text) if self.is_shortened else text))
        if self.registries:
            text = text.replace('harbor.test.example', self.registries[0]['url'].removeprefix('http://'))
        return text

    def write_library(self, name: str, directory: Path) -> None:
        shutil.copytree(self.libraries[name], directory)
        for file in directory.rglob('*.groovy'):
            file.write_text(self._adapt(file.read_text('utf-8')), 'utf-8')

    def write_workspace(self, directory: Path, kubeconfig: Path) -> None:
        """Writes the files that a checkout and the pipelines' commands would leave."""
        shutil.copytree(ROOT / 'examples', directory / 'examples')
        # A build would look up its base image in a public registry
        for file in (*directory.rglob('*Dockerfile'), *directory.rglob('image.yaml')):
            file.write_text(re.sub(r'^(FROM|from:) \S+', r'\1 scratch', file.read_text('utf-8'), flags=re.M), 'utf-8')
        files = {
            'Jenkinsfile': self.text,
            '.git/HEAD': COMMIT + '\n',
            '.git/config': '[remote "origin"]\n  url = http://127.0.0.1/shop/cart.git\n',
            'bases/tomcat/image.yaml': 'from: scratch\ninto: /app\nentrypoint: [/start]\n'
                                       'files: [{from: start, to: /start, executable: true}]\n',
            'bases/tomcat/start': '',
            'conf/cart.properties': 'currency=EUR\n',
            'nodes.csv': 'node,rack\n' + ''.join(f'{self.clusters[0]["name"]}-node-{number},r{number % 3}\n'
                                                 for number in range(1, 7)),
            'target/sonar/report-task.txt': 'ceTaskId=task-1\n'}
        for path, content in files.items():
            (directory / path).parent.mkdir(parents=True, exist_ok=True)
            (directory / path).write_text(content, 'utf-8')
        for script in ('deploy.sh', 'undo.sh', 'commit.sh'):
            (directory / script).write_text(DEPLOY_SCRIPT.format(kubeconfig=shlex.quote(str(kubeconfig))))
            (directory / script).chmod(0o755)
        for artifact in ('target/cart.jar', 'target/cart.war'):
            with zipfile.ZipFile(directory / artifact, 'w') as archive:
                archive.writestr('index.html', 'cart')

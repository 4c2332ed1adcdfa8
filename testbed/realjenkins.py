"""Runs a real Jenkins and simulated clusters on loopback, for the scripts jenkins-restarts and jenkins-examples.

The environment variable GREY replaces ./grey in the function simulator. KEEP=1 keeps JENKINS_HOME and all logs.
"""
from __future__ import annotations

import base64
import contextlib
import http.cookiejar
import json
import os
import random
import shlex
import shutil
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator, Mapping, Sequence
from pathlib import Path
from typing import Any, TypeVar
from xml.sax.saxutils import escape

ROOT = Path(__file__).resolve().parent.parent
GREY = shlex.split(os.environ.get('GREY', str(ROOT / 'grey')))
TIMEOUT_SECONDS = 600
USERS = ('admin', 'alice', 'bob')
KUBECONFIG_CREDENTIALS = 'kubeconfig'
_PORTS = iter(random.sample(range(10_000, 32_000), 22_000))

T = TypeVar('T')
Json = dict[str, Any]


def log(message: str) -> None:
    print(time.strftime('%H:%M:%S'), message, flush=True)


def check(condition: object, failure: str) -> None:
    if not condition:
        raise SystemExit(f'FAILED: {failure}')


def wait_for(description: str, poll: Callable[[], T | None]) -> T:
    """Returns the first true result of poll. A timeout reports the last error."""
    deadline = time.monotonic() + TIMEOUT_SECONDS
    last_error: Exception | None = None
    while time.monotonic() < deadline:
        try:
            result = poll()
            if result:
                return result
        except (OSError, ValueError) as error:  # a server that is starting refuses connections or returns HTML
            last_error = error
        time.sleep(1)
    raise SystemExit(f'FAILED: waited {TIMEOUT_SECONDS} s for {description}; last error: {last_error}')


def free_port() -> int:
    """Returns a new port each time, below the ephemeral range so that no connection takes it before it is used."""
    for port in _PORTS:
        with socket.socket() as probe, contextlib.suppress(OSError):
            probe.bind(('127.0.0.1', port))
            return port
    raise SystemExit('FAILED: no free port on 127.0.0.1')


@contextlib.contextmanager
def work_directory(prefix: str) -> Iterator[Path]:
    """Yields a temporary directory. From now on SIGTERM exits normally, so that processes and files are cleaned up."""
    signal.signal(signal.SIGTERM, lambda *_: sys.exit('terminated'))
    directory = Path(tempfile.mkdtemp(prefix=prefix))
    try:
        yield directory
    finally:
        if os.environ.get('KEEP'):
            log(f'kept {directory}')
        else:
            shutil.rmtree(directory, ignore_errors=True)


class Process:
    """A command in its own process group, so that a signal also reaches its children."""

    def __init__(self, command: Sequence[str | Path], log_file: Path, environment: Mapping[str, str] | None = None):
        self.log_file = log_file
        with open(log_file, 'ab') as output:
            self.popen = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output,
                                          env={**os.environ, **(environment or {})}, start_new_session=True)

    def wait_for(self, description: str, poll: Callable[[], T | None]) -> T:
        """Like the function wait_for, but fails at once if the process exits."""
        def poll_while_running() -> T | None:
            if self.popen.poll() is not None:
                output = self.log_file.read_text(errors='replace')[-3000:]
                raise SystemExit(f'FAILED: waited for {description}, but the process exited:\n{output}')
            return poll()
        return wait_for(description, poll_while_running)

    def stop(self, signal_number: signal.Signals = signal.SIGKILL) -> None:
        if self.popen.poll() is None:
            os.killpg(self.popen.pid, signal_number)
            self.popen.wait(TIMEOUT_SECONDS)


@contextlib.contextmanager
def simulator(directory: Path, fleet: str, *options: str | Path) -> Iterator[Path]:
    """Runs "grey simulate" for the given content of a fleet.yaml, and yields the path of its kubeconfig."""
    fleet_file = directory / 'fleet.yaml'
    fleet_file.write_text(fleet)
    kubeconfig = directory / 'sim.yaml'
    process = Process([*GREY, 'simulate', fleet_file, *options, '--kubeconfig', kubeconfig], directory / 'clusters.log')
    try:
        process.wait_for('the simulated clusters', lambda: kubeconfig.read_text())
        yield kubeconfig
    finally:
        process.stop()


def kubeconfig_credentials(kubeconfig: Path, credentials_id: str = KUBECONFIG_CREDENTIALS) -> Json:
    """A kubeconfig as an entry of the credentials in Configuration as Code."""
    return {'file': {'scope': 'SYSTEM', 'id': credentials_id, 'fileName': kubeconfig.name,
                     'secretBytes': base64.b64encode(kubeconfig.read_bytes()).decode()}}


class User:
    """An HTTP session of a Jenkins user whose password is the user's name."""

    def __init__(self, url: str, name: str):
        self.url = url
        self.authorization = 'Basic ' + base64.b64encode(f'{name}:{name}'.encode()).decode()
        self.opener = urllib.request.build_opener(
            urllib.request.ProxyHandler({}), urllib.request.HTTPCookieProcessor(http.cookiejar.CookieJar()))

    def get(self, path: str) -> str:
        return self._send(path, None, {})

    def post(self, path: str, **fields: str) -> str:
        crumb = json.loads(self.get('crumbIssuer/api/json'))
        return self._send(path, urllib.parse.urlencode(fields).encode(), {crumb['crumbRequestField']: crumb['crumb']})

    def _send(self, path: str, body: bytes | None, headers: Mapping[str, str]) -> str:
        request = urllib.request.Request(self.url + path, body, {'Authorization': self.authorization, **headers})
        with self.opener.open(request, timeout=60) as response:
            return response.read().decode()


class Jenkins:
    """A Jenkins with its home in the given directory. Leaving the "with" block kills it.

    The installation is a directory with an executable "start HOME PORT [HPI]" that runs Jenkins in the foreground on
    127.0.0.1. Methods that take a job refer to its first run.
    """

    def __init__(self, installation: Path, directory: Path, users: Sequence[str] = USERS):
        self.start_command = installation / 'start'
        self.home = directory / 'home'
        self.home.mkdir()
        self.log_file = directory / 'jenkins.log'
        self.port = free_port()
        self.url = f'http://127.0.0.1:{self.port}/'
        self.users = {name: User(self.url, name) for name in users}
        self.admin = self.users['admin']
        self.environment: dict[str, str] = {}
        self.process: Process | None = None

    def __enter__(self) -> Jenkins:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop(signal.SIGKILL)

    def configure(self, grey_release: Json, credentials: Sequence[Json]) -> None:
        """Writes the Configuration as Code for the next start: the plugin's settings, credentials and users."""
        users = [{'id': name, 'password': name} for name in self.users]
        # JSON is valid YAML
        (self.home / 'jenkins.yaml').write_text(json.dumps({
            'jenkins': {'securityRealm': {'local': {'allowsSignup': False, 'users': users}},
                        'authorizationStrategy': 'loggedInUsersCanDoAnything'},
            'credentials': {'system': {'domainCredentials': [{'credentials': list(credentials)}]}},
            'unclassified': {'location': {'url': self.url}, 'greyRelease': grey_release}}))

    def add_job(self, name: str, script: str, properties: str = '') -> None:
        """Adds a sandboxed Pipeline job, which the next start loads. Its properties are given as XML."""
        job = self.home / 'jobs' / name
        job.mkdir(parents=True)
        (job / 'config.xml').write_text(
            f'<flow-definition><properties>{properties}</properties>'
            '<definition class="org.jenkinsci.plugins.workflow.cps.CpsFlowDefinition"><script>'
            + escape(script) + '</script><sandbox>true</sandbox></definition></flow-definition>', encoding='utf-8')

    def start(self, hpi: Path | None = None) -> None:
        """Starts Jenkins and waits until it responds. A plugin stays installed for later starts."""
        command = [self.start_command, self.home, str(self.port), *([hpi] if hpi else [])]
        self.process = Process(command, self.log_file, self.environment)
        self.process.wait_for('Jenkins to start', lambda: self.admin.get('api/json'))

    def stop(self, signal_number: signal.Signals) -> None:
        if self.process:
            self.process.stop(signal_number)

    def build(self, job: str) -> None:
        self.admin.post(f'job/{job}/build')

    def console(self, job: str) -> str:
        return self.admin.get(f'job/{job}/1/consoleText')

    def result(self, job: str) -> str | None:
        """The result of the run, or None while it is in progress."""
        run = json.loads(self.admin.get(f'job/{job}/1/api/json?tree=building,result'))
        return None if run['building'] else run['result']

    def results(self) -> dict[str, str | None]:
        """Like result, for the last run of every job that has one."""
        jobs = json.loads(self.admin.get('api/json?tree=jobs[name,lastBuild[building,result]]'))['jobs']
        return {job['name']: None if job['lastBuild']['building'] else job['lastBuild']['result']
                for job in jobs if job['lastBuild']}

    def approvals(self, job: str) -> list[Json]:
        try:
            return json.loads(self.admin.get(f'job/{job}/1/grey-approvals/json'))['approvals']
        except urllib.error.HTTPError as error:
            if error.code == 404:  # a run gets this page with its first approval
                return []
            raise

    def open_approval(self, job: str) -> Json | None:
        return next((approval for approval in self.approvals(job) if approval['outcome']['name'] == 'open'), None)

    def approval_on_input_page(self, job: str) -> Json | None:
        """The open approval, once Jenkins' own page for inputs shows it too."""
        approval = self.open_approval(job)
        return approval if approval and approval['id'] in self.admin.get(f'job/{job}/1/input/') else None

    def try_vote(self, job: str, user: str) -> Json | None:
        """Votes yes and returns the approval. Returns None if no approval is open or the user has already voted."""
        approval = self.open_approval(job)
        if not approval or any(vote['person'] == user for vote in approval['votes']):
            return None
        self.users[user].post(f'job/{job}/1/grey-approvals/vote', approval=approval['id'], vote='yes')
        return approval

    def vote(self, job: str, user: str) -> Json:
        """Waits for an approval that the user has not voted on, votes yes and returns the approval."""
        return wait_for(f'{job} to accept the vote of {user}', lambda: self.try_vote(job, user))

    def releases_in_progress(self) -> list[str]:
        return sorted(file.name for file in (self.home / 'grey-release').glob('*.xml'))

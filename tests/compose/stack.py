"""Runs commands against a temporary Compose project."""

import os
import subprocess
import time
from collections.abc import Callable
from pathlib import Path

SERVICES = ("chat-api", "admin-api", "sms-notifier")
# A text that was interrupted by a crash is resent after three and a half minutes.
TIMEOUT_S = 300
POLL_INTERVAL_S = 0.3

# The stack's .env: the demo's settings, and those that the tests need.
ENV_FILE = Path("target/test-compose.env").absolute()
SETTINGS = {
    **dict(line.split("=", 1) for line in Path("deploy/demo.env").read_text().splitlines() if line[:1].isupper()),
    "TIME_ZONE": "America/Chicago",
    # Let one client start hundreds of chats, and send a separate text for each so that they can be counted.
    "DESKBELL__CHAT_API__CONVERSATIONS_PER_IP_PER_HOUR": "0",
    "DESKBELL__NOTIFIER__CHAT_TEXTS_PER_10_MIN": "0",
    "DESKBELL__NOTIFIER__SEGMENTS_PER_SECOND": "50",
    "DESKBELL__BACKUP__S3_ENDPOINT": "http://s3:8333",
    "DESKBELL__BACKUP__S3_ACCESS_KEY": "deskbell",
    "DESKBELL__BACKUP__S3_SECRET_KEY": "for/tests+only",
}

# Real credentials, from the shell or from .env, must never reach the test's containers.
_INHERITED = ("PATH", "HOME", "XDG_", "DOCKER_", "DESKBELL_VERSION", "EDGE_SUBNET")
ENVIRONMENT = {
    **{name: value for name, value in os.environ.items() if name.startswith(_INHERITED) or name.endswith("_IMAGE")},
    "COMPOSE_PROJECT_NAME": "deskbell-try",
    "COMPOSE_FILE": "docker-compose.yml:tests/compose/overrides.yml",
    "COMPOSE_ENV_FILES": str(ENV_FILE),
    "COMPOSE_PROFILES": "demo",
}


def write_env(**changes: str) -> None:
    """Replaces the changes of the previous call."""
    lines = [f"{name}={value}\n" for name, value in {**SETTINGS, **changes}.items()]
    ENV_FILE.parent.mkdir(exist_ok=True)
    ENV_FILE.write_text("".join(lines))


def run(*command: str, check: bool = True) -> str:
    result = subprocess.run(
        command, env=ENVIRONMENT, stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=3600, check=False
    )
    if check and result.returncode:
        raise OSError(f"{' '.join(command)} failed:\n{result.stdout}{result.stderr}")
    return result.stdout.strip()


def compose(*arguments: str, check: bool = True) -> str:
    return run("docker", "compose", *arguments, check=check)


def sql(query: str) -> list[str]:
    return compose("exec", "-T", "postgres", "psql", "--username=deskbell", "-Atc", query).splitlines()


def containers(*services: str) -> list[str]:
    return compose("ps", "--quiet", *services).split()


def up(*arguments: str) -> None:
    run("deploy/up.sh", "--no-build", *arguments)


def scale(replicas: int) -> None:
    compose("up", "--detach", *(f"--scale={service}={replicas}" for service in SERVICES))


def remove() -> None:
    compose("--profile=demo", "--profile=s3", "down", "--volumes")


def start_s3(folder: Path) -> None:
    ENVIRONMENT.update(S3_FOLDER=str(folder), S3_USER=str(os.getuid()))
    compose("up", "--detach", "s3")
    # The test file that doctor writes also creates the bucket.
    doctor = ("run", "--rm", "--no-deps", "-T", "backup", "doctor")
    wait_until("the bucket works", lambda: "accepts backups" in compose(*doctor, check=False))


def wait_until(description: str, condition: Callable[[], object]) -> None:
    """Ignores failed requests and commands until the deadline."""
    deadline, cause = time.monotonic() + TIMEOUT_S, None
    while time.monotonic() < deadline:
        try:
            if condition():
                return
        except OSError as error:
            cause = error
        time.sleep(POLL_INTERVAL_S)
    raise AssertionError(f"timed out waiting until {description}\n{compose('logs', '--tail=15')}") from cause

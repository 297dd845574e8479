"""Uses docker-compose.yml as an operator would. The classes run in alphabetical order, on one stack."""

import hashlib
import json
import platform
import re
import secrets
import shutil
import tempfile
import threading
import unittest
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime
from pathlib import Path
from zoneinfo import ZoneInfo

import samples
import stack
from client import BUSINESS, OWNER, Client, new_id
from stack import SERVICES, compose, containers, run, sql, wait_until


def setUpModule() -> None:
    stack.write_env()
    unittest.addModuleCleanup(stack.remove)
    stack.remove()
    stack.up()


class StackTest(unittest.TestCase):
    client: Client

    @classmethod
    def setUpClass(cls) -> None:
        cls.client = Client()


class Configuration(StackTest):
    def setUp(self) -> None:
        self.addCleanup(self.apply)

    def apply(self, **changes: str) -> None:
        stack.write_env(**changes)
        stack.up()

    def replicas(self) -> list[int]:
        return [len(containers(service)) for service in SERVICES]

    def retention_days(self) -> object:
        return Client().admin("GET", "health").get("chat_retention_days")

    def test_replica_counts_survive_an_upgrade(self) -> None:
        self.assertEqual(self.replicas(), [1, 1, 1])
        self.apply(CHAT_API_REPLICAS="", SMS_NOTIFIER_REPLICAS="3")
        self.assertEqual(self.replicas(), [2, 1, 3])
        compose("up", "--detach", "--force-recreate", "--no-deps", *SERVICES)
        self.assertEqual(self.replicas(), [2, 1, 3])

    def test_env_overrides_only_the_settings_that_it_names(self) -> None:
        self.assertEqual(self.retention_days(), 0)
        self.apply(DESKBELL__RETENTION__CONVERSATIONS_DAYS="30", DESKBELL__BACKUP__STORE="none")
        self.assertEqual(self.retention_days(), 30)
        self.assertIn("off-site backups are turned off", str(Client().admin("GET", "health")).lower())
        # deskbell.toml chooses JSON logs.
        self.assertIn("level", json.loads(compose("logs", "--no-log-prefix", "--tail=1", "admin-api")))

    def test_mistake_is_named_before_any_container_changes(self) -> None:
        running = containers()
        for name, value, message in (
            ("DESKBELL__RETENTION__CONVERSATION_DAYS", "0", "did you mean DESKBELL__RETENTION__CONVERSATIONS_DAYS"),
            ("DESKBELL__RETENTION__CONVERSATIONS_DAYS", "a month", "DESKBELL__RETENTION__CONVERSATIONS_DAYS"),
            ("BUSINESS_NAME", "Joe's #1 Plumbing", "cut this short: BUSINESS_NAME"),
            ("ADMIN_PASSWORD", "maple-otter-Kettle$ecret", "cut this short: ADMIN_PASSWORD"),
            ("OWNER_PHONE_NUMBER", "+1 415 055 2671", "OWNER_PHONE_NUMBER"),
        ):
            with self.assertRaisesRegex(OSError, message):
                self.apply(**{name: value, "RUST_LOG": "debug"})
            self.assertCountEqual(containers(), running)

    def test_misspelled_name_does_not_stop_a_plain_up(self) -> None:
        stack.write_env(DESKBELL__RETENTION__CONVERSATIONS_DAYS="31", DESKBELL__RETENTION__AUDIT_DAY="1")
        compose("up", "--detach")
        self.assertEqual(self.retention_days(), 31)
        self.assertEqual(len(containers("backup")), 1)
        self.assertIn("did you mean DESKBELL__RETENTION__AUDIT_DAYS?", compose("logs", "check-settings"))

    def test_env_file_option_is_the_file_that_is_checked(self) -> None:
        with tempfile.NamedTemporaryFile("w", prefix="other ", suffix=".env") as other:
            print(stack.ENV_FILE.read_text(), "OWNER_PHONE_NUMBR=+14155552679", sep="", file=other, flush=True)
            with self.assertRaisesRegex(OSError, "did you mean OWNER_PHONE_NUMBER"):
                stack.up("--env-file", other.name)

    def test_changed_owner_number_replaces_the_old_one(self) -> None:
        self.apply(OWNER_PHONE_NUMBER="+14155552679", ADMIN_API_REPLICAS="2")
        client = Client()
        client.start_chat("Moved")
        client.wait_for_text("Moved", "+14155552679")
        self.assertNotIn("Moved", client.owner_texts())
        self.assertEqual(sql("SELECT action FROM audit WHERE actor = 'server settings'"), ["recipient.update"])

    def test_database_password_can_change(self) -> None:
        self.apply(POSTGRES_PASSWORD="another1")
        client = Client()
        client.start_chat("Rotated")
        client.wait_for_text("Rotated")


class DailyUse(StackTest):
    def test_replies_reach_the_customer(self) -> None:
        chat = self.client.start_chat("Ada")
        self.client.wait_for_text("Ada")
        # Other tests leave nameless callers, who could also be Ada. A misspelled name always gets the same question.
        self.client.twilio("POST", "inbound", {"from": OWNER, "body": "Aida: We can come at noon."})
        self.client.wait_for_text("no customer named")
        self.client.twilio("POST", "inbound", {"from": OWNER, "body": "Ada"})
        wait_until("the text arrives", lambda: "at noon" in str(self.client.customer("GET", chat, "messages")))
        self.client.admin("POST", f"{chat.path}/messages", {"client_message_id": new_id(), "body": "On my way."})
        self.assertIn("On my way.", str(self.client.customer("GET", chat, "messages")))

    def test_customer_text_and_missed_call_notify_the_owner(self) -> None:
        twilio = self.client.twilio
        twilio("POST", "inbound", {"from": "+14155550151", "to": BUSINESS, "body": "Do you install sinks?"})
        self.client.wait_for_text("install sinks")
        call = twilio("POST", "calls", {"from": "+14155550152", "to": BUSINESS})
        forwarded = twilio("GET", "calls")["calls"][-1]
        self.assertEqual(forwarded["to"], OWNER)
        twilio("POST", f"calls/{forwarded['sid']}", "ring_out")
        if twilio("POST", f"calls/{call['sid']}", {"say": "My drain is slow"})["status"] != "completed":
            twilio("POST", f"calls/{call['sid']}", "hang_up")
        self.client.wait_for_text("(Missed call) My drain is slow")

    def test_deleted_queue_is_named_and_repaired(self) -> None:
        compose("exec", "-T", "rabbitmq", "rabbitmqctl", "delete_queue", "--vhost=deskbell", "sms-notifier.events")
        self.client.wait_for_health("docker compose restart rabbitmq")
        self.client.start_chat("Queued")
        compose("restart", "rabbitmq")
        self.client.wait_for_text("Queued")
        self.client.wait_for_health("The message queue is running")

    def test_doctor_can_fix_webhooks(self) -> None:
        # It reports the localhost URLs as failures.
        report = compose("exec", "-T", "sms-notifier", "deskbell", "doctor", "--fix", check=False)
        self.assertIn("No Twilio settings were changed", report)
        self.assertIn("ok    Incoming calls", report)

    def test_large_attachments_fit_the_memory_limits(self) -> None:
        files = {"photo": samples.photo(6000, 4000), "voice": samples.VOICE, "video": samples.video(60)}
        for kind, content in files.items():
            chat, file_id = self.client.start_chat_with_file(kind, kind, content), new_id()
            reply = {"client_message_id": new_id(), "body": "", "files": [{"id": file_id, "kind": kind}]}
            self.client.admin("POST", f"{chat.path}/messages", reply)
            self.client.admin("PUT", f"{chat.path}/files/{file_id}", content)
            received, sent = self.client.download_files(chat.path)
            self.assertTrue(received and received == sent and (kind != "video" or sent == content), kind)
        states = run("docker", "inspect", "--format={{.RestartCount}},{{.State.OOMKilled}}", *containers())
        self.assertEqual(set(states.split()), {"0,false"})

    def test_server_limits_fit_the_stack(self) -> None:
        [pool_size] = re.findall(r"pool_size = (\d+)", Path("deploy/deskbell.toml").read_text())
        self.assertGreater(int(sql("SHOW max_connections")[0]), int(pool_size) * len(SERVICES) * 5)
        watermark = compose("exec", "-T", "rabbitmq", "rabbitmqctl", "eval", "vm_memory_monitor:get_memory_limit().")
        limit = run("docker", "inspect", "--format={{.HostConfig.Memory}}", *containers("rabbitmq"))
        self.assertLess(int(watermark), int(limit))

    def test_time_zones_work_without_system_files(self) -> None:
        self.assertEqual(self.client.admin("GET", "notifications/settings")["local_time_zone"], "America/Chicago")
        self.client.start_chat("Zoe")
        for zone in ("Asia/Kathmandu", "Australia/Sydney", "America/Chicago"):
            self.client.change_settings(time_zone=zone)
            chat = self.client.admin("GET", "export/chats?format=json")[0]
            started = datetime.fromisoformat(chat["started_at"][:19] + "+00:00").astimezone(ZoneInfo(zone))
            self.assertEqual(chat["started_local"], f"{started:%F %T}")


class Failover(StackTest):
    ARRIVAL_INTERVAL_S = 0.5
    CHATS_BETWEEN_DISRUPTIONS = 10

    def setUp(self) -> None:
        self.names: list[str] = []
        self.stop = threading.Event()

    def test_every_chat_is_stored_and_texted_once(self) -> None:
        self.client.change_settings(daily_cap_segments=5000, types=["new_chat"])
        arrivals = threading.Thread(target=self.send_chats)
        arrivals.start()
        try:
            self.survive(lambda: stack.scale(3))
            self.survive(lambda: run("docker", "kill", *(containers(service)[0] for service in SERVICES)))
            self.survive(lambda: stack.scale(1))
            self.survive(lambda: compose("restart", "postgres"))
            self.survive(lambda: compose("restart", "rabbitmq"))
        finally:
            self.stop.set()
            arrivals.join()
        self.assertCountEqual(sql("SELECT name FROM conversations WHERE name LIKE 'Load%'"), self.names)
        try:
            wait_until("every chat is texted", lambda: set(self.texted()) == set(self.names))
        except AssertionError as error:
            raise AssertionError(self.describe_untexted()) from error
        wait_until("nothing is left to send", lambda: self.client.admin("GET", "health")["unsettled"] == 0)
        self.assertCountEqual(self.texted(), self.names)
        print(f"{len(self.names)} chats", end=" ", flush=True)

    def survive(self, disruption: Callable[[], object]) -> None:
        disruption()
        later = f"Load{len(self.names) + self.CHATS_BETWEEN_DISRUPTIONS}"
        wait_until("texts resume", lambda: later in self.texted())

    def texted(self) -> list[str]:
        return re.findall(r"Load\d+", self.client.owner_texts())

    def describe_untexted(self) -> str:
        names = ",".join(set(self.names) - set(self.texted()))
        deliveries = sql(
            "SELECT to_json(d) FROM deliveries d JOIN conversations c ON c.id = d.conversation_id"
            f" WHERE c.name = ANY('{{{names}}}')"
        )
        return "\n".join([f"not texted: {names}", *deliveries])

    def send_chats(self) -> None:
        with ThreadPoolExecutor(60) as customers:
            while not self.stop.wait(self.ARRIVAL_INTERVAL_S):
                self.names.append(f"Load{len(self.names)}")
                customers.submit(self.send_with_retries, self.names[-1])

    def send_with_retries(self, name: str) -> None:
        ids = {"client_message_id": new_id(), "visitor_token": secrets.token_urlsafe(32)}
        wait_until("the chat is accepted", lambda: self.client.start_chat(name, **ids))


class Recovery(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(tempfile.mkdtemp(prefix="deskbell backups "))
        self.addCleanup(shutil.rmtree, self.folder)

    def test_backup_restores_in_place_and_on_a_new_server(self) -> None:
        stack.scale(2)
        client, backup, video = Client(), str(self.folder / "monday"), samples.video(1)
        chat = client.start_chat_with_file("Before", "video", video)
        token = client.admin("POST", "tokens", {"name": "Scheduler", "role": "agent", "days": 30})
        fired = {"email": "fired@example.com", "name": "Fired", "role": "admin", "password": secrets.token_hex(16)}
        fired_id = client.admin("POST", "users", fired)["id"]
        run("deploy/backup.sh", backup)
        chats = sql("SELECT id FROM conversations")

        client.start_chat("After")
        client.twilio("POST", "inbound", {"from": OWNER, "to": BUSINESS, "body": "That will be $450"})
        client.admin("DELETE", f"tokens/{token['id']}")
        client.twilio("POST", "inbound", {"from": "+14155550153", "to": BUSINESS, "body": "STOP"})
        client.admin("POST", f"{chat.path}/block", {})
        client.admin("PATCH", f"users/{fired_id}", {"active": False})
        summary = run("deploy/restore.sh", backup)
        self.assertIn("- fired@example.com stays disabled.", summary)
        self.assertNotIn("?column?", summary)
        self.assertEqual(sql("SELECT user_id FROM sessions"), [])
        self.assertEqual(sql("SELECT name, status FROM conversations WHERE is_blocked"), ["Before|closed"])
        self.assertCountEqual(sql("SELECT id FROM conversations"), chats)
        self.assertEqual(sql("SELECT address FROM silenced"), ["+14155550153"])
        self.assertEqual(sql("SELECT id FROM api_tokens"), [])
        self.assertEqual(len(containers(*SERVICES)), 6)
        client.wait_for_text('May not have been sent: "That will be $450"')
        self.assertEqual(sql("SELECT id FROM messages WHERE body LIKE '%$450'"), [])
        self.assert_working(Client())

        stack.remove()
        self.assertIn("no database to replace", run("deploy/restore.sh", backup))
        client = Client()
        # The script suggests this command if no admin is left.
        compose("exec", "-T", "admin-api", "deskbell", "admin", "create", "new@example.com")
        self.assertCountEqual(sql("SELECT id FROM conversations"), chats)
        self.assertTrue(client.download_files(chat.path) == [video])
        self.assert_working(client)

    def test_backup_precedes_an_upgrade_that_migrates(self) -> None:
        self.assertNotIn("Backing up", run("deploy/up.sh", "--no-build"))
        running = containers(*SERVICES)
        # This migration is safe to repeat.
        sql("DELETE FROM __diesel_schema_migrations WHERE version = '20270105000008'")

        failing_tool = self.folder / "sha256sum"
        failing_tool.write_text("#!/bin/sh\nexit 1\n")
        failing_tool.chmod(0o755)
        with self.assertRaisesRegex(OSError, "the backup failed"):
            run("env", f"PATH={self.folder}:{stack.ENVIRONMENT['PATH']}", "deploy/up.sh", "--no-build")
        self.assertCountEqual(containers(*SERVICES), running)

        (backup,) = re.findall(r"Wrote (.+) \(", run("deploy/up.sh", "--no-build"))
        self.addCleanup(shutil.rmtree, backup)
        self.assertIn("Restored", run("deploy/restore.sh", backup))
        self.assert_working(Client())

    def test_nightly_backup_is_automatic_and_restores(self) -> None:
        client, video = Client(), samples.video(1)
        chat = client.start_chat_with_file("Nightly", "video", video)
        # Seven older backups, and none for today.
        compose("stop", "backup")
        self.in_backups("rm -r deskbell-*; for day in 1 2 3 4 5 6 7; do : >deskbell-2020-01-0$day.dump; done")
        sql("UPDATE settings SET value = '{\"created_at\": \"2020-01-07T03:00:00Z\"}' WHERE section = 'nightly_backup'")
        client.wait_for_health("docker compose logs backup")
        compose("start", "backup")
        client.wait_for_health("The last backup is less than an hour old")
        dates = list(self.nightly_backups())
        self.assertEqual((len(dates), dates[0]), (7, "2020-01-02"))

        # The next backup shares its attachments with this one.
        compose("stop", "backup")
        self.in_backups(f"for end in dump dump.files; do mv deskbell-{dates[-1]}.$end deskbell-2020-01-08.$end; done")
        compose("start", "backup")
        wait_until("today's backup exists", lambda: self.in_backups(f"ls deskbell-{dates[-1]}.dump"))
        self.assertEqual(set(self.in_backups("stat --format=%h *.files/*").split()), {"2"})

        # A clock that ran ahead doesn't make a backup the latest.
        self.in_backups(": >deskbell-2099-01-01.dump")
        client.start_chat("Lost")
        compose("run", "--rm", "-T", "files-shell", "rm files/*")
        with self.assertRaisesRegex(OSError, "data is unchanged"):
            run("deploy/restore.sh", "--nightly", "--backup", "2020-01-07")
        self.assertIn(f"Restored the nightly backup of {dates[-1]}", run("deploy/restore.sh", "--nightly"))
        client = Client()
        self.assertEqual(sql("SELECT name FROM conversations WHERE name IN ('Nightly', 'Lost')"), ["Nightly"])
        self.assertTrue(client.download_files(chat.path) == [video])
        self.assertEqual(len(containers("backup")), 1)
        self.assert_working(client)

    def test_lost_database_keeps_its_backups(self) -> None:
        client, video = Client(), samples.video(1)
        chat = client.start_chat_with_file("Survivor", "video", video)
        date = self.back_up_again()
        chats = sql("SELECT id FROM conversations")
        self.assertRegex(self.nightly_backups()[date], rf"^{len(chats)} chats? \(latest\)$")
        compose("cp", "backup:/var/lib/deskbell-backups/.", str(self.folder))

        self.lose_database()
        with self.assertRaisesRegex(OSError, "migrate"):
            compose("up", "--detach", "--wait")
        with self.assertRaisesRegex(OSError, "deploy/restore.sh --nightly"):
            stack.up()
        run("deploy/restore.sh", "--nightly")
        self.assertCountEqual(sql("SELECT id FROM conversations"), chats)

        self.lose_database()
        stack.up("--start-over")
        self.assert_working(Client())
        wait_until("the new database is backed up", lambda: date in self.nightly_backups())
        [earlier] = [name for name in self.nightly_backups() if "/" in name]
        run("deploy/restore.sh", "--nightly", "--backup", earlier)
        self.assertCountEqual(sql("SELECT id FROM conversations"), chats)

        compose("run", "--rm", "-T", "files-shell", "rm files/*")
        run("deploy/restore.sh", str(self.folder / f"deskbell-{date}.dump"))
        self.assertTrue(Client().download_files(chat.path) == [video])
        self.in_backups("rm -r earlier-*")

    def back_up_again(self) -> str:
        """Replaces every nightly backup with a new one, and returns its date."""
        compose("stop", "backup")
        self.in_backups("rm -rf deskbell-*")
        compose("start", "backup")
        wait_until("there is a backup", self.nightly_backups)
        [date] = self.nightly_backups()
        return date

    def lose_database(self) -> None:
        compose("rm", "--stop", "--force", "postgres")
        run("docker", "volume", "rm", f"{stack.ENVIRONMENT['COMPOSE_PROJECT_NAME']}_postgres")

    def nightly_backups(self) -> dict[str, str]:
        """What --list says about each backup, by name."""
        lines = run("deploy/restore.sh", "--nightly", "--list").splitlines()
        return dict(line.split(maxsplit=1) for line in lines)

    def in_backups(self, script: str) -> str:
        shell = ("--workdir=/var/lib/deskbell-backups", "--entrypoint=sh", "backup", "-euc", script)
        return compose("run", "--rm", "--no-deps", "-T", *shell)

    def test_damaged_backup_changes_nothing(self) -> None:
        client, backup, sqlite = Client(), self.folder / "monday", self.folder / "copy.sqlite"
        run("deploy/backup.sh", str(backup))
        chat = client.start_chat("Kept")
        (backup / "files.tar").write_bytes(b"")
        sqlite.write_bytes(b"SQLite format 3\0, truncated")
        for path, message in ((backup, "damaged"), (sqlite, "data is unchanged"), (self.folder, "isn't a backup")):
            with self.assertRaisesRegex(OSError, message):
                run("deploy/restore.sh", str(path))
        self.assertEqual(client.admin("GET", chat.path)["name"], "Kept")

    @unittest.skipIf(platform.machine() == "aarch64", "conda-forge has no SeaweedFS for this platform")
    def test_offsite_backup_survives_the_loss_of_every_volume(self) -> None:
        client = Client()
        client.start_chat_with_file("Offsite", "photo", samples.photo(600, 400))
        stack.write_env(DESKBELL__BACKUP__STORE="s3://backups")
        self.addCleanup(stack.write_env)
        stack.start_s3(self.folder)
        self.addCleanup(compose, "rm", "--stop", "--force", "s3")
        before = self.contents(client)
        stack.up()
        Client().wait_for_health("off-site backup is less than an hour old")
        self.assertIn("Uploaded and verified", run("deploy/backup.sh", "--upload"))

        stack.remove()
        stack.start_s3(self.folder)
        self.assertIn("/000001-", run("deploy/restore.sh", "s3://backups", "--list"))
        run("deploy/restore.sh", "s3://backups")
        with self.assertRaisesRegex(OSError, "no unfinished download"):
            run("deploy/restore.sh", "--downloaded")
        client = Client()
        self.assertEqual(self.contents(client), before)
        self.assert_working(client)

    def contents(self, client: Client) -> list[str]:
        """Every chat, its messages from people, and the checksums of its attachments."""
        chats = sql("SELECT id, name FROM conversations ORDER BY id")
        from_people = "author IN ('visitor', 'agent') AND auto IS NULL"
        messages = sql(f"SELECT id, body FROM messages WHERE {from_people} ORDER BY id")
        with_files = sql("SELECT DISTINCT conversation_id FROM files WHERE conversation_id IS NOT NULL ORDER BY 1")
        files = [
            f"{chat}|{hashlib.sha256(file).hexdigest()}"
            for chat in with_files
            for file in client.download_files(f"conversations/{chat}")
        ]
        return [*chats, *messages, *files]

    def test_sqlite_backup_restores_even_without_a_database(self) -> None:
        release = Path("tests/releases/1.0.0")
        shutil.copy(release / "deskbell.sqlite", self.folder / "copy.sqlite")
        shutil.copytree(release / "files", self.folder / "copy.sqlite.files")
        stack.remove()
        compose("up", "--detach", "--wait", "postgres")
        sql("ALTER ROLE deskbell PASSWORD 'from another .env'")
        compose("exec", "-T", "postgres", "dropdb", "--username=deskbell", "deskbell")
        run("deploy/restore.sh", str(self.folder / "copy.sqlite"))
        client = Client(json.loads((release / "login.json").read_text()))
        [chat_id] = sql("SELECT conversation_id FROM files WHERE media_type IS NOT NULL LIMIT 1")
        originals = [file.read_bytes() for file in (self.folder / "copy.sqlite.files").iterdir()]
        self.assertTrue(client.download_files(f"conversations/{chat_id}")[0] in originals)
        self.assert_working(client)

    def assert_working(self, client: Client) -> None:
        name = f"Restored{secrets.randbelow(1000)}"
        client.start_chat_with_file(name, "video", samples.video(1))
        client.wait_for_text(name)

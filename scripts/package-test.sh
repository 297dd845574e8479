#!/usr/bin/env bash
# Installs the `make package` output in a minimal Debian system, sends a chat with a photo, then reinstalls and purges
# it. Needs root. Uses the host's Debian release and mirror unless SUITE and MIRROR are set.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "$1" >&2; exit 1; }
suite=${SUITE:-$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)}
base=target/package-test/$suite
root=target/package-test/root

if [ "${1:-}" != isolated ]; then
  [ "$(id -u)" -eq 0 ] || fail "This test requires root. Run it with sudo."
  compgen -G 'target/package/*.deb' >/dev/null || fail "No package found. Run: make package"
  mkdir -p $root
  if [ ! -d "$base" ]; then
    command -v debootstrap >/dev/null || fail "debootstrap is required. Run: apt-get install debootstrap"
    # shellcheck disable=SC2016 # Expanded by apt.
    mirror=${MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' "Codename: $suite" | sed -n 1p)}
    [ -n "$mirror" ] || fail "No mirror found for Debian $suite. Run apt-get update, or set SUITE and MIRROR."
    echo "Creating a minimal Debian $suite system. Later runs will reuse it."
    rm -rf "$base.new"
    unshare --mount debootstrap --variant=minbase --include=adduser,ca-certificates,iproute2,systemd \
      "$suite" "$base.new" "$mirror" >"$base.log" || fail "debootstrap failed: see $base.log"
    mv "$base.new" "$base"
  fi
  # Separate namespaces avoid port conflicts and clean up mounts and processes on any exit.
  exec unshare --mount --net --pid --fork --kill-child scripts/package-test.sh isolated
fi
# PID 1 in a namespace only receives signals it has handlers for.
trap 'exit 1' INT TERM

in_chroot() { env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin chroot $root "$@"; }
unit_setting() { sed -n "s/^$1=//p" $root/usr/lib/systemd/system/deskbell.service; }
get() { curl --silent --fail --noproxy '*' --max-time 5 "$@"; }
responds_with() { # responds_with URL TEXT
  [[ $(get "$1") == *"$2"* ]]
}
check() { # check DESCRIPTION COMMAND…
  "${@:2}" || fail "$(tail -n 20 $root/tmp/*.log)"$'\n'"FAILED: $1"
  echo "ok: $1"
}
eventually() { # eventually COMMAND…
  local deadline=$((SECONDS + 30))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || return 1
    sleep 0.2
  done
}
not() { ! "$@"; }
settings=/etc/deskbell/deskbell.env
checksums() { in_chroot sha256sum "$@" /var/lib/deskbell/deskbell.sqlite; }

mount -t tmpfs -o mode=755 tmpfs $root
cp -a "$base/." $root
mount -t proc proc $root/proc
in_chroot ip link set lo up
cp target/package/*.deb $root/tmp/deskbell.deb
touch $root/tmp/deskbell.log

check 'the package installs' in_chroot dpkg --install /tmp/deskbell.deb
check 'the systemd unit is valid' test -z "$(in_chroot systemd-analyze verify deskbell.service 2>&1 | tee $root/tmp/verify.log)"
check 'the service is enabled' in_chroot systemctl --quiet is-enabled deskbell
check 'settings and data are private' \
  test "$(in_chroot stat --printf '%U:%G %a ' $settings /var/lib/deskbell)" = 'root:deskbell 640 deskbell:deskbell 700 '

chat=127.0.0.1:18300 admin=127.0.0.1:18301 notifier=127.0.0.1:18302 twilio=127.0.0.1:18303
for setting in OWNER_PHONE_NUMBER=+14155552671 TWILIO_ACCOUNT_SID=AC00000000000000000000000000000000 TWILIO_AUTH_TOKEN=token \
  TWILIO_PHONE_NUMBER=+15005550006 TWILIO_API_BASE_URL=http://$twilio \
  CHAT_API_BIND=$chat ADMIN_API_BIND=$admin SMS_NOTIFIER_BIND=$notifier; do
  sed -i -e "/^${setting%%=*}=/d" -e "1i $setting" $root$settings
done
in_chroot env TWILIO_SIM_BIND=$twilio TWILIO_SIM_AUTH_TOKEN=token /usr/lib/deskbell/twilio-sim &>$root/tmp/twilio.log &
read -ra command < <(unit_setting ExecStart)
in_chroot start-stop-daemon --start --background --output /tmp/deskbell.log --make-pidfile --pidfile /run/deskbell.pid \
  --chuid "$(unit_setting User)" --chdir "$(unit_setting WorkingDirectory)" --startas "${command[0]}" -- "${command[@]:1}"

for service in $chat $admin; do check "$service becomes ready" eventually responds_with "$service/readyz" ok; done
check 'the admin panel is not a placeholder' responds_with $admin/ '<div id="root">'
check 'the widget is served' get --output /dev/null $chat/widget.js
check 'the widget is not a placeholder' not responds_with $chat/widget.js 'built without'
check 'a chat with a photo is accepted' scripts/send-photo.sh http://$chat 'My sink drips.'
check 'the text arrives' eventually responds_with $twilio/control/messages 'My sink drips'
check 'the service stops in time' in_chroot start-stop-daemon --stop --pidfile /run/deskbell.pid --retry "TERM/$(unit_setting TimeoutStopSec)"
check 'root can create a backup' in_chroot deskbell backup /tmp/copy.sqlite
check 'root can restore the backup' in_chroot deskbell restore /tmp/copy.sqlite
check "the service still owns the database" test "$(in_chroot stat --format %U /var/lib/deskbell/deskbell.sqlite)" = deskbell

before=$(checksums $settings)
in_chroot systemctl --quiet disable deskbell
check 'the package reinstalls' in_chroot dpkg --install /tmp/deskbell.deb
check 'settings and data are unchanged' test "$(checksums $settings)" = "$before"
check 'a disabled service stays disabled' not in_chroot systemctl --quiet is-enabled deskbell

before=$(checksums)
check 'the package is purged' in_chroot dpkg --purge deskbell
check 'the settings are removed' test ! -e $root/etc/deskbell
check 'the data is kept' test "$(checksums)" = "$before"
echo "everything passed"

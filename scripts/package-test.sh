#!/usr/bin/env bash
# Boots a minimal Debian system, and takes the `make package` output from installation to a delivered text over HTTPS.
# Then upgrades, reinstalls, and purges it. Needs root. Uses the host's Debian release and mirror unless SUITE and MIRROR are set.
set -euo pipefail
cd "$(dirname "$0")/.."

fail() { echo "$1" >&2; exit 1; }
suite=${SUITE:-$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)}
base=target/package-test/$suite-bootable
root=target/package-test/root

if [ "${1:-}" != isolated ]; then
  [ "$(id -u)" -eq 0 ] || fail "This test requires root. Run it with sudo."
  compgen -G 'target/package/*.deb' >/dev/null || fail "No package found. Run: make package"
  command -v systemd-nspawn >/dev/null || fail "systemd-nspawn is required. Run: apt-get install systemd-container"
  mkdir -p $root
  if [ ! -d "$base" ]; then
    command -v debootstrap >/dev/null || fail "debootstrap is required. Run: apt-get install debootstrap"
    # shellcheck disable=SC2016 # Expanded by apt.
    mirror=${MIRROR:-$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' "Codename: $suite" | sed -n 1p)}
    [ -n "$mirror" ] || fail "No mirror found for Debian $suite. Run apt-get update, or set SUITE and MIRROR."
    echo "Creating a minimal Debian $suite system. Later runs will reuse it."
    rm -rf "$base.new"
    unshare --mount debootstrap --variant=minbase --include=adduser,ca-certificates,dbus,iproute2,systemd \
      "$suite" "$base.new" "$mirror" >"$base.log" || fail "debootstrap failed: see $base.log"
    # The test has no network, so `deskbell setup` installs Caddy from APT's cache.
    chroot "$base.new" apt-get install --yes --download-only caddy >>"$base.log" || fail "Couldn't download Caddy: see $base.log"
    mv "$base.new" "$base"
  fi
  # Separate namespaces avoid port conflicts and clean up mounts and processes on any exit.
  exec unshare --mount --net --pid --fork --mount-proc --kill-child scripts/package-test.sh isolated
fi
# PID 1 in a namespace only receives signals it has handlers for.
trap 'exit 1' INT TERM

on_server() { env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin nsenter --target "$init" --all "$@"; }
get() { curl --silent --fail --noproxy '*' --max-time 45 "$@"; }
responds_with() { # responds_with URL TEXT
  [[ $(get "$1") == *"$2"* ]]
}
check() { # check DESCRIPTION COMMAND…
  "${@:2}" || fail "$(on_server journalctl --no-pager --lines 30; cat $output)"$'\n'"FAILED: $1"
  echo "ok: $1"
}
eventually() { # eventually COMMAND…
  local deadline=$((SECONDS + 60))
  until "$@"; do
    [ $SECONDS -lt $deadline ] || return 1
    sleep 0.2
  done
}
not() { ! "$@"; }
has_booted() { init=$(pgrep --parent "$container" --exact systemd) && on_server test -S /run/dbus/system_bus_socket; }
setup() { on_server deskbell setup "$@" &>$output; }
printed() { grep --quiet --fixed-strings -- "$1" $output; }
setup_fails_with() { # setup_fails_with TEXT ARGUMENT…
  ! setup "${@:2}" && printed "$1"
}
api() { # api METHOD PATH [JSON]
  get --cookie $cookies --cookie-jar $cookies --request "$1" ${3:+--json "$3"} --output $output "$desk/api/v1$2"
}
api_returns() { api GET "$1" && printed "$2"; }
upgrade() { on_server env "$@" dpkg --install /deskbell.deb &>$output; }
main_pid() { on_server systemctl show --value --property MainPID deskbell; }
checksums() { on_server sha256sum "$@" /var/lib/deskbell/deskbell.sqlite; }

settings=/etc/deskbell/deskbell.env
connections=/var/lib/deskbell/connections.json
caddyfile=$root/etc/caddy/Caddyfile
output=/run/output
cookies=/run/cookies
# Caddy signs certificates for .localhost names itself, and curl resolves them without DNS.
domain=example.localhost
chat=https://chat.$domain
desk=https://office.$domain
export CURL_CA_BUNDLE=$PWD/$root/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt

mount -t tmpfs tmpfs /run
mount -t tmpfs -o mode=755 tmpfs $root
cp -a "$base/." $root
cp target/package/*.deb $root/deskbell.deb
touch $output
chroot $root ip link set lo up
systemd-nspawn --quiet --boot --register=no --keep-unit --link-journal=no --resolv-conf=off --console=passive --directory $root &
container=$!
eventually has_booted || fail "The test system didn't boot."

check 'the package installs' on_server dpkg --install /deskbell.deb
check 'the systemd unit is valid' test -z "$(on_server systemd-analyze verify deskbell.service 2>&1 | tee $output)"
check 'the service is enabled' on_server systemctl --quiet is-enabled deskbell
check 'the service starts' eventually responds_with 127.0.0.1:8081/readyz ok

check 'setup lists missing DNS records' setup_fails_with "Name: chat.$domain" $domain
check 'the settings are still the defaults' on_server cmp $settings /usr/share/deskbell/deskbell.env
echo "127.0.0.1 localhost chat.$domain office.$domain" >>$root/etc/hosts

on_server systemd-run --quiet --unit other-server --setenv TWILIO_SIM_BIND=127.0.0.1:80 /usr/lib/deskbell/twilio-sim
eventually responds_with 127.0.0.1:80 Phones
check 'setup leaves another web server alone' setup_fails_with "$desk/ to 127.0.0.1:8081" $domain --desk office.$domain
on_server systemctl stop other-server

(eventually test -s "$CURL_CA_BUNDLE" && cat "$CURL_CA_BUNDLE" >>$root/etc/ssl/certs/ca-certificates.crt) &
check 'setup installs and configures Caddy' setup "https://www.$domain/" --simulator
check 'Caddy restarts after a crash' on_server sh -c 'systemctl show caddy | grep -qx Restart=on-failure'
check 'a rerun keeps the chosen hostname' printed "$desk/setup#"
code=$(sed -n 's/.*setup#//p' $output)
check 'the setup link works' api POST /setup \
  '{"code": "'"$code"'", "business_name": "Acme", "name": "Sam", "email": "sam@example.com", "password": "four words in a row"}'
api POST /notifications/recipients '{"name": "Sam", "phone": "+14155552671", "role": "owner", "verified": true}'
check 'Twilio connects' api PUT /connections/twilio \
  '{"credentials": {"account_sid": "AC00000000000000000000000000000000", "auth_token": "trial"}, "phone_number": "+15005550006"}'
check 'the services restart' eventually api_returns /connections '"revision":1'
check 'the webhooks are set' api POST /connections/twilio/webhooks
check 'settings and data are private' test "$(on_server stat --printf '%U:%G %a ' $settings /var/lib/deskbell $connections)" = \
  'root:deskbell 640 deskbell:deskbell 700 deskbell:deskbell 600 '

check 'the admin panel is not a placeholder' responds_with $desk/ '<div id="root">'
check 'the widget is served' get --output /dev/null $chat/widget.js
check 'the widget is not a placeholder' not responds_with $chat/widget.js 'built without'
on_server systemctl stop deskbell
on_server systemd-run --quiet --on-active=2 --timer-property=AccuracySec=1 systemctl start deskbell
check 'a page request outlasts a restart' get --output /dev/null $chat/widget.js
check 'a chat with a photo is accepted' scripts/send-photo.sh $chat 'My sink drips.'
check 'the text arrives' eventually responds_with 127.0.0.1:8090/control/messages 'My sink drips'

printf 'http://shop.localhost {\n\trespond "My shop"\n}\n' >$caddyfile
on_server systemctl reload caddy
check 'setup asks before changing a custom Caddyfile' setup_fails_with 'import /etc/caddy/deskbell.caddy' $domain --simulator
echo 'import /etc/caddy/deskbell.caddy' >>$caddyfile
check 'setup ends the trial' setup $domain
check 'no setup link is printed once there is an admin' not printed 'setup#'
check 'the other site still works' responds_with http://shop.localhost 'My shop'
check "the simulator's token isn't used with Twilio" api_returns /connections '"account_sid":null'

on_server systemctl stop deskbell
check 'the service stops in time' not on_server systemctl --quiet is-failed deskbell
check 'root can create a backup' on_server deskbell backup /tmp/copy.sqlite
check 'root can restore the backup' on_server deskbell restore /tmp/copy.sqlite
check "the service still owns the database" test "$(on_server stat --format %U /var/lib/deskbell/deskbell.sqlite)" = deskbell

# Without its schema version, the installed package looks like an earlier release. Its backups are on a full disk.
on_server sh -c 'rm /usr/share/deskbell/schema-version && systemctl start deskbell
  install -d /var/lib/deskbell/backups && mount -t tmpfs -o size=4k,uid=deskbell tmpfs /var/lib/deskbell/backups'
running=$(main_pid)
check 'an upgrade with no room for its backup is refused' not upgrade
check 'the refusal names a way to go on' printed 'DESKBELL__BACKUP__DAYS=0 apt install'
check 'the installed release keeps running' test "$(main_pid)" = "$running"
check 'that way works' upgrade DESKBELL__BACKUP__DAYS=0
check 'the new release runs' eventually responds_with 127.0.0.1:8081/readyz ok
on_server rm /usr/share/deskbell/schema-version
echo 'DESKBELL__BACKUP__DAYS="0" # I use snapshots' >>$root$settings
check "someone who turned backups off isn't stopped" upgrade
sed --in-place '$d' $root$settings
on_server sh -c 'rm /usr/share/deskbell/schema-version && systemctl stop deskbell && umount /var/lib/deskbell/backups'
on_server chown deskbell: /var/lib/deskbell/backups
check 'an upgrade with room goes ahead' upgrade

before=$(checksums $settings $connections)
on_server systemctl --quiet disable deskbell
check 'the package reinstalls' on_server dpkg --install /deskbell.deb
check 'settings and data are unchanged' test "$(checksums $settings $connections)" = "$before"
check 'a disabled service stays disabled' not on_server systemctl --quiet is-enabled deskbell

before=$(checksums)
check 'the package is purged' on_server dpkg --purge deskbell
check 'the settings are removed' test ! -e $root/etc/deskbell
check 'the saved accounts are removed' test ! -e $root$connections
check 'the data is kept' test "$(checksums)" = "$before"
check "Caddy's configuration is still valid" on_server systemctl reload caddy
echo "everything passed"

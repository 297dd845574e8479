#!/usr/bin/env bash
# Builds a Debian package, a tarball, and their checksums in target/package. Set PROGRAMS=folder to use prebuilt
# deskbell and twilio-sim binaries.
set -euo pipefail
cd "$(dirname "$0")/.."

command -v dpkg-shlibdeps >/dev/null || { echo "dpkg-shlibdeps is required. Run: apt-get install dpkg-dev" >&2; exit 1; }
if [ -z "${PROGRAMS:-}" ]; then
  # Avoid packaging stale web assets from an earlier commit.
  scripts/web.sh
  cargo build --release --locked --bins --package deskbell --package deskbell-twilio-sim
fi
bin_dir=${PROGRAMS:-${CARGO_TARGET_DIR:-target}/release}
program=$bin_dir/deskbell
[ -x "$program" ] || { echo "$program isn't executable. Set PROGRAMS to the directory that contains deskbell, or unset it." >&2; exit 1; }
version=$("$program" --version | cut -d ' ' -f 2)
arch=$(dpkg --print-architecture)

umask 022
out=target/package
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
rm -rf $out
mkdir -p $out

deb=$work/deb
install -D -t "$deb/usr/lib/deskbell" "$program" "$bin_dir/twilio-sim"
install -D -t "$deb/usr/bin" deploy/debian/deskbell
install -D -t "$deb/DEBIAN" deploy/debian/{postinst,prerm,postrm}
schema_version=$(basename "$(printf '%s\n' crates/store/migrations/sqlite/2* | tail -n 1)" | sed 's/_.*//; s/-//g')
sed "s/@SCHEMA_VERSION@/$schema_version/" deploy/debian/preinst | install /dev/stdin "$deb/DEBIAN/preinst"
install -D -m 644 /dev/stdin "$deb/usr/share/deskbell/schema-version" <<<"$schema_version"
install -D -m 644 -t "$deb/usr/lib/systemd/system" deploy/debian/deskbell.service
install -D -m 644 -t "$deb/usr/share/deskbell" deploy/debian/deskbell.env
install -D -m 644 .env.example "$deb/usr/share/doc/deskbell/env.example"
install -m 644 -t "$deb/usr/share/doc/deskbell" docs/*.md CHANGELOG.md
install -D -m 644 LICENSE "$deb/usr/share/doc/deskbell/copyright"
# dpkg-shlibdeps requires debian/control, even if it's empty.
install -D /dev/null "$work/debian/control"
libraries=$(env -C "$work" dpkg-shlibdeps -O deb/usr/lib/deskbell/{deskbell,twilio-sim})
# dpkg sorts 1.2.0~rc.1 before 1.2.0, and 1.2.0-rc.1 after it.
deb_version=${version/-/\~}
sed -e "s/@VERSION@/$deb_version/; s/@ARCH@/$arch/; s/@LIBRARIES@/${libraries#*=}/" \
  -e "s/@SIZE@/$(du -sk --apparent-size "$deb/usr" | cut -f 1)/" deploy/debian/control >"$deb/DEBIAN/control"
# GitHub renames an asset with a tilde, which then no longer matches SHA256SUMS.
dpkg-deb --root-owner-group -Zzstd -z9 --build "$deb" "$out/deskbell_${version}_$arch.deb"

name=deskbell-$version-linux-$arch
install -D -t "$work/$name" "$program" "$bin_dir/twilio-sim"
install -m 644 -t "$work/$name" LICENSE deploy/debian/deskbell.env
install -m 644 .env.example "$work/$name/env.example"
sed -i 's|/usr/share/doc/deskbell/||' "$work/$name/deskbell.env"
# The tarball has no wrapper script to set the config path.
sed 's|^ExecStart=.*|Environment=DESKBELL_CONFIG=/etc/deskbell/deskbell.env\nExecStart=/usr/local/bin/deskbell|' \
  deploy/debian/deskbell.service >"$work/$name/deskbell.service"
tar --create --gzip --owner=0 --group=0 --file "$out/$name.tar.gz" --directory "$work" "$name"

cd $out
sha256sum deskbell* | tee SHA256SUMS

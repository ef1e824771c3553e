#!/usr/bin/env bash
# Installs the Debian packages that CI and the release tier need. Requires root.
#   scripts/test/system-packages.sh ci | release
set -euo pipefail

ci=(postgresql strace chromium chromium-headless-shell iproute2 iptables haproxy curl jq procps git gh time openssl)
ci+=(python3-{setuptools,wheel,venv,yaml,cryptography})
release=("${ci[@]}" postfix nginx apache2 libapache2-mod-auth-openidc prometheus systemd socat pgbouncer)
release+=(python3-{aiosmtpd,pip} buildah debootstrap musl-tools)
case "${1:-}" in
  ci) wanted=("${ci[@]}") ;;
  release) wanted=("${release[@]}") ;;
  *) echo "usage: $0 ci | release" >&2; exit 2 ;;
esac
[ "$(id -u)" = 0 ] || { echo "These tests need root, because they install Debian packages and create network namespaces." >&2; exit 1; }

missing=()
for package in "${wanted[@]}"; do
  [ "$package" != postgresql ] || ! compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || continue
  [ "$(dpkg-query --show --showformat '${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
done
[ "${#missing[@]}" -gt 0 ] || exit 0

# The tests start their own servers, so the packages must neither configure nor start any.
export DEBIAN_FRONTEND=noninteractive
mkdir -p /etc/postgresql-common
[ -e /etc/postgresql-common/createcluster.conf ] || echo "create_main_cluster = false" >/etc/postgresql-common/createcluster.conf
[[ ${missing[*]} != *postfix* ]] || echo "postfix postfix/main_mailer_type select No configuration" | debconf-set-selections
if [ ! -e /usr/sbin/policy-rc.d ]; then
  trap 'rm -f /usr/sbin/policy-rc.d' EXIT
  printf '#!/bin/sh\nexit 101\n' >/usr/sbin/policy-rc.d
  chmod +x /usr/sbin/policy-rc.d
fi
echo "Installing ${missing[*]}"
apt-get update -qq
log=$(apt-get install -y -qq --no-install-recommends "${missing[@]}" 2>&1) || { echo "$log" >&2; exit 1; }

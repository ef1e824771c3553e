#!/usr/bin/env bash
# Boots the systemd of this Debian as a machine of its own, for commands that change one: it has its own processes, network and control groups, and a
# copy of the files, of which what it writes is only in memory. PostgreSQL has no database cluster, as after ./cluster and ./test, which install it so.
#   unshare --mount machine.sh DIRECTORY
# DIRECTORY is an empty one to work in. Prints the id of the machine's first process. All of the machine ends with that one.
set -euo pipefail
directory=$1

if [ "${2:-}" != inside ]; then
  mount -t cgroup2 cgroup "$directory"
  parent="$directory$(sed -n 's/^0:://p' /proc/self/cgroup)"
  group="$parent/approvals-machine-$$"
  mkdir "$group"
  echo $$ >"$group/cgroup.procs"
  unshare --mount --pid --net --uts --ipc --cgroup --fork --kill-child "$0" "$directory" inside || true
  echo $$ >"$parent/cgroup.procs"
  find "$group" -depth -type d -exec rmdir {} \;
  exit
fi

# The id that this process, which becomes the first one, has outside.
read -r id _ </proc/self/stat

mount -t tmpfs machine "$directory"
root="$directory/root"
mkdir "$root" "$directory/written" "$directory/work"
mount -t overlay machine -o "lowerdir=/,upperdir=$directory/written,workdir=$directory/work" "$root"
mount -t proc proc "$root/proc"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t cgroup2 cgroup "$root/sys/fs/cgroup"
mount -t tmpfs -o mode=755 run "$root/run"
mount -t tmpfs -o mode=755 dev "$root/dev"
mkdir "$root/dev/pts"
mount -t devpts -o newinstance,ptmxmode=0666,mode=620,gid=5 devpts "$root/dev/pts"
ln -s pts/ptmx "$root/dev/ptmx"
mkdir -m 1777 "$root/dev/shm"
for device in null zero full random urandom tty; do
  touch "$root/dev/$device"
  mount --bind "/dev/$device" "$root/dev/$device"
done
ln -s null "$root/dev/console"
ln -s /proc/self/fd "$root/dev/fd"

mkdir "$root/before"
cd "$root"
pivot_root . before
umount -l /before
rmdir /before

rm -rf /etc/postgresql/15/main /var/lib/postgresql/15/main
# At boot, systemd would empty /tmp. That takes seconds, and would remove a repository that was cloned there.
mkdir -p /etc/tmpfiles.d
ln -sf /dev/null /etc/tmpfiles.d/tmp.conf
# The packages are installed already, so apt-get only says whether they could be.
printf 'APT::Get::Simulate "true";\nAcquire::Retries "0";\n' >/etc/apt/apt.conf.d/99machine

ip link set lo up
hostname approvals
echo "$id"
export container=machine
exec /lib/systemd/systemd --unit=basic.target --show-status=0 </dev/null >/dev/null 2>&1

#!/usr/bin/env bash
# Installs actionlint, Airflow, NumPy, PowerShell, Vault, Temporal, Helm, Terraform, OpenTofu, nginx, sqlite3 and a Kubernetes API server
# from conda-forge for the release tier. The tests look for them in the same cache folder.
set -euo pipefail
cache="${XDG_CACHE_HOME:-$HOME/.cache}/approvals"

provide() {
  local program=$1
  shift
  [ ! -x "$cache/$program/bin/$program" ] || return 0
  command -v micromamba >/dev/null || { echo "Install micromamba, which this script needs to install $program." >&2; return 1; }
  micromamba create --quiet --yes --prefix "$cache/$program" --override-channels --channel conda-forge "$@"
}

provide actionlint actionlint=1.7.12
# Airflow 3.1.8 depends on a version of SQLAlchemy-Utils that fails to import with SQLAlchemy 2.1.
provide airflow apache-airflow=3.1.8 python=3.12 "sqlalchemy<2.1"
provide python python=3.12 numpy=2.3 pandas=2.3 matplotlib-base=3.10
# Ubuntu 22.04 has 3.37.
provide sqlite3 sqlite=3.37.1
provide pwsh powershell=7.6.6
provide vault vault=2.0.1
provide temporal temporalio-cli=1.7.0
provide helm kubernetes-helm=4.2.0
provide terraform terraform=1.15.5 terraform-provider-local=2.9.0 terraform-provider-random=3.9.0
provide tofu opentofu=1.11.5
# Debian's nginx is too old for the "sticky" directive.
provide nginx nginx=1.30.0
provide kube-apiserver kubernetes-server=1.34.3 etcd=3.4.16

#!/usr/bin/env bash
# Applies the first generation of this configuration in a temporary folder, and prints the JSON plan for the second.
# Usage: plan.sh PROGRAM PROVIDER_FOLDER. Run it in a network namespace that has only loopback.
set -euo pipefail
program=$1
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cp -r "$(dirname "$0")/." "$folder"
cd "$folder"
export CHECKPOINT_DISABLE=1 HOME="$folder"

# The providers are installed under the name of Terraform's registry, which is not OpenTofu's default.
cat >providers.tf <<'END'
terraform {
  required_providers {
    local  = { source = "registry.terraform.io/hashicorp/local" }
    random = { source = "registry.terraform.io/hashicorp/random" }
  }
}
END
# OpenTofu has no actions.
[ "$(basename "$program")" = terraform ] || rm action.tf

"$program" init -input=false -plugin-dir="$2" >&2
"$program" apply -input=false -auto-approve -var generation=1 >&2
"$program" plan -input=false -var generation=2 -out=tfplan >&2
"$program" show -json tfplan

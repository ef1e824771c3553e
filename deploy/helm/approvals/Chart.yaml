apiVersion: v2
name: approvals
description: A self-hosted approval gate for pipelines, workflows, and AI agents.
type: application
# ./package sets both fields to the release version.
version: 0.0.0
appVersion: latest
kubeVersion: ">=1.27.0-0"

# The rules for the OpenAPI document. OpenApiLintTests applies them.
extends:
  - recommended-strict
telemetry: "off"
rules:
  # These two fields are optional, and no client depends on them.
  info-license: "off"
  tag-description: "off"
  # The WebSocket stream succeeds with 101.
  operation-2xx-response: "off"

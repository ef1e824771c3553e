FreezeSpec:
  description: The parameters for starting or planning a [freeze](../rules/freezes.md).
  fields:
    reason: The explanation that everyone sees in a banner, up to 500 characters.
    policies: The names of 1 to 200 policies whose requests to hold. If omitted, the freeze is not limited to any policies.
    except: The names of up to 200 policies whose requests are not held. Cannot be combined with `policies`.
    environments: Holds only the requests in these environments, with or without a service. A policy must have each environment.
    services: Holds only the deployments of these services. A name can end with `*`.
    from: The start of the freeze, as an RFC 3339 timestamp. If omitted or in the past, the freeze starts immediately.
    until: The end of the freeze, as an RFC 3339 timestamp after its start. If omitted, the freeze lasts until an operator lifts it.

FreezeView:
  description: A period in which the covered requests are not approved, and their actions cannot start.
  fields:
    id: The ID that you use to lift the freeze.
    reason: The explanation that everyone sees in a banner.
    active: Whether the freeze is currently in force. False for a planned freeze.
    policies: The names of the policies whose requests are held. If null, the freeze is not limited to any policies.
    except: The names of the policies whose requests are not held.
    environments: Only the requests in these environments are held. Null sets no limit.
    services: Only the deployments of these services are held. Null sets no limit.
    from: The time at which the freeze takes effect.
    until: The time at which the freeze expires. Null if the freeze lasts until an operator lifts it.
    createdBy: The operator who started or planned the freeze.
    scheduleId: The ID of the schedule that planned the freeze. Null for a freeze that does not repeat.
    warnings: >-
      Messages about environments and services that match nothing, and about covered policies whose `validForMs` is too short for a request
      to outlast the freeze. Empty except in the response that starts the freeze.

FreezeList:
  description: A list of freezes.
  fields:
    items: The current and planned freezes.

FreezeScheduleSpec:
  description: The parameters for a [freeze that repeats every week](../rules/freezes.md#freeze-every-weekend).
  fields:
    reason: The explanation that everyone sees in a banner, up to 500 characters.
    policies: The names of 1 to 200 policies whose requests to hold. If omitted, the schedule is not limited to any policies.
    except: The names of up to 200 policies whose requests are not held. Cannot be combined with `policies`.
    environments: Holds only the requests in these environments, with or without a service. A policy must have each environment.
    services: Holds only the deployments of these services. A name can end with `*`.
    timeZone: >-
      The time zone of `weekly`: `UTC` or an Area/Location name, such as `Europe/Berlin`. If a clock change skips or repeats a time, the
      longer freeze applies.
    weekly: The 1 to 14 parts of the week to freeze. Spans that overlap or adjoin become one freeze.

WeeklySpanSpec:
  description: A part of every week. It can cross the end of the week.
  fields:
    from: The day and local time at which the freeze takes effect, such as `fri 16:00`.
    until: The day and local time at which the freeze expires, such as `mon 08:00`. Must differ from `from`.

FreezeScheduleView:
  description: A weekly schedule. The server stores its occurrences as ordinary freezes, at least eight weeks ahead.
  fields:
    id: The ID that you use to remove the schedule.
    reason: The explanation that everyone sees in a banner.
    policies: The names of the policies whose requests are held. If null, the schedule is not limited to any policies.
    except: The names of the policies whose requests are not held.
    environments: Only the requests in these environments are held. Null sets no limit.
    services: Only the deployments of these services are held. Null sets no limit.
    timeZone: The IANA time zone of `weekly`.
    weekly: The parts of the week that are frozen.
    next: The current occurrence, or else the next one. Null if all planned occurrences were lifted.
    warnings: >-
      Messages about environments and services that match nothing, and about covered policies whose `validForMs` is too short for a request
      to outlast a freeze. Only operators get them.
    createdBy: The operator who created the schedule.

WeeklySpanView:
  description: A part of every week that is frozen.
  fields:
    from: The day and local time at which the freeze takes effect, such as `fri 16:00`.
    until: The day and local time at which the freeze expires, such as `mon 08:00`.

FreezeScheduleList:
  description: A list of freeze schedules.
  fields:
    items: The schedules, oldest first.

ReleaseList:
  description: A preview of the requests that lifting a freeze would release.
  fields:
    items: Up to 100 requests that would be approved, or whose actions could start. People's decisions come first.
    total: The number of requests that would be released, including requests that do not fit in `items`.
    notices: >-
      One list of messages for each entry in `items`, in the same order. The messages describe related events, such as a newer request.
    note: An explanation of which other freezes still apply, and which approvals the preview leaves out, as text for people.

Hold:
  description: A delay of a request's approval, or of the start of an approved action.
  fields:
    kind: Whether a freeze or a start time causes the delay.
    reason: The operator's explanation of the freeze. Null for a start time.
    until: >-
      The time at which the hold expires, including freezes that follow without a gap. Null if the hold lasts until an operator lifts the
      freeze.
    ready: Whether the request has all the approvals that it needs.

HoldKind:
  description: >-
    The cause of a hold: `freeze` for an operator's freeze, or `start-time` for the request's `notBefore`.

ExemptBody:
  description: The parameters for exempting a request from the current freezes. The request still needs its votes.
  fields:
    reason: An explanation of why the request cannot wait, up to 4,000 characters.
    revision: >-
      The `revision` of the request that you reviewed. If the current revision differs, the API returns 412. If omitted, the revision is not
      checked.

Exemption:
  description: An exemption of one request from the freezes that covered it at the time.
  fields:
    by: The operator who granted the exemption.
    reason: The operator's explanation. Null after an erasure.
    freezes: The IDs of the freezes that the request is exempt from. Other freezes still apply.
    at: The time at which the exemption was granted.

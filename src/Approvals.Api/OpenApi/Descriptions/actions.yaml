StartBody:
  description: The options for [starting an approved action](../reference/starting.md#start-the-action).
  fields:
    reportsResult: >-
      Whether you will report a result. If true, newer runs in the concurrency group wait until you report it. Defaults to `false`.
    claim: Whether the start prevents other runs from starting. Send `false` for a step that may be replayed. Defaults to `true`.

ResultBody:
  description: The result of an approved action. Only the requester can report a result, once per attempt.
  fields:
    outcome: Whether the action `succeeded` or `failed`. A failure notifies the voters and the initiator.
    exitCode: The exit code of the process, as a signed or unsigned 32-bit integer.
    message: >-
      Details in plain text, up to 2,000 characters. Remove secrets first, because the API and the audit log contain the message unmasked.
    link: The `http` or `https` URL of the run or its log.

ReportedResult:
  description: The requester's report of an approved action's result. The server does not verify the report.
  fields:
    outcome: Whether the action succeeded or failed.
    exitCode: The exit code of the process. Null if none was reported.
    message: Details in plain text. Null if none were reported, and after an erasure.
    link: The URL of the run or its log. Null if none was reported, and after an erasure.
    at: The time at which the result was reported.

ResultOutcome:
  description: Whether the approved action `succeeded` or `failed`, according to the requester.

ReleaseBody:
  description: The parameters for freeing a concurrency group from a run that died without reporting a result.
  fields:
    running: The ID of the request whose run holds the group. The waiting request has this ID in `running`.
    reason: An explanation of how you know that the run has stopped, up to 4,000 characters.
    revision: &revision >-
      The `revision` of the request that you reviewed. If the current revision differs, the API returns 412. If omitted, the revision is not
      checked.

RedeemBody:
  description: The parameters for [exchanging an approval for a token](../integrate/redeem.md).
  fields:
    audience: >-
      The system that the token is for. Both the request's policy version and the latest version must list this value in `audiences`.
    contextHash: >-
      The hash of the context that you are about to act on. If the approved hash differs, the API returns 409 `context-mismatch`. If
      omitted, the context is not checked.

TokenView:
  description: A short-lived OpenID Connect token that proves an approval.
  fields:
    token: A JWT signed with RS256. Anyone who has the token can use it until it expires, so keep it out of logs.
    expiresAt: The time at which the token expires. A token lasts at most 5 minutes, and never beyond the approval's `validUntil`.

CancelBody:
  description: The options for cancelling a pending request.
  fields:
    reason: An explanation to record in `decision.reason`, up to 4,000 characters.
    revision: *revision

RevokeBody:
  description: The parameters for permanently revoking an approval. A revocation does not stop an action that is already running.
  fields:
    reason: An explanation for everyone who received the decision, up to 4,000 characters.
    revision: *revision

Revocation:
  description: The record of an approval's revocation.
  fields:
    by: The user or service that revoked the approval.
    reason: The explanation that was given. Null after an erasure.
    reasonCode: >-
      `withdrawn` if the waiting client revoked its own approval. Otherwise absent.
    at: The time of the revocation.

EraseBody:
  description: The parameters for permanently erasing the content of a decided request.
  fields:
    reason: An explanation of up to 4,000 characters. The reason stays in the audit log, so do not include personal data.
    revision: *revision

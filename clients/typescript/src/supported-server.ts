import { isRecord } from "./canonical-json.js";
import { ApprovalsError } from "./errors.js";

const message =
  "The server is older than version 0.8.0, which this client requires. Upgrade the server, or use a client of the server's version.";

class ServerTooOldError extends ApprovalsError {
  override get outcomeUnknown(): boolean {
    return false;
  }
}

/** Throws for the response of a server that is too old. Each approval of a supported server has the member `deployment`. */
export function requireSupportedServer(response: unknown): void {
  if (!isRecord(response)) return;
  const isApproval = "id" in response && "title" in response && "status" in response;
  if (!isApproval) {
    [response["approval"], response["items"], response["results"]].flat().forEach(requireSupportedServer);
  } else if (!("deployment" in response)) {
    throw new ServerTooOldError(message, null, { code: "server-too-old" });
  }
}

import { describeHold, describeRejection } from "./check.js";
import type { Approval } from "./contracts.js";
import type { ApprovalsError } from "./errors.js";
import type { Exchange } from "./exchange.js";
import { logLine } from "./log-text.js";
import { pathOf } from "./paths.js";
import { WaitNotice } from "./wait-notice.js";

/** Tells the user about comments and freezes while one call waits for a decision. */
export class RequestWatch {
  private readonly exchange: Exchange;
  private readonly id: string;
  private readonly signal: AbortSignal | undefined;
  private readonly notice = new WaitNotice();
  private commentsSeen = 0;
  private wasPending: boolean;

  /** The last version that was read. A request in its first version waits for people, and has no comments. */
  version = 1;

  constructor(exchange: Exchange, id: string, signal: AbortSignal | undefined, wasPending: boolean) {
    this.wasPending = wasPending;
    this.exchange = exchange;
    this.id = id;
    this.signal = signal;
  }

  /** The response for a pending request has no body, so the request is read if its version has changed. */
  async onPending(headers: Headers): Promise<void> {
    this.wasPending = true;
    const version = Number(/\d+/.exec(headers.get("ETag") ?? "")?.[0] ?? 0);
    if (version <= this.version) return;
    const { body } = await this.exchange.inTurn<Approval>({ path: pathOf(this.id), signal: this.signal });
    this.version = version;
    if (body) this.printComments(body);
    if (body?.hold?.kind !== "freeze") return;
    this.notice.print(`${describeRejection(body)}The approval of "${body.title}" is on hold ${describeHold(body.hold)}`);
  }

  /** Prints each comment once, except the requester's own. A call that never had to wait prints none. */
  printComments({ comments = [], requester }: Approval): void {
    if (!this.wasPending) return;
    for (const { by, text } of comments.slice(this.commentsSeen)) {
      this.commentsSeen++;
      if (by !== requester) console.error(logLine(`Comment from ${by}: ${text}`));
    }
  }

  /** A wait fails with `frozen` if the freeze began after the decision. */
  onFailure({ code, message }: ApprovalsError): void {
    if (code === "frozen") this.notice.print(message);
  }
}

import { describeHold } from "./check.js";
import type { Approval } from "./contracts.js";
import type { ApprovalsError } from "./errors.js";
import type { Exchange } from "./exchange.js";
import { pathOf } from "./paths.js";
import { WaitNotice } from "./wait-notice.js";

/** Tells the user when a freeze delays the decision that one call waits for. */
export class FreezeWatch {
  private readonly exchange: Exchange;
  private readonly id: string;
  private readonly signal: AbortSignal | undefined;
  private readonly notice = new WaitNotice();

  /** The ETag of the last version that was read. A request in its first version waits for people. */
  private seen = '"1"';

  constructor(exchange: Exchange, id: string, signal: AbortSignal | undefined) {
    this.exchange = exchange;
    this.id = id;
    this.signal = signal;
  }

  /** The response for a pending request has no body, so the request is read if its version has changed. */
  async onPending(headers: Headers): Promise<void> {
    const tag = headers.get("ETag");
    if (tag === null || tag === this.seen) return;
    const { body } = await this.exchange.inTurn<Approval>({ path: pathOf(this.id), signal: this.signal });
    this.seen = tag;
    if (body?.hold?.kind === "freeze") this.notice.print(`The approval of "${body.title}" is on hold ${describeHold(body.hold)}`);
  }

  /** A wait fails with `frozen` if the freeze began after the decision. */
  onFailure({ code, message }: ApprovalsError): void {
    if (code === "frozen") this.notice.print(message);
  }
}

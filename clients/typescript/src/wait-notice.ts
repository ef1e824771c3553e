/** Tells the user what one call waits for, and does not repeat itself. */
export class WaitNotice {
  private last: string | undefined;

  print(reason: string): void {
    if (reason !== this.last) console.error(reason);
    this.last = reason;
  }
}

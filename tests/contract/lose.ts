/** Simulates a browser that closes its databases, as Safari does in the background. */

/** `idle`: before a request. `stored` and `not-stored`: during a write, whose end is not reported. */
export type Loss = 'idle' | 'stored' | 'not-stored'

/** The next `times` writes of this page lose their connection. */
export function loseNext(loss: Loss, times = 1): void {
  const real = Object.getOwnPropertyDescriptor(IDBDatabase.prototype, 'transaction')!
  let left = times
  const begin = function (this: IDBDatabase, ...asked: Parameters<IDBDatabase['transaction']>): IDBTransaction {
    if (asked[1] !== 'readwrite') return real.value.apply(this, asked)
    if (--left === 0) Object.defineProperty(IDBDatabase.prototype, 'transaction', real)
    if (loss === 'idle') this.close()
    const transaction: IDBTransaction = real.value.apply(this, asked)
    hideOutcome(transaction, this)
    if (loss === 'not-stored') Object.defineProperty(transaction, 'commit', { value: () => transaction.abort() })
    return transaction
  }
  Object.defineProperty(IDBDatabase.prototype, 'transaction', { configurable: true, writable: true, value: begin })
}

/** Reports the transaction as aborted by a lost connection, however it really ends. */
function hideOutcome(transaction: IDBTransaction, database: IDBDatabase): void {
  const lost = new DOMException('Connection to Indexed Database server lost', 'UnknownError')
  const listen = transaction.addEventListener.bind(transaction)
  const addListener = (type: string, listener: () => void): void => {
    if (type === 'complete') return
    const gone = (): void => {
      database.close()
      Object.defineProperty(transaction, 'error', { configurable: true, value: lost })
      listener()
    }
    for (const end of type === 'abort' ? ['complete', 'abort'] : []) listen(end, gone)
    if (type !== 'abort') listen(type, listener)
  }
  Object.defineProperty(transaction, 'addEventListener', { value: addListener })
}

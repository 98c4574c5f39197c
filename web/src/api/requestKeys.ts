import { newId } from '../ui/newId'

// The second click of a double click may come after the answer to the first.
const answeredMillis = 1500
// Somebody who got no answer presses the button again, perhaps after the server has restarted.
const unansweredMillis = 10 * 60_000

interface Sending { key: string, until: number, isAnswered: boolean, prepared?: Promise<void> }
const recentRequests = new Map<string, Sending>()

const describe = (value: unknown) => (value instanceof Blob ? [value.size, value instanceof File && [value.name, value.lastModified]] : value)
const describeBody = (body: unknown) =>
  JSON.stringify(body instanceof FormData ? [...body].map(([name, value]) => [name, describe(value)]) : describe(body))

/** Drops expired keys and those of answered requests. After another write, a repeated request counts as new, because it may correct what that write changed. */
export function forgetAnswered(except?: string) {
  for (const [request, { until, isAnswered }] of recentRequests) if (until < performance.now()
    || (isAnswered && request !== except)) recentRequests.delete(request)
}

/** Gives a POST its `Idempotency-Key`. The same request has the same key until it is answered, so the server does it only once. */
export function keyRequest(path: string, body: unknown) {
  const request = `${path} ${describeBody(body)}`
  forgetAnswered(request)
  const sending = recentRequests.get(request) ?? { key: newId(), until: performance.now() + unansweredMillis, isAnswered: false }
  recentRequests.set(request, sending)
  return {
    key: sending.key,
    /** Runs the preparation once for all repeats of the request. If the preparation throws, the next attempt runs it again. */
    once(prepare: () => Promise<void>) {
      return sending.prepared ??= prepare().catch((stopped: unknown) => {
        recentRequests.delete(request)
        throw stopped
      })
    },
    answered() {
      if (!sending.isAnswered) Object.assign(sending, { isAnswered: true, until: performance.now() + answeredMillis })
    },
  }
}

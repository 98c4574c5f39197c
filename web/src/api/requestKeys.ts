import { newId } from '../ui/newId'

// The second click of a double click may come after the answer to the first.
const afterAnswer = 1500
// Somebody who got no answer presses the button again, perhaps after the server has restarted.
const withoutAnswer = 10 * 60_000

interface Sending { key: string, until: number, isAnswered: boolean, prepared?: Promise<void> }
const recent = new Map<string, Sending>()

const describe = (value: unknown) => (value instanceof Blob ? [value.size, value instanceof File && [value.name, value.lastModified]] : value)
const describeBody = (body: unknown) =>
  JSON.stringify(body instanceof FormData ? [...body].map(([name, value]) => [name, describe(value)]) : describe(body))

/** Once something else is written, the same request is a new one: it may set right what that has changed. */
export function forgetAnswered(except?: string) {
  for (const [request, { until, isAnswered }] of recent) if (until < performance.now() || (isAnswered && request !== except)) recent.delete(request)
}

/** Gives a POST its `Idempotency-Key`. The same request has the same key until it is answered, so the server does it only once. */
export function keyRequest(path: string, body: unknown) {
  const request = `${path} ${describeBody(body)}`
  forgetAnswered(request)
  const sending = recent.get(request) ?? { key: newId(), until: performance.now() + withoutAnswer, isAnswered: false }
  recent.set(request, sending)
  return {
    key: sending.key,
    /** Runs what comes before the request only for its first copy, and again after that has stopped it. */
    once(prepare: () => Promise<void>) {
      return sending.prepared ??= prepare().catch((stopped: unknown) => {
        recent.delete(request)
        throw stopped
      })
    },
    answered() {
      if (!sending.isAnswered) Object.assign(sending, { isAnswered: true, until: performance.now() + afterAnswer })
    },
  }
}
